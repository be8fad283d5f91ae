package org.milena.broker.replication;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.LogConfig;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * What can be done with the partitions of this broker. {@link #open} and {@link #remove} block on the disks of the
 * partitions that they are given, and on no other; they are called for a topic's partitions in several directories at once.
 */
public interface PartitionLifecycle {

    /**
     * Opens the logs, and makes those of partitions that have never had a leader. Idempotent. What was opened before a failure is given back
     * by {@link #remove}.
     */
    void open(TopicImage topic, List<PartitionImage> partitions, LogConfig config);

    /** The topics that are being restored from a recovery point, and serve no client. Precedes the other calls for an image. No I/O. */
    default void setRestoring(Set<Uuid> topicIds) {
    }

    /** The log of a replica could not be opened. It counts as stalled until {@link #open} succeeds. No I/O. */
    default void notOpened(TopicPartition partition, Throwable cause) {
    }

    /**
     * Begins to lead under the images' leader epochs partitions whose logs are open: they take writes when this returns. Of those that are led
     * already in this epoch it learns who is in sync. Idempotent. No I/O.
     *
     * @return those whose logs are not open: to be opened, and then led
     */
    List<PartitionImage> lead(TopicImage topic, List<PartitionImage> partitions);

    /** Follows the leaders that the images name, with logs that are open, and leads no longer. Passes over what has a newer epoch by now. */
    default void follow(TopicImage topic, List<PartitionImage> partitions) {
        throw new UnsupportedOperationException("A standalone broker has no followers or leaders on other brokers");
    }

    /** Another broker leads them: who waits for them here finds out at once. No I/O. */
    void resign(TopicImage topic, List<PartitionImage> partitions);

    /** Stops leading and following partitions that are deleted: who waits for them finds out at once. No I/O. */
    void stop(TopicImage topic, List<PartitionImage> partitions);

    /** Deletes the log of a partition that only other brokers have now. Passes over what has a newer epoch here. */
    default void leave(TopicImage topic, PartitionImage partition) {
        throw new UnsupportedOperationException("A standalone broker has no followers or leaders on other brokers");
    }

    /** Stops leading and deletes the logs. Partitions that are not there are passed over. */
    void remove(TopicImage topic, List<PartitionImage> partitions);

    /** Applies a changed configuration to all partitions of a topic. No I/O. */
    void reconfigure(TopicImage topic, LogConfig config);

    /**
     * Waits until all in-sync replicas of a partition led here have deleted what is before {@code start}, as this broker has.
     *
     * @return with the least log start of them all; exceptionally when that takes longer than {@code timeoutMs}
     */
    default CompletableFuture<Long> awaitDeleted(TopicPartition partition, long start, long timeoutMs) {
        return CompletableFuture.completedFuture(start);
    }

    /** The high watermark of a partition led here; empty when it is not, or its directory is offline. */
    OptionalLong highWatermark(TopicPartition partition);
}
