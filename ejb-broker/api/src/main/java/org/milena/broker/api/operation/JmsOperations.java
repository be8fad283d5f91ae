package org.milena.broker.api.operation;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.TopicOperations.NewTopic;

/**
 * Shows topics and share groups as the queues, topics and subscriptions of Jakarta Messaging (JMS). All results cover only the topics and groups
 * that the caller may describe. The methods without a stage read the broker's memory and do not block.
 */
public interface JmsOperations {

    /** The topic config that makes a topic a JMS queue or a JMS topic. */
    String DESTINATION_CONFIG = "milena.jms.destination";

    /** Lists queues by their JMS names. The search also matches the Kafka topic. The figures may be cached for two seconds. */
    CompletionStage<Page<Queue>> queues(Caller caller, ListQuery query);

    /**
     * Like {@link #queues}, for the topics that are marked as JMS topics or have a subscription. The search also matches the names and client ids of
     * subscriptions.
     */
    CompletionStage<Page<Topic>> topics(Caller caller, ListQuery query);

    /** Whether {@link #queues} or {@link #topics} would list anything. */
    boolean hasDestinations(Caller caller);

    /** Returns the destination that a Kafka topic is; empty for a topic that neither list has. */
    Optional<Destination> destination(Caller caller, String topic);

    /** Returns the queue whose share group this is; empty for any other group. */
    Optional<Destination> queueOfGroup(Caller caller, String group);

    /** Returns the subscription whose share group this is; empty for any other group. */
    Optional<Definition> subscriptionOfGroup(Caller caller, String group);

    /**
     * Replaces the escaped names of topics, partitions and groups in a name or a sentence by their JMS names, for display: {@code jms--u002Forders-0}
     * becomes {@code jms/orders-0}. The result depends only on the text, so it also covers deleted destinations and reveals nothing.
     */
    default String withJmsNames(String text) {
        return text;
    }

    /** Returns the topic for a name that a user has typed. A legal topic name is returned as it is, and so is one that no destination can have. */
    default String topicOf(String name) {
        return name;
    }

    /**
     * Creates the Kafka topic of a destination. Unless {@code topic} sets them, it gets one partition and {@code cleanup.policy=delete}. Fails as
     * {@link TopicOperations#create} does.
     *
     * @param topic its name is the JMS name
     */
    CompletionStage<Destination> create(Caller caller, boolean queue, NewTopic topic);

    /**
     * A JMS queue or topic.
     *
     * @param name  the JMS name
     * @param topic the Kafka topic
     */
    record Destination(String name, String topic, boolean queue) {
    }

    /**
     * The messages that a queue or subscription has not finished. A number is -1 if it is unavailable, or if the caller may not describe the group.
     *
     * @param messages   including those that are delayed or in delivery
     * @param exact      false if {@code messages} is an upper bound, which may include transaction markers and aborted messages
     * @param delayed    waiting for their delivery time or a backoff. Unless {@code exact}, only those that a fetch has reached
     * @param inDelivery held by a consumer or a transaction
     */
    record Backlog(long messages, boolean exact, long delayed, long inDelivery) {

        public static final Backlog UNKNOWN = new Backlog(-1, false, -1, -1);
        public static final Backlog EMPTY = new Backlog(0, true, 0, 0);
    }

    /**
     * A queue with its figures.
     *
     * @param group           its share group; null if it has none yet, or the caller may not describe it
     * @param consumers       the members of that group; -1 if the number is unavailable
     * @param deadLetterTopic null if it has none yet, or the caller may not describe it
     * @param deadLetters     the backlog of that topic
     */
    record Queue(Destination destination, String group, Backlog backlog, int consumers, String deadLetterTopic, Backlog deadLetters) {
    }

    /** A JMS topic with its durable and shared subscriptions, sorted by group. Other subscribers have no group, and are not listed. */
    record Topic(Destination destination, List<Subscription> subscriptions) {

        public Topic {
            subscriptions = List.copyOf(subscriptions);
        }
    }

    /**
     * What identifies a subscription, and what it receives.
     *
     * @param clientId       null if there is none
     * @param selector       null if there is none, or if it is hidden
     * @param selectorHidden whether it has a selector, but the caller may not describe the group's configs
     */
    record Definition(String group, String name, String clientId, boolean durable, boolean shared, Destination topic, String selector,
                      boolean selectorHidden, boolean noLocal) {
    }

    /**
     * A subscription with its figures.
     *
     * @param backlog   includes messages that the selector will drop
     * @param consumers -1 if the number is unavailable
     */
    record Subscription(Definition definition, Backlog backlog, int consumers) {
    }
}
