package org.milena.broker.log.clean;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.milena.broker.log.CleanableLog;
import org.milena.broker.log.CleanerCheckpoint;
import org.milena.broker.log.DamagedLogException;
import org.milena.broker.log.DirectoryCleaner;
import org.milena.broker.log.Disk;
import org.milena.broker.time.BrokerClock;

/**
 * Log compaction ({@code cleanup.policy=compact}, KIP-58, KIP-354, KIP-534) for the logs of one log directory. After it
 * each key has at least its newest record; offsets never change.
 *
 * <p>Plain and passive: somebody calls {@link #cleanOnce} from time to time, one call at a time, on a thread that may
 * block on this directory's disk for as long as a log takes to copy. {@link #truncated} and {@link #deleted} may come
 * from other threads.
 */
public final class LogCleaner implements DirectoryCleaner {
    private static final System.Logger LOG = System.getLogger(LogCleaner.class.getName());

    private final Disk disk;
    private final Path logDirectory;
    private final Supplier<CleanerSettings> settings;
    private final BrokerClock clock;
    private final Throttle throttle;
    /**
     * Damaged ones, and those with records that can't be written again, are left alone until the broker starts anew; those too large for
     * the map, until it is larger than the number of bytes here.
     */
    private final Map<TopicPartition, Long> uncleanable = new ConcurrentHashMap<>();
    /** Those that disk or memory failed at: they wait until no other is due. Only for the thread that cleans. */
    private final Set<TopicPartition> postponed = new HashSet<>();
    private CleanerCheckpoint checkpoint;

    /**
     * @param settings asked for at each compaction, and the rate all the time
     * @param sleeper waits for the throttle; throws InterruptedException to give up at shutdown
     */
    public LogCleaner(Disk disk, Path logDirectory, Supplier<CleanerSettings> settings, BrokerClock clock, Sleeper sleeper) {
        this.disk = disk;
        this.logDirectory = logDirectory;
        this.settings = settings;
        this.clock = clock;
        this.throttle = new Throttle(() -> settings.get().ioMaxBytesPerSecond(), clock, sleeper);
    }

    /** The parameters are those of the constructor. */
    public static Factory factory(Supplier<CleanerSettings> settings, Sleeper sleeper) {
        return (disk, logDirectory, clock) -> new LogCleaner(disk, logDirectory, settings, clock, sleeper);
    }

    /** How to let time pass; handed in, because the log has no clock of its own. */
    @FunctionalInterface
    public interface Sleeper {
        void sleep(long milliseconds) throws InterruptedException;
    }

    /**
     * Compacts the dirtiest of the logs that is due. One that can't be compacted is left as it is, and keeps no other from its turn.
     *
     * @param logs those of this directory, whatever their policy; held ones are passed over
     * @return true if one was compacted: there may be more
     * @throws IOException the checkpoint of this directory can't be read
     */
    @Override
    public boolean cleanOnce(Collection<? extends CleanableLog> logs) throws IOException, InterruptedException {
        long mapSize = settings.get().dedupeBufferSize();
        CleaningPlan dirtiest = null;
        for (CleanableLog log : logs) {
            if (log.isOpen() && log.config().cleanupCompact() && !log.config().held() && mapSize > uncleanable.getOrDefault(log.topicPartition(), 0L)
                && !postponed.contains(log.topicPartition())) {
                CleaningPlan plan = plan(log);
                if (plan != null && plan.due() && (dirtiest == null || plan.dirtyRatio() > dirtiest.dirtyRatio())) {
                    dirtiest = plan;
                }
            }
        }
        if (dirtiest == null) {
            postponed.clear();
            return false;
        }
        return clean(dirtiest);
    }

    /** Null when the log can't be read. */
    private CleaningPlan plan(CleanableLog log) throws IOException {
        Long clean = cleanUpTo(log);
        try {
            return CleaningPlan.of(log, clean, clock.confirmed(clock.millis()));
        } catch (IOException | RuntimeException e) {
            failed(log, e);
            return null;
        }
    }

