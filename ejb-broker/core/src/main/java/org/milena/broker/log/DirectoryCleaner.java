package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.time.BrokerClock;

/**
 * Compacts the logs of one log directory, and maintains its {@link CleanerCheckpoint}. The package {@code log.clean} implements it. Calls of
 * {@link #cleanOnce} do not overlap; the other methods may be called on any thread.
 */
public interface DirectoryCleaner {

    /** Creates the cleaner of each log directory. */
    @FunctionalInterface
    interface Factory {
        DirectoryCleaner create(Disk disk, Path logDirectory, BrokerClock clock);
    }

    /** Compacts at most one of the logs, and returns whether it did. */
    boolean cleanOnce(Collection<? extends CleanableLog> logs) throws IOException, InterruptedException;

    /** Returns the first offset that is not clean, or null if the log has never been compacted. */
    Long cleanOffset(TopicPartition partition) throws IOException;

    /** Reports that a log was truncated to this offset. */
    void truncated(TopicPartition partition, long offset) throws IOException;

    /** Reports that a log is moved to this directory, with its {@link #cleanOffset} in the previous one. */
    void movedIn(TopicPartition partition, Long cleanOffset) throws IOException;

    /** Reports that a log was removed from this directory. */
    void deleted(TopicPartition partition) throws IOException;
}
