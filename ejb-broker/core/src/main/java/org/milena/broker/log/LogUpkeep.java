package org.milena.broker.log;

import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.milena.broker.time.BrokerClock;

/** What the logs of a directory need now and then: retention, flushes, compaction. Run by whoever drives {@link LogManager}. */
final class LogUpkeep {

    private static final System.Logger LOG = System.getLogger(LogUpkeep.class.getName());

    private final Function<LogDirectory, List<SegmentedLog>> logsOf;
    private final BrokerClock clock;
    private volatile Predicate<PartitionLog> isFullyReplicated = log -> true;
    private volatile Predicate<PartitionLog> hasCurrentConfig = log -> true;
    private volatile ToLongFunction<PartitionLog> compactionLimit = log -> Long.MAX_VALUE;

    LogUpkeep(Function<LogDirectory, List<SegmentedLog>> logsOf, BrokerClock clock) {
        this.logsOf = logsOf;
        this.clock = clock;
    }

    /** See {@link FileLogManager#keepSpace}. */
    void keepSpace(FileLogDirectory directory, boolean isScarce) {
        long nowMs = clock.millis();
        if (isScarce) {
            forEachOnline(directory, "Retention", log -> enforceRetention(log, nowMs));
        }
        directory.trash().empty(isScarce ? Long.MAX_VALUE : nowMs);
        boolean wasFull = directory.full();
        try {
            directory.reserve().maintain(directory.usableSpace());
            if (wasFull && !directory.full()) {
                directory.lateWrites().retryPending();
            }
        } catch (NoSpaceException e) {
            LOG.log(System.Logger.Level.DEBUG, "The log directory is full again: {0}", e.getMessage());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Disk space cannot be reserved in " + directory.path() + "; this will be retried. Check the disk",
                    e);
        }
    }

    void enforceRetention(FileLogDirectory directory) {
        long nowMs = clock.millis();
        forEachOnline(directory, "Retention", log -> {
            if (!directory.full()) {
                log.rollIfDue(nowMs);
            }
            enforceRetention(log, nowMs);
        });
        directory.trash().empty(nowMs);
    }

    private void enforceRetention(SegmentedLog log, long nowMs) {
        log.enforceRetention(nowMs, hasCurrentConfig.test(log) ? log.firstUnstableOffset() : log.logStartOffset());
    }

    void expireProducers(FileLogDirectory directory) {
        long nowMs = clock.millis();
        forEachOnline(directory, "The expiry of the producers", log -> log.expireProducers(nowMs));
    }

    /** See {@link LogManager#applyRetentionWhile}. */
    void applyRetentionWhile(Predicate<PartitionLog> test) {
        hasCurrentConfig = test;
    }

    void flushDirty(FileLogDirectory directory) {
        if (!directory.takeFlushCheckRequest()) {
            return;
        }
        long nowMs = clock.millis();
        forEachOnline(directory, "A flush", log -> {
            log.flushes().requestCheckIfPending();
            if (log.flushes().due(nowMs)) {
                log.flush();
            }
        });
    }

    void checkpoint(FileLogDirectory directory) {
        if (directory.online()) {
            try {
                directory.checkpoints().write();
            } catch (NoSpaceException e) {
                LOG.log(System.Logger.Level.DEBUG, "Skipping this checkpoint: {0}", e.getMessage());
            }
        }
    }

    /** See {@link LogManager#removeTombstonesWhile}. */
    void removeTombstonesWhile(Predicate<PartitionLog> test) {
        isFullyReplicated = test;
    }

    /** See {@link FileLogManager#compactBelow}. */
    void compactBelow(ToLongFunction<PartitionLog> limit) {
        compactionLimit = limit;
    }

    /** See {@link LogManager#cleanOnce}. */
    boolean cleanOnce(FileLogDirectory directory) throws InterruptedException {
        DirectoryCleaner cleaner = directory.cleaner();
        if (cleaner == null || directory.full()) { // a compaction takes space before it gives any
            return false;
        }
        try {
            ToLongFunction<PartitionLog> limit = log -> Math.min(compactionLimit.applyAsLong(log), directory.keptFrom(log));
            return cleaner.cleanOnce(online(directory).stream().map(log -> new LogCompaction(log, directory, isFullyReplicated, limit)).toList());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.ERROR, "Compaction in " + directory.path() + " failed and will be retried", e);
            return false;
        }
    }

    /** One that fails, or is being deleted, must not keep the others from what they need. */
    private void forEachOnline(FileLogDirectory directory, String what, Consumer<SegmentedLog> task) {
        for (SegmentedLog log : online(directory)) {
            try {
                task.accept(log);
            } catch (NoSpaceException e) {
                LOG.log(System.Logger.Level.DEBUG, () -> what + " of " + log.topicPartition() + " has to wait for space"); // of which the directory has told
            } catch (RuntimeException e) {
                if (log.isOpen()) {
                    LOG.log(System.Logger.Level.ERROR, what + " of " + log.topicPartition() + " failed", e);
                } else if (!directory.online()) {
                    return; // which has been said
                }
            }
        }
    }

    private List<SegmentedLog> online(FileLogDirectory directory) {
        return directory.online() ? logsOf.apply(directory) : List.of();
    }
}
