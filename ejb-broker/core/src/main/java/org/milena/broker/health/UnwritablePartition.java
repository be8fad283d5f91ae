package org.milena.broker.health;

import java.util.Locale;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition that cannot acknowledge writes with {@code acks=all}, and that the controller cannot repair without the metadata database.
 *
 * @param broker the broker whose replica is the cause; -1 if the reason concerns no single one
 */
public record UnwritablePartition(TopicPartition partition, Reason reason, int broker) {

    /** Why writes wait or fail. The metrics have the name in lower case. */
    public enum Reason {
        NO_LEADER, LEADER_UNREACHABLE, FOLLOWER_UNREACHABLE, FOLLOWER_LAGGING, UNDER_MIN_ISR;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The reason, in words for an operator. */
    public String cause() {
        return switch (reason) {
            case NO_LEADER -> "there is no leader, and none can be elected";
            case LEADER_UNREACHABLE -> "the leader, broker " + broker + ", does not respond, and no other can be elected";
            case FOLLOWER_UNREACHABLE -> "the follower on broker " + broker + " does not respond, and cannot be removed from the ISR";
            case FOLLOWER_LAGGING -> "the follower on broker " + broker + " does not catch up, and cannot be removed from the ISR";
            case UNDER_MIN_ISR -> "the ISR is smaller than min.insync.replicas, and cannot be expanded";
        };
    }
}