    private boolean clean(CleaningPlan plan) throws InterruptedException {
        TopicPartition partition = plan.log().topicPartition();
        CleanerSettings now = settings.get();
        OffsetMap offsets = new OffsetMap(now.dedupeBufferSize(), now.loadFactor());
        try {
            long cleanUpTo = new Cleaning(disk, plan, offsets, now, throttle).run(clock.confirmed(clock.millis()));
            if (cleanUpTo <= plan.firstDirty()) {
                setAside(plan.log(), tooLarge -> uncleanable.put(tooLarge, now.dedupeBufferSize()), "the batch at offset " + plan.firstDirty()
                    + " holds more keys than log.cleaner.dedupe.buffer.size=" + now.dedupeBufferSize() + " has room for", null);
                return false;
            }
            uncleanable.remove(partition);
            remember(plan.log(), cleanUpTo);
            LOG.log(System.Logger.Level.DEBUG, () -> "Compacted " + partition + " up to offset " + cleanUpTo + " (" + offsets.size() + " keys)");
            return true;
        } catch (Cleaning.Abandoned e) {
            LOG.log(System.Logger.Level.DEBUG, () -> "Compaction of " + partition + " was aborted: " + e.getMessage());
            return false;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            failed(plan.log(), e);
            return false;
        }
    }

    private void failed(CleanableLog log, Throwable e) {
        if (e instanceof IOException) {
            setAside(log, postponed::add, "an I/O error occurred. It will be retried after the other partitions", e);
        } else if (e instanceof OutOfMemoryError) {
            setAside(log, postponed::add, "the JVM ran out of memory. It will be retried after the other partitions", e);
        } else if (e instanceof DamagedLogException) {
            setAside(log, postponed::add, e.getMessage(), null); // Once the scrub has confirmed it, the log is not offered until it is repaired.
        } else if (e instanceof CorruptRecordException) {
            setAside(log, this::leaveAlone, e.getMessage(), null);
        } else {
            setAside(log, this::leaveAlone, "an unexpected error occurred. It will not be compacted until the broker restarts", e);
        }
    }

    private void leaveAlone(TopicPartition partition) {
        uncleanable.put(partition, Long.MAX_VALUE);
    }

    /** Not one that has been deleted meanwhile: its name may be another's by now. */
    private synchronized void setAside(CleanableLog log, Consumer<TopicPartition> where, String why, Throwable cause) {
        if (log.isOpen()) {
            where.accept(log.topicPartition());
            LOG.log(System.Logger.Level.ERROR, "Cannot compact " + log.topicPartition() + ": " + why, cause);
        }
    }

    /** Partitions that are not compacted: a segment is damaged, a batch has more keys than the map, or can't be written again. */
    public Set<TopicPartition> uncleanable() {
        return Set.copyOf(uncleanable.keySet());
    }

    /** The log lost its end: offsets from here on will be written anew and are dirty again. */
    @Override
    public synchronized void truncated(TopicPartition partition, long offset) throws IOException {
        Long clean = checkpoint().get(partition);
        if (clean != null && clean > offset) {
            checkpoint().put(partition, offset);
        }
    }

    /** The first offset that is not clean, or null if the log has never been compacted. */
    @Override
    public synchronized Long cleanOffset(TopicPartition partition) throws IOException {
        return checkpoint().get(partition);
    }

    /** A log is moved to this directory, with the result of {@link #cleanOffset} in its previous one. */
    @Override
    public synchronized void movedIn(TopicPartition partition, Long cleanOffset) throws IOException {
        if (cleanOffset != null) {
            checkpoint().put(partition, cleanOffset);
        }
    }

    /** The log is gone from this directory. */
    @Override
    public synchronized void deleted(TopicPartition partition) throws IOException {
        uncleanable.remove(partition);
        checkpoint().remove(partition);
    }

    /** Behind the log's end it was left by a log that was cut since: all of it is dirty, also once it has grown that far again. */
    private synchronized Long cleanUpTo(CleanableLog log) throws IOException {
        Long clean = checkpoint().get(log.topicPartition());
        if (clean != null && clean > log.logEndOffset()) {
            clean = log.logStartOffset();
            remember(log, clean);
        }
        return clean;
    }

    /** Not of a log that has been deleted meanwhile: its name may be another's by now. */
    private synchronized void remember(CleanableLog log, long offset) throws IOException {
        if (log.isOpen()) {
            checkpoint().put(log.topicPartition(), offset);
        }
    }

    private CleanerCheckpoint checkpoint() throws IOException {
        if (checkpoint == null) {
            checkpoint = new CleanerCheckpoint(disk, logDirectory);
        }
        return checkpoint;
    }
}
