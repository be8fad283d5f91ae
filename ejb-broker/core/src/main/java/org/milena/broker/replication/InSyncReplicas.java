package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/**
 * The leader's view of one partition's followers during one leader epoch. It tracks their log end offsets, computes the high watermark, and decides
 * when to propose shrinking or expanding the ISR.
 *
 * <p>The high watermark is the minimum over the <em>maximal</em> ISR: the last known ISR plus the members of a pending proposal, because the
 * controller may already have stored that proposal (rule 3 in {@code docs/internals/protocol-rules.md}).
 *
 * <p>Not thread-safe: {@link ReplicatedCommits} guards it with its lock.
 */
final class InSyncReplicas {

    /** What one follower has reported in this leader epoch. */
    private static final class Progress {
        /** Identifies the start of the follower's broker that has reported these values, like Kafka's broker epoch. */
        private long incarnation;
        private long endOffset = -1;
        /** Like {@link #endOffset}, but kept when a proposal is rejected, so that operators also see the lag of an offline follower. */
        private long lastReportedOffset = -1;
        private long caughtUpNanos;
        /** The leader's log end offset at {@link #lastFetchNanos}. A follower that reaches this offset was caught up at that time. */
        private long leaderEndAtLastFetch = Long.MAX_VALUE;
        private long lastFetchNanos;
        /** The follower has confirmed a flush up to this offset. It may have flushed more without being asked. */
        private long flushedOffset;
        private boolean flushing;
        /** While the follower is {@linkplain #markIdle idle} in this partition, supplies the time of its session's latest fetch; otherwise null. */
        private LongSupplier idleFetchNanos;

        /** Counts the session's fetches since the follower became idle as fetches of this partition at the log end offset. Returns this object. */
        private Progress withIdleFetches() {
            if (idleFetchNanos != null) {
                long fetched = idleFetchNanos.getAsLong();
                lastFetchNanos = fetched - lastFetchNanos > 0 ? fetched : lastFetchNanos;
                caughtUpNanos = fetched - caughtUpNanos > 0 ? fetched : caughtUpNanos;
            }
            return this;
        }
    }

    private final int self;
    private final long epochStartOffset;
    private final Map<Integer, Progress> followers = new HashMap<>();
    /**
     * A follower must flush up to this offset before it joins the ISR, because a caller may have been promised that these records survive a power
     * failure of all replicas. It starts at the epoch's start offset. ISR members are asked to flush only when {@link #requireFlush} is called.
     */
    private long requiredFlushOffset;
    private PartitionImage state;
    /** The ISR that was proposed to the controller; null if no proposal is pending. */
    private Set<Integer> pendingIsr;

    /** @param epochStartOffset the leader's log end offset when it was elected */
    InSyncReplicas(int self, PartitionImage state, long epochStartOffset, long nowNanos) {
        this.self = self;
        this.epochStartOffset = epochStartOffset;
        this.requiredFlushOffset = epochStartOffset; // It is not known which flushes earlier leaders have promised.
        update(state, nowNanos);
    }

    /** Applies a partition state of the same leader epoch, unless it is outdated. A newer state ends the pending proposal. */
    void update(PartitionImage next, long nowNanos) {
        if (state != null && next.version() <= state.version()) {
            return;
        }
        state = next;
        pendingIsr = null;
        followers.keySet().retainAll(next.replicas());
        for (int replica : next.replicas()) {
            if (replica != self) {
                followers.computeIfAbsent(replica, id -> {
                    Progress progress = new Progress();
                    progress.caughtUpNanos = nowNanos;
                    return progress;
                });
            }
        }
    }

    PartitionImage state() {
        return state;
    }

    int size() {
        return state.isr().size();
    }

    /**
     * Records a fetch of a follower whose log ends at {@code endOffset}. Within one incarnation the recorded offset never decreases, because a lower
     * offset can only come from a delayed request.
     *
     * @return false if the broker is not a follower of this partition, or the fetch is from an earlier incarnation
     */
    boolean updateFollower(Follower follower, long endOffset, long leaderEnd, long nowNanos) {
        Progress progress = followers.get(follower.broker());
        if (progress == null || follower.incarnation() < progress.incarnation) {
            return false;
        }
        progress.withIdleFetches();
        if (follower.incarnation() > progress.incarnation) {
            progress.idleFetchNanos = null;
            progress.incarnation = follower.incarnation();
            progress.endOffset = -1;
            progress.leaderEndAtLastFetch = Long.MAX_VALUE;
            progress.flushedOffset = 0;
            progress.flushing = false;
        }
        if (endOffset >= leaderEnd) {
            progress.caughtUpNanos = nowNanos;
        } else if (endOffset >= progress.leaderEndAtLastFetch) {
            progress.caughtUpNanos = Math.max(progress.caughtUpNanos, progress.lastFetchNanos);
        }
        progress.endOffset = Math.max(progress.endOffset, endOffset);
        progress.lastReportedOffset = progress.endOffset;
        progress.leaderEndAtLastFetch = leaderEnd;
        progress.lastFetchNanos = nowNanos;
        return true;
    }

