package org.milena.broker.log;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;

/** One of {@code log.dirs}. Fails as a whole: after a failed write or fsync it is offline until the next start. */
public interface LogDirectory {

    Path path();

    /** The id in {@code meta.properties} (Kafka's {@code directory.id}). */
    org.apache.kafka.common.Uuid id();

    boolean online();

    /** Its disk has no space: what is left serves to delete, and to end transactions. */
    default boolean full() {
        return false;
    }

    /** Why it is offline. */
    Optional<String> failure();

    /** Bytes that may still be written. A failure takes the directory offline. */
    long usableSpace();

    /** Segment and index files that are open now. */
    int openFiles();

    /** More segment and index files are in use than the budget allows: whoever can shall copy what he needs and let go of the file. */
    boolean filesScarce();

    /** Where work that may block on this directory runs. */
    DirectoryExecutor executor();

    /** Puts the start offsets of all logs on disk; blocks. A failure takes the directory offline. */
    void keepLogStarts();

    default DirectoryDamage damage() {
        return new DirectoryDamage();
    }

    /** Empty for a directory without files. */
    default Optional<Scrub> scrub() {
        return Optional.empty();
    }

    /** From now on retention and compaction keep each log from the offset that the function returns. It must not block. */
    default void keepFrom(ToLongFunction<PartitionLog> offset) {
    }

    /** Group commit: fsyncs are shared by all who wait. */
    GroupCommit groupCommit();

    /** The recovery point in the directory's checkpoint, or 0. A log that ends below it at the start was replaced by an older copy. No I/O. */
    default long checkpointedRecoveryPoint(TopicPartition partition) {
        return 0;
    }

    /**
     * Announces that a log is about to be truncated, so that the truncations of many partitions share one write of the checkpoint. It is only a
     * hint. Any thread; never blocks.
     */
    default void expectTruncation(TopicPartition partition, long offset) {
    }
}
