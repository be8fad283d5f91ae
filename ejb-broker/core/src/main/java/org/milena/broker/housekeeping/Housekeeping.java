package org.milena.broker.housekeeping;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.clean.CleanerSettings;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.replication.DeletionGate;
import org.milena.broker.replication.Partition;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.resource.DescriptorBudget;
import org.milena.broker.resource.DiskSpaceGuard;
import org.milena.broker.time.Scheduler;

/**
 * What runs in the background. Every log directory has a thread of its own for retention, time-based flushes and checkpoints,
 * so that a stalled disk holds up no other; one more thread watches over all and never touches a disk.
 */
public final class Housekeeping implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Housekeeping.class.getName());
    private static final long WATCH_MS = 1000;
    private static final long FLUSH_CHECK_MS = 1000;
    private static final long SPACE_CHECK_MS = 1000;

    private final Function<String, Scheduler> schedulers;
    private final CurrentBrokerConfig config;
    private final FileLogManager logs;
    private final ReplicaManager replicas;
    private final TopicAdministration topics;
    private final DiskSpaceGuard diskSpace;
    private final DescriptorBudget descriptors;
    private final Pulse pulse;
    private final DeletionGate deletions;
    private final Scheduler watch;
    private final List<Scheduler> threads = new ArrayList<>();
    private final Map<LogDirectory, Scheduler> directoryThreads = new LinkedHashMap<>();
    /** The number of logs in each offline directory. It grows if the directory fails just as a log is moved into it. */
    private final Map<LogDirectory, Long> reportedOffline = new HashMap<>();
    private Set<String> reportedRestrictions = Set.of();
    private long reportedMoves;

    public Housekeeping(Function<String, Scheduler> schedulers, CurrentBrokerConfig config, FileLogManager logs, ReplicaManager replicas,
                        TopicAdministration topics, DiskSpaceGuard diskSpace, DescriptorBudget descriptors, Pulse pulse, DeletionGate deletions) {
        this.schedulers = schedulers;
        this.config = config;
        this.logs = logs;
        this.replicas = replicas;
        this.topics = topics;
        this.diskSpace = diskSpace;
        this.descriptors = descriptors;
        this.pulse = pulse;
        this.deletions = deletions;
        this.watch = thread("watch");
    }

    public void start() {
        everySecond(this::watch);
        int number = 0;
        compaction();
        if (logs.directories().size() > 1) {
            logs.moves().start(thread("log-mover")::schedule, () -> config.get().longValue("replica.alter.log.dirs.io.max.bytes.per.second"),
                    () -> config.get().longValue("milena.log.dir.min.free"));
        }
        for (LogDirectory directory : logs.directories()) {
            Scheduler thread = thread("housekeeping-" + number++);
            every(thread, () -> config.get().longValue("log.retention.check.interval.ms"), online(directory, () -> enforceRetention(directory)));
            every(thread, () -> config.get().intValue("producer.id.expiration.check.interval.ms"),
                    online(directory, () -> logs.expireProducers(directory)));
            directoryThreads.put(directory, thread);
            directory.scrub().ifPresent(scrub ->
                    every(thread, () -> WATCH_MS, online(directory, () -> scrub.step(config.get().longValue("milena.log.scrub.interval.ms")))));
            every(thread, () -> SPACE_CHECK_MS, online(directory, () -> logs.keepSpace(directory, mustFreeSpace(directory))));
            every(thread, () -> FLUSH_CHECK_MS, online(directory, () -> logs.flushDirty(directory)));
            every(thread, () -> config.get().longValue("log.flush.offset.checkpoint.interval.ms"), online(directory, () -> logs.checkpoint(directory)));
        }
    }

    private void enforceRetention(LogDirectory directory) {
        if (deletions.isOpen()) {
            logs.enforceRetention(directory);
        }
    }

    private boolean mustFreeSpace(LogDirectory directory) {
        return !diskSpace.clientsMayWrite(directory) && deletions.isOpen();
    }

    /** @param task must not wait for a disk */
    public void everySecond(Runnable task) {
        every(watch, () -> WATCH_MS, task);
    }

    /** @param tasks creates the task of a directory, which runs on the given thread of that directory and may wait for its disk */
    public void everySecondInEachDirectory(BiFunction<LogDirectory, Executor, Runnable> tasks) {
        directoryThreads.forEach((directory, thread) -> every(thread, () -> WATCH_MS, online(directory, tasks.apply(directory, thread::execute))));
    }

    private void compaction() {
        if (compactionsAtATime() == 0) {
            return;
        }
        CompactionPermits permits = new CompactionPermits();
        permits.resize(compactionsAtATime());
        everySecond(() -> permits.resize(compactionsAtATime()));
        logs.compactWith(LogCleaner.factory(this::cleanerSettings, TimeUnit.MILLISECONDS::sleep));
        int number = 0;
        for (LogDirectory directory : logs.directories()) {
            every(thread("cleaner-" + number++), () -> config.get().longValue("log.cleaner.backoff.ms"), online(directory, () -> clean(directory, permits)));
        }
    }

    private int compactionsAtATime() {
        return Math.min(config.get().intValue("log.cleaner.threads"), logs.directories().size());
    }

    /** As they are now. A compaction that runs keeps the memory that it began with, and takes on another rate. */
    private CleanerSettings cleanerSettings() {
        BrokerConfig now = config.get();
        return new CleanerSettings(now.longValue("log.cleaner.dedupe.buffer.size") / Math.max(1, compactionsAtATime()),
                CleanerSettings.DEFAULT.loadFactor(), CleanerSettings.DEFAULT.ioBufferSize(), now.doubleValue("log.cleaner.io.max.bytes.per.second"));
    }

    /** @param permits one for each compaction that may run at a time, and hold its share of the memory */
    private void clean(LogDirectory directory, Semaphore permits) {
        try {
            boolean more = true;
            while (more && directory.online() && deletions.isOpen()) {
                permits.acquire();
                try {
                    more = logs.cleanOnce(directory);
                } finally {
                    permits.release();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the broker stops
        }
    }

    private static Runnable online(LogDirectory directory, Runnable task) {
        return () -> {
            if (directory.online()) {
                task.run();
            }
        };
    }

    private Scheduler thread(String name) {
        Scheduler thread = schedulers.apply(name);
        threads.add(thread);
        return thread;
    }

    /** Repeats a task, even after it has failed: a disk would fill up otherwise. The period is read for each run, so it may change. */
    private static void every(Scheduler thread, LongSupplier periodMs, Runnable task) {
        thread.schedule(Math.max(1, periodMs.getAsLong()), () -> {
            try {
                task.run();
            } finally {
                every(thread, periodMs, task);
            }
        });
    }

    private void watch() {
        diskSpace.sample();
        descriptors.sample();
        Set<String> restrictions = diskSpace.restrictions();
        long moves = logs.moves().completed(); // a replica may have left a full directory
        if (!restrictions.equals(reportedRestrictions) || moves != reportedMoves && !restrictions.isEmpty()) {
            reportedMoves = moves;
            reportedRestrictions = restrictions;
            topics.spaceChanged();
        }
        pulse.check(); // so that an answer is there when health asks
        for (LogDirectory directory : logs.directories()) {
            if (!directory.online() && hasUnreportedLogs(directory)) {
                takeOffline(directory);
            }
        }
    }

    private boolean hasUnreportedLogs(LogDirectory offline) {
        long count = logs.logs().stream().filter(log -> log.directory() == offline).count();
        Long reported = reportedOffline.put(offline, count);
        return reported == null || count > reported;
    }

    private void takeOffline(LogDirectory directory) {
        List<TopicPartition> gone = new ArrayList<>();
        for (Partition partition : replicas.partitions()) {
            if (partition.log().directory() == directory) {
                gone.add(partition.topicPartition());
                partition.wakeWaiters();
            }
        }
        LOG.log(Level.ERROR, "Log directory {0} is offline ({1}), so this broker no longer serves its {2} partitions there. "
                + "Repair or replace the disk, and restart the broker",
                directory.path(), directory.failure().orElse(""), String.valueOf(gone.size()));
        replicas.leaveFailedDirectories();
        topics.offline(gone);
    }

    @Override
    public void close() throws InterruptedException {
        threads.forEach(Scheduler::shutdownNow);
        for (Scheduler thread : threads) {
            if (!thread.awaitTermination(15, TimeUnit.SECONDS)) {
                LOG.log(Level.WARNING, "A housekeeping thread did not stop within 15 s. It may be blocked on disk I/O");
            }
        }
    }
}
