package org.milena.broker.authorizer;

import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;

/**
 * The result of an authorization.
 *
 * @param error  what the client receives; {@link Errors#NONE} if the operation is allowed
 * @param reason why the operation is denied, for the user to read; null if it is allowed
 */
public record Decision(Errors error, String reason) {

    public static final Decision ALLOWED = new Decision(Errors.NONE, null);

    /** A denial with Kafka's error for the type of the resource. */
    public static Decision denied(Resource resource, String reason) {
        return new Decision(switch (resource.type()) {
            case TOPIC -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case GROUP -> Errors.GROUP_AUTHORIZATION_FAILED;
            case TRANSACTIONAL_ID -> Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
            case DELEGATION_TOKEN -> Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED;
            default -> Errors.CLUSTER_AUTHORIZATION_FAILED;
        }, reason);
    }

    public boolean isAllowed() {
        return error == Errors.NONE;
    }

    /** The denial as an exception; null if the operation is allowed. */
    public ApiException exception() {
        return error.exception(reason);
    }
}
