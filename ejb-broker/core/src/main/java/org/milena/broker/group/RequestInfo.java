package org.milena.broker.group;

import java.util.function.Predicate;

/**
 * What a group needs to know of a request besides its data.
 *
 * @param clientHost  as Kafka shows it, e.g. {@code /127.0.0.1}
 * @param mayDescribe whether the sender may describe a topic; called on any thread
 */
public record RequestInfo(short apiVersion, String clientId, String clientHost, Predicate<String> mayDescribe) {

    /** For a sender that may describe every topic, such as the broker itself. */
    public RequestInfo(short apiVersion, String clientId, String clientHost) {
        this(apiVersion, clientId, clientHost, topic -> true);
    }
}
