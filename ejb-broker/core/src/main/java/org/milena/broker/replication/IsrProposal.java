package org.milena.broker.replication;

import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A leader's proposal to shrink or expand the ISR, like one partition of Kafka's AlterPartition request.
 *
 * @param version the version of the partition state that the proposal is based on (Kafka's partition epoch)
 * @param isr     the proposed ISR. Each entry has the incarnation (broker epoch) in which the follower caught up. The incarnation is 0 for the
 *     leader, and for a follower that has not fetched
 */
public record IsrProposal(TopicPartition partition, Uuid topicId, int leaderEpoch, long version, List<Follower> isr) {

    /**
     * Sends proposals to the controller, without blocking. The outcome arrives as a newer partition state, or as a call of {@link Partition#refused}.
     */
    @FunctionalInterface
    public interface Sender {
        void propose(IsrProposal proposal);
    }
}