    /**
     * Marks a caught-up follower as idle: until {@link #markActive}, every request of its fetch session counts as a fetch of this partition.
     *
     * @return false, without any effect, unless the follower is in the ISR and has reported {@code endOffset}
     */
    boolean markIdle(Follower follower, long endOffset, LongSupplier sessionFetchNanos) {
        Progress progress = followers.get(follower.broker());
        if (progress == null || progress.incarnation != follower.incarnation() || progress.endOffset != endOffset
                || progress.leaderEndAtLastFetch != endOffset || !state.isr().contains(follower.broker())) {
            return false;
        }
        if (progress.idleFetchNanos != sessionFetchNanos) { // Avoids a redundant store, after which the G1 collector would rescan the object.
            progress.idleFetchNanos = sessionFetchNanos;
        }
        return true;
    }

    /** Ends the idle state that {@link #markIdle} began. Does nothing if a newer fetch session has marked the follower as idle. */
    void markActive(Follower follower, LongSupplier sessionFetchNanos) {
        Progress progress = followers.get(follower.broker());
        if (progress != null && progress.idleFetchNanos == sessionFetchNanos) {
            progress.withIdleFetches().idleFetchNanos = null;
        }
    }

    /**
     * Returns the new high watermark: the lowest log end offset in the maximal ISR, but at least the current high watermark.
     *
     * @param leaderEnd     the offset up to which the leader has written the log, or flushed it if the topic requires that
     * @param minIsr        the high watermark does not advance while the ISR is smaller than this, capped at the replication factor
     * @param highWatermark the current high watermark
     */
    long computeHighWatermark(long leaderEnd, int minIsr, long highWatermark) {
        if (state.isr().size() < Math.min(minIsr, state.replicas().size())) {
            return highWatermark;
        }
        long lowest = leaderEnd;
        for (Map.Entry<Integer, Progress> follower : followers.entrySet()) {
            if (state.isr().contains(follower.getKey()) || pendingIsr != null && pendingIsr.contains(follower.getKey())) {
                lowest = Math.min(lowest, follower.getValue().endOffset);
            }
        }
        return Math.max(highWatermark, lowest);
    }

    /**
     * Whether an electable follower has fetched from this broker since {@code nanos}, which shows that this follower knows of no other leader. Also
     * true if there are no electable followers.
     */
    boolean isConfirmedSince(long nanos) {
        Set<Integer> electable = electableFollowers();
        return electable.isEmpty() || electable.stream().map(followers::get)
                .anyMatch(progress -> progress != null && progress.endOffset >= 0 && progress.withIdleFetches().lastFetchNanos - nanos >= 0);
    }

    /** The followers that could be elected leader: the members of the maximal ISR, and the eligible leader replicas (KIP-966). */
    Set<Integer> electableFollowers() {
        Set<Integer> electable = new TreeSet<>(state.isr());
        electable.addAll(state.eligible());
        if (pendingIsr != null) {
            electable.addAll(pendingIsr);
        }
        electable.remove(self);
        return electable;
    }

    /**
     * Computes the desired ISR and, if it differs from the current one, records it as the pending proposal. A follower is removed if it has not been
     * caught up for {@code maxLagNanos}. A follower is added once it has reached the high watermark and the start offset of this epoch, and has
     * flushed up to {@link #requiredFlushOffset}.
     *
     * @return the ISR to propose to the controller; null if it is unchanged or another proposal is pending
     */
    List<Follower> proposeIsr(long highWatermark, long leaderEnd, long maxLagNanos, long nowNanos) {
        if (pendingIsr != null) {
            return null;
        }
        List<Follower> proposal = new ArrayList<>();
        boolean changed = false;
        for (int replica : state.replicas()) {
            boolean isInIsr = state.isr().contains(replica);
            Progress progress = followers.get(replica);
            boolean belongsInIsr = progress == null || isWithinMaxLag(progress, leaderEnd, maxLagNanos, nowNanos)
                    && (isInIsr || hasCaughtUp(progress, highWatermark) && progress.flushedOffset >= requiredFlushOffset);
            changed |= isInIsr != belongsInIsr;
            if (belongsInIsr) {
                proposal.add(new Follower(replica, progress == null ? 0 : progress.incarnation));
            }
        }
        if (!changed) {
            return null;
        }
        pendingIsr = new HashSet<>();
        proposal.forEach(follower -> pendingIsr.add(follower.broker()));
        return proposal;
    }

