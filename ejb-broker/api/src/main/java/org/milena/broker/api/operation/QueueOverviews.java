package org.milena.broker.api.operation;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Shows share groups, JMS queues and JMS subscriptions alike, as queues, for the console. All results cover only the topics and groups that the
 * caller may describe. A figure that a broker has not reported within three seconds is unknown; that is no failure.
 */
public interface QueueOverviews {

    /**
     * Returns one page of queues. The search matches the name, the id, the topics and a subscription's client id. Which share groups exist, and the
     * order, may be two seconds old. A JMS dead-letter queue is listed only if it has a group of its own.
     *
     * @param kind null for all kinds
     */
    CompletionStage<Page<Queue>> list(Caller caller, ListQuery query, Kind kind, Order order, boolean descending);

    /** Returns the queue with this id. For an id that is no queue's, the result is a share group that does not {@linkplain Queue#hasGroup exist}. */
    CompletionStage<Queue> describe(Caller caller, String id);

    /** How clients address a queue. */
    enum Kind { JMS_QUEUE, JMS_SUBSCRIPTION, SHARE_GROUP }

    /** The sort keys. Ties are sorted by name. */
    enum Order { NAME, MESSAGES, CONSUMERS }

    /**
     * A queue with its figures.
     *
     * @param id        the id of its share group, which for a JMS queue is also the name of its topic
     * @param name      the name that its users gave it
     * @param topics    the Kafka topics that it consumes, sorted
     * @param hasGroup  false if the share group does not exist, or the caller may not describe it. Without a response from its
     *                  coordinator, only a JMS queue that no client has used is assumed to have none
     * @param consumers the members of the group; -1 if the number is unknown
     */
    record Queue(String id, String name, Kind kind, List<String> topics, boolean hasGroup, int consumers, Messages messages) {

        public Queue {
            topics = List.copyOf(topics);
        }
    }

    /**
     * The messages that a queue has not finished. A number is -1 if it is unknown.
     *
     * @param inFlight     held by a consumer or a transaction
     * @param waiting      for a time, an earlier message of their key, an operator, or their dead letter to be written
     * @param totalExact   false if {@code total} is an upper bound, which may include transaction markers and aborted messages
     * @param waitingExact false if {@code waiting} is a lower bound, because no leader has read all messages yet
     */
    record Messages(long total, long inFlight, long waiting, boolean totalExact, boolean waitingExact) {

        public static final Messages NONE = new Messages(0, 0, 0, true, true);
        public static final Messages UNKNOWN = new Messages(-1, -1, -1, false, false);

        /** The messages that a consumer could receive now. */
        public long ready() {
            return total < 0 || inFlight < 0 || waiting < 0 ? -1 : Math.max(0, total - inFlight - waiting);
        }

        /** False if {@link #ready} is an upper bound. */
        public boolean readyExact() {
            return totalExact && waitingExact;
        }

        /** A sum with an unknown part is unknown. */
        public Messages plus(Messages other) {
            return new Messages(sum(total, other.total), sum(inFlight, other.inFlight), sum(waiting, other.waiting),
                    totalExact && other.totalExact, waitingExact && other.waitingExact);
        }

        private static long sum(long first, long second) {
            return first < 0 || second < 0 ? -1 : first + second;
        }
    }
}
