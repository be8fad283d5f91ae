package org.milena.broker.operation.lag;

import java.time.Duration;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.group.GroupActivity;
import org.milena.broker.group.GroupActivity.Commit;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;

/**
 * Follows the committed offset of one group in one partition from sample to sample, and decides whether it has stalled. It counts samples and never
 * uses record timestamps, which producers choose. Not thread-safe.
 */
public final class PartitionWatch {

    /** The default of {@code max.poll.interval.ms}: a healthy consumer may spend this long on one batch. */
    public static final int STALL_SAMPLES = (int) Duration.ofMinutes(5).dividedBy(LagHistory.PERIOD);

    /** A consumer that crashes on a record and is restarted is absent at most samples, so its last minute counts as well. */
    private static final long ACTIVE_MS = Duration.ofMinutes(1).toMillis();
    /** A group that has had no member for this long was stopped. */
    private static final long STOPPED_MS = Duration.ofMinutes(10).toMillis();

    private long offset = -1;
    private boolean subscribed = true;
    /** The last probe at this offset, and the partition's ends at that time; null before the first. */
    private Backlog probe;
    private Backlog probedEnds;
    /** The samples in which an active group left a readable record at this offset, and at the offset before it. */
    private int waited;
    private int waitedBefore;
    private long waitingSinceMs;

    /** Whether the log must be read to learn what follows the committed offset. It is read only for an offset that stands still, and mostly once. */
    boolean needsProbe(long committed, Backlog ends) {
        return committed == offset && ends != null && lag(ends) > 0 && !isReadable() && !ends.equals(probedEnds);
    }

    /**
     * Takes one sample.
     *
     * @param ends   the partition's offsets; null if its leader did not respond
     * @param probed the backlog from the committed offset on; null if it was not requested
     * @return the lag; -1 if it is unknown
     */
    long sample(GroupActivity group, Commit commit, Backlog ends, Backlog probed, long nowMs) {
        if (commit.offset() != offset) {
            offset = commit.offset();
            probe = null;
            probedEnds = null;
            waitedBefore = waited;
            waited = 0;
        }
        if (group.members() > 0) {
            subscribed = commit.subscribed();
        }
        if (ends == null) {
            return -1;
        }
        if (probed != null && probed.ageMs() != BacklogMessages.UNKNOWN_AGE) { // else it may need a download, and is repeated
            probe = probed;
            probedEnds = ends;
        }
        boolean isRetained = offset >= ends.logStartOffset() && offset < ends.highWatermark();
        if (!isReadable() || !isRetained || !subscribed || commit.pendingProducerId() >= 0 || group.absentMs() > STOPPED_MS) {
            waited = 0;
        } else if (group.absentMs() <= ACTIVE_MS && waited++ == 0) {
            waitingSinceMs = nowMs;
        }
        return ends.equals(probedEnds) && probe.isConsumed(offset) ? 0 : Math.max(0, lag(ends) - commit.finished());
    }

    private long lag(Backlog ends) {
        return Math.max(0, ends.highWatermark() - Math.max(ends.logStartOffset(), offset));
    }

    private boolean isReadable() {
        return probe != null && probe.ageMs() > 0 && offset < probe.stableOffset();
    }

    /** A consumer that commits rarely, or is always slow, is recognized by the time that it took for its previous commit. */
    boolean isStalled() {
        return waited > Math.max(STALL_SAMPLES, 2 * waitedBefore);
    }

    long waitedMs(long nowMs) {
        return nowMs - waitingSinceMs;
    }
}
