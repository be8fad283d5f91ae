package org.milena.broker.authorizer;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.errors.UnknownTopicIdException;

/**
 * The decisions of one produce or fetch request about its topics. Each topic is authorized once, however many of its partitions the request has, so
 * a fetch that waits keeps its decisions. Used by one thread at a time.
 */
public final class TopicAuthorization {

    private static final TopicAuthorization UNRESTRICTED = new TopicAuthorization(null, null);

    private final Authorization authorization;
    private final Operation operation;
    private final Map<String, Decision> decisions = new HashMap<>();

    private TopicAuthorization(Authorization authorization, Operation operation) {
        this.authorization = authorization;
        this.operation = operation;
    }

    /** Allocates nothing for a principal that may do everything. */
    public static TopicAuthorization of(Authorization authorization, Operation operation) {
        return authorization.allowsEverything() ? UNRESTRICTED : new TopicAuthorization(authorization, operation);
    }

    /** False if the principal may do everything. Only otherwise may the other methods be called. */
    public boolean isRestricted() {
        return this != UNRESTRICTED;
    }

    /** @throws org.apache.kafka.common.errors.AuthorizationException with the reason for the denial */
    public void requireByName(String topic) {
        Decision decision = decide(topic);
        if (!decision.isAllowed()) {
            throw decision.exception();
        }
    }

    /**
     * For a topic that the request identifies by its id.
     *
     * @param resolvedName null if the id is unknown, which fails with UNKNOWN_TOPIC_ID if ACLs are enforced
     * @throws org.apache.kafka.common.errors.AuthorizationException without a reason, which could reveal the topic's name
     */
    public void requireById(String resolvedName) {
        if (resolvedName == null) {
            if (!authorization.isEnforced()) {
                return;
            }
            throw new UnknownTopicIdException("This server does not host this topic id.");
        }
        Decision decision = decide(resolvedName);
        if (!decision.isAllowed()) {
            throw decision.error().exception();
        }
    }

    private Decision decide(String topic) {
        return decisions.computeIfAbsent(topic, name -> authorization.authorize(operation, Resource.topic(name)));
    }
}