    /** Whether all replicas are in the ISR and have the whole log, so that time alone cannot change the ISR. */
    boolean isFullyReplicated(long leaderEnd) {
        if (pendingIsr != null || state.isr().size() != state.replicas().size()) {
            return false;
        }
        for (Progress progress : followers.values()) {
            if (progress.endOffset < leaderEnd) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether the follower is at the log end offset, or was caught up within {@code maxLagNanos}. This is also required for joining the ISR: a
     * follower that is at a stalled high watermark would otherwise join and leave the ISR without end.
     */
    private static boolean isWithinMaxLag(Progress progress, long leaderEnd, long maxLagNanos, long nowNanos) {
        // One that has not fetched in this epoch may be the former leader, and still hold its lease.
        long limitNanos = progress.lastReportedOffset < 0 ? Math.max(maxLagNanos, LeaderLease.SESSION_NANOS) : maxLagNanos;
        return progress.endOffset >= leaderEnd || nowNanos - progress.withIdleFetches().caughtUpNanos <= limitNanos;
    }

    /** A member of the ISR that {@link #proposeIsr} would remove. */
    Optional<Integer> laggingFollower(long leaderEnd, long maxLagNanos, long nowNanos) {
        return state.isr().stream().filter(followers::containsKey)
                .filter(replica -> !isWithinMaxLag(followers.get(replica), leaderEnd, maxLagNanos, nowNanos)).findFirst();
    }

    private boolean hasCaughtUp(Progress progress, long highWatermark) {
        return progress.endOffset >= highWatermark && progress.endOffset >= epochStartOffset;
    }

    /**
     * Returns the followers that have caught up but must flush up to {@link #requiredFlushOffset} before they join the ISR, and marks them as
     * flushing. The caller must request each flush, and report its outcome to {@link #onFlushCompleted}.
     */
    List<Follower> claimFollowersToFlush(long highWatermark) {
        if (state.isr().size() == state.replicas().size()) {
            return List.of();
        }
        List<Follower> toFlush = new ArrayList<>();
        followers.forEach((id, progress) -> {
            if (!state.isr().contains(id) && !progress.flushing && hasCaughtUp(progress, highWatermark)
                    && progress.flushedOffset < requiredFlushOffset) {
                progress.flushing = true;
                toFlush.add(new Follower(id, progress.incarnation));
            }
        });
        return toFlush;
    }

    /** @param endOffset the offset up to which the follower has flushed; 0 if the request failed */
    void onFlushCompleted(Follower follower, long endOffset) {
        Progress progress = followers.get(follower.broker());
        if (progress != null && progress.incarnation == follower.incarnation()) {
            progress.flushing = false;
            progress.flushedOffset = Math.max(progress.flushedOffset, endOffset);
        }
    }

    long requiredFlushOffset() {
        return requiredFlushOffset;
    }

    /**
     * Records that all records before {@code endOffset} must survive a power failure of all replicas.
     *
     * @return the electable followers, which the caller must ask to flush
     */
    Set<Integer> requireFlush(long endOffset) {
        requiredFlushOffset = Math.max(requiredFlushOffset, endOffset);
        return electableFollowers();
    }

    /** The controller has definitely not stored the proposal that was based on this version of the partition state. */
    void onProposalRejected(long version) {
        if (state.version() == version && pendingIsr != null) {
            // A follower that was not admitted may be offline, so its offset is forgotten. If it is online, its next fetch restores it.
            pendingIsr.stream().filter(replica -> !state.isr().contains(replica) && replica != self)
                    .forEach(replica -> followers.get(replica).endOffset = -1);
            pendingIsr = null;
        }
    }

    /** The lag of each follower in records; -1 for one that has not fetched in this epoch. */
    Map<Integer, Long> lags(long leaderEnd) {
        Map<Integer, Long> lags = new TreeMap<>();
        followers.forEach((id, progress) ->
                lags.put(id, progress.lastReportedOffset < 0 ? -1 : Math.max(0, leaderEnd - progress.lastReportedOffset)));
        return lags;
    }

    @Override
    public String toString() {
        StringBuilder text =
                new StringBuilder("ISR " + state.isr() + " of version " + state.version() + (pendingIsr == null ? "" : ", proposed " + pendingIsr));
        followers.forEach((id, progress) -> text.append(", broker ").append(id).append(" at ").append(progress.endOffset));
        return text.toString();
    }
}
