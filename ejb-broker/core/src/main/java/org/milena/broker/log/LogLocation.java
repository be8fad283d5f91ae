package org.milena.broker.log;

import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/** Where the files of a log are, and which threads work on them. Both change when a {@link LogMove} completes. Thread-safe. */
final class LogLocation {

    /** Compared by identity: each swap installs a new instance, even one that was rolled back. */
    record Place(FileLogDirectory directory, Path path, OffsetGaps gaps) {
    }

    /** Held while the log's directory is renamed, so that a reader which misses a file can wait for the outcome. */
    final Object swap = new Object();
    private volatile Place place;
    private volatile LogCopy copy;
    /** The executor of the pending tasks, and their number. Guarded by this. */
    private Executor executor;
    private int pendingTasks;

    /** @param isDense see {@link OffsetGaps#isDense} */
    LogLocation(FileLogDirectory directory, Path path, boolean isDense) {
        place = new Place(directory, path, new OffsetGaps(directory.disk(), path).withDensity(isDense));
    }

    Place place() {
        return place;
    }

    void set(FileLogDirectory directory, Path path) {
        place = new Place(directory, path, new OffsetGaps(directory.disk(), path).withDensity(place.gaps().isDense()));
    }

    /** Whether the files may have been renamed since {@code earlier} was current. Waits for a swap that is in progress. */
    boolean hasLeft(Place earlier) {
        synchronized (swap) {
            return place != earlier;
        }
    }

    /** Runs an action under the monitor of the log's directory, which keeps the log there. */
    <T> T inDirectory(Function<FileLogDirectory, T> action) {
        while (true) {
            FileLogDirectory directory = place.directory();
            synchronized (directory) {
                if (directory == place.directory()) {
                    return action.apply(directory);
                }
            }
        }
    }

    /** @param current the copy that is being made of the log, or null when there is none any more */
    void copyWith(LogCopy current) {
        copy = current;
    }

    boolean isBeingCopied() {
        return copy != null;
    }

    /** Called after a truncation, under the log's lock. */
    void truncated(long retainedEnd) {
        LogCopy current = copy;
        if (current != null) {
            current.truncated(retainedEnd);
        }
    }

    /** After a move, tasks stay on the old directory's thread until none is pending there, so that an append never overtakes an earlier one. */
    void execute(TopicPartition partition, Runnable work) {
        try {
            beginTask(partition).execute(() -> {
                try {
                    work.run();
                } finally {
                    endTask();
                }
            });
        } catch (RejectedExecutionException e) {
            endTask();
            throw e;
        }
    }

    private synchronized Executor beginTask(TopicPartition partition) {
        if (pendingTasks++ <= 0) {
            executor = place.directory().executor().forPartition(partition);
        }
        return executor;
    }

    private synchronized void endTask() {
        pendingTasks--;
    }
}
