package org.milena.broker.backup;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.replication.Partition;
import org.milena.broker.time.BrokerClock;

/**
 * Keeps a leader's cleaner away from the records that one chain has not copied yet. That makes gaps in them rare; a gap makes the copy begin again,
 * because a tombstone or marker may be gone. The limits lapse if the chain makes no progress, so that a stuck chain cannot fill a disk.
 *
 * <p>A copy that begins may have gaps. Its log is then <em>frozen</em>, and no compaction of it starts until the copy has caught up. One that is
 * running does no harm: a tombstone or marker goes at the earliest in the compaction after the one that has removed its records. Thread-safe.
 */
final class CompactionLimits {

    /** A copy that has not caught up, as this leader has left it. */
    private record Frozen(Partition leader, long since, long endOffset) {
    }

    /** How long a round may take from its first step until it has opened the records. */
    private static final long OPENING_MS = 60_000;
    private static final long MIN_PATIENCE_MS = 600_000;

    private final BrokerClock clock;
    private final long patienceMs;
    private final Map<PartitionLog, Long> limits = new HashMap<>();
    private final Map<PartitionLog, Frozen> frozen = new HashMap<>();
    private long number;
    private long progressMs;
    /** Until when the limits hold for a round that has yet to open its records. */
    private long openingUntilMs = Long.MIN_VALUE;
    private boolean isOpening;

    CompactionLimits(BrokerClock clock, long intervalMs) {
        this.clock = clock;
        this.patienceMs = Math.max(MIN_PATIENCE_MS, 3 * intervalMs);
        this.progressMs = clock.monotonicMillis();
    }

    /** Precedes the hold, so no compaction removes a record for the sake of one beyond the cut. */
    synchronized void prepare(Plan plan, Collection<Partition> led) {
        if (hasLapsed()) {
            frozen.clear();
        }
        if (plan.point().number() != number) {
            number = plan.point().number();
            progressMs = clock.monotonicMillis();
        }
        openingUntilMs = clock.monotonicMillis() + OPENING_MS;
        limits.clear();
        Map<PartitionLog, Frozen> before = Map.copyOf(frozen);
        frozen.clear();
        for (Partition partition : led) {
            Copy copy = plan.copies().get(Cut.idOf(partition));
            if (copy != null) {
                limits.put(partition.log(), copy.endOffset());
                Frozen continued = new Frozen(partition, copy.since(), copy.endOffset());
                if (continued.equals(before.get(partition.log()))) {
                    frozen.put(partition.log(), continued);
                }
            }
        }
    }

    /** Returns false if the limits may have lapsed since {@link #prepare}. Otherwise they hold until {@link #opened}. */
    synchronized boolean beginOpening() {
        isOpening = clock.monotonicMillis() < openingUntilMs;
        return isOpening;
    }

    synchronized void opened() {
        isOpening = false;
        openingUntilMs = Long.MIN_VALUE;
    }

    synchronized boolean isFrozen(Partition partition) {
        return frozen.containsKey(partition.log());
    }

    synchronized void freeze(Partition partition, long since, long endOffset) {
        frozen.put(partition.log(), new Frozen(partition, since, endOffset));
    }

    synchronized void thaw(Partition partition) {
        frozen.remove(partition.log());
    }

    synchronized boolean hasLapsed() {
        long nowMs = clock.monotonicMillis();
        return !isOpening && nowMs >= openingUntilMs && nowMs - progressMs >= patienceMs;
    }

    synchronized long limitOf(PartitionLog log) {
        if (hasLapsed()) {
            frozen.clear();
            return Long.MAX_VALUE;
        }
        return frozen.containsKey(log) ? 0 : limits.getOrDefault(log, Long.MAX_VALUE);
    }
}
