package org.milena.broker.replication;

import org.apache.kafka.common.Uuid;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * A replica whose log is open on a broker, as that broker reports it to the controller.
 *
 * @param latestEpoch  the latest leader epoch in which the log was written to; -1 if it never was
 * @param ledEpoch     the leader epoch in which the broker currently leads the partition; -1 if it is not the leader
 * @param writable     whether the disk has enough space for appends from clients
 * @param canReplicate whether the disk has enough space for appends from the leader; these require less free space than appends from clients.
 *                     Also false if the log is damaged, so that a controller of any release removes it from the ISR
 */
public record HeldReplica(Uuid topicId, int partition, int latestEpoch, long logEndOffset, int ledEpoch, boolean writable,
                          boolean canReplicate) {

    /** In place of the log end offset: the log is being copied again, and may lack committed records. */
    private static final long INCOMPLETE = -1;

    static HeldReplica of(PartitionLog log, MetadataImage metadata, int ledEpoch, boolean hasSpaceForClients, boolean hasSpaceForReplication) {
        LogIntegrity integrity = LogIntegrity.of(log).orElse(null);
        TopicImage topic = metadata.topic(log.topicId());
        if (integrity != null && topic != null && log.topicPartition().partition() < topic.partitions().size()) {
            integrity.compareEpoch(topic.partitions().get(log.topicPartition().partition()).leaderEpoch());
        }
        boolean isComplete = integrity == null || integrity.copy() == LogIntegrity.Copy.NONE;
        boolean isSound = integrity == null || integrity.isSound();
        return new HeldReplica(log.topicId(), log.topicPartition().partition(), isComplete ? log.latestEpoch().orElse(-1) : -1,
                isComplete ? log.logEndOffset() : INCOMPLETE, ledEpoch, hasSpaceForClients, hasSpaceForReplication && isSound);
    }

    public boolean isIncomplete() {
        return logEndOffset == INCOMPLETE;
    }

    /** A disk with space for clients has space for replication too. */
    public boolean isDamaged() {
        return writable && !canReplicate;
    }
}
