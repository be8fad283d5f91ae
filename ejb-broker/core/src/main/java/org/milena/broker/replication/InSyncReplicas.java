package org.milena.broker.replication;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/**
 * How far the followers of one leader have come, and which of them are in sync. The high watermark is the minimum over the <em>maximal</em> set:
 * the last one known together with any change that is asked for and not decided (rules 3), since the controller may have stored it already.
 *
 * <p>Not thread-safe: {@link Partition} guards it.
 */
final class InSyncReplicas {

    /** What one follower has told in this leader epoch. */
    private static final class Progress {
        private long incarnation;
        private long endOffset = -1;
        /** The same for operators, who want it also of one that is away. */
        private long lastTold = -1;
        private long caughtUpNanos;
        /** The leader's end when the follower last asked, and when that was: who has that now was caught up then. */
        private long leaderEnd = Long.MAX_VALUE;
        private long askedNanos;
        /** Everything before is on the follower's disk, as far as that was asked for. */
        private long flushedEnd;
        private boolean flushing;
        /** While the follower's fetches skip this partition, the time of its latest fetch; otherwise null. */
        private LongSupplier idleFetchNanos;

        /** Applies the fetches that have skipped this partition. Each found the follower at the log end offset. */
        private Progress withIdleFetches() {
            if (idleFetchNanos != null) {
                long fetched = idleFetchNanos.getAsLong();
                askedNanos = fetched - askedNanos > 0 ? fetched : askedNanos;
                caughtUpNanos = fetched - caughtUpNanos > 0 ? fetched : caughtUpNanos;
            }
            return this;
        }
    }

    private final int self;
    private final long epochStart;
    private final Map<Integer, Progress> followers = new HashMap<>();
    /**
     * All that count as in sync have, or are about to have, everything before on disk: somebody was promised that it survives power cuts everywhere.
     */
    private long promisedEnd;
    private PartitionImage state;
    private Set<Integer> asked;

    /** @param epochStart the leader's log end when it was elected */
    InSyncReplicas(int self, PartitionImage state, long epochStart, long nowNanos) {
        this.self = self;
        this.epochStart = epochStart;
        this.promisedEnd = epochStart; // what the leaders before have promised is not known
        update(state, nowNanos);
    }

    /** A newer state of the partition, in the same leader epoch. */
    void update(PartitionImage next, long nowNanos) {
        if (state != null && next.version() <= state.version()) {
            return;
        }
        state = next;
        asked = null;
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
     * A follower has everything before {@code endOffset}. One that says less than before in the same incarnation is an old message.
     *
     * @return false when nobody knows it as a replica
     */
    boolean reported(Follower follower, long endOffset, long leaderEnd, long nowNanos) {
        Progress progress = followers.get(follower.broker());
        if (progress == null || follower.incarnation() < progress.incarnation) {
            return false;
        }
        progress.withIdleFetches();
        if (follower.incarnation() > progress.incarnation) {
            progress.idleFetchNanos = null;
            progress.incarnation = follower.incarnation();
            progress.endOffset = -1;
            progress.leaderEnd = Long.MAX_VALUE;
            progress.flushedEnd = 0;
            progress.flushing = false;
        }
        if (endOffset >= leaderEnd) {
            progress.caughtUpNanos = nowNanos;
        } else if (endOffset >= progress.leaderEnd) {
            progress.caughtUpNanos = Math.max(progress.caughtUpNanos, progress.askedNanos);
        }
        progress.endOffset = Math.max(progress.endOffset, endOffset);
        progress.lastTold = progress.endOffset;
        progress.leaderEnd = leaderEnd;
        progress.askedNanos = nowNanos;
        return true;
    }

    /** See {@link Partition#markIdle}. */
    boolean markIdle(Follower follower, long endOffset, LongSupplier lastFetchNanos) {
        Progress progress = followers.get(follower.broker());
        if (progress == null || progress.incarnation != follower.incarnation() || progress.endOffset != endOffset || progress.leaderEnd != endOffset
                || !state.isr().contains(follower.broker())) {
            return false;
        }
        if (progress.idleFetchNanos != lastFetchNanos) { // G1 rescans an old object after every store of a reference, even of the same one
            progress.idleFetchNanos = lastFetchNanos;
        }
        return true;
    }

    /** Does nothing if a newer session has marked the follower as idle. */
    void markActive(Follower follower, LongSupplier lastFetchNanos) {
        Progress progress = followers.get(follower.broker());
        if (progress != null && progress.idleFetchNanos == lastFetchNanos) {
            progress.withIdleFetches().idleFetchNanos = null;
        }
    }

    /**
     * Up to where all that may count as in sync have the log.
     *
     * @param leaderEnd  up to where the leader itself has it, on disk if the topic asks for that
     * @param minInSync  with fewer the mark does not move
     * @param otherwise  the answer where that can't be told
     */
    long committed(long leaderEnd, int minInSync, long otherwise) {
        if (state.isr().size() < Math.min(minInSync, state.replicas().size())) {
            return otherwise;
        }
        long least = leaderEnd;
        for (Map.Entry<Integer, Progress> follower : followers.entrySet()) {
            if (state.isr().contains(follower.getKey()) || asked != null && asked.contains(follower.getKey())) {
                least = Math.min(least, follower.getValue().endOffset);
            }
        }
        return Math.max(otherwise, least);
    }

    /**
     * Whether one of those that could lead in this broker's place has asked it for records since then, so that no other leader is known there; or
     * there are none.
     */
    boolean isConfirmedSince(long nanos) {
        Set<Integer> rivals = rivals();
        return rivals.isEmpty() || rivals.stream().map(followers::get)
                .anyMatch(progress -> progress != null && progress.endOffset >= 0 && progress.withIdleFetches().askedNanos - nanos >= 0);
    }

    /** All other replicas that may count as in sync, or be elected without. */
    Set<Integer> rivals() {
        Set<Integer> all = new TreeSet<>(state.isr());
        all.addAll(state.eligible());
        if (asked != null) {
            all.addAll(asked);
        }
        all.remove(self);
        return all;
    }

    /**
     * The set that should be, if it is another than the one that is: without those that have not been caught up for {@code maxLagNanos}, with those
     * that have reached the high watermark and this epoch's start, and have on disk what was promised to be there.
     *
     * @return null when nothing is to be asked for now
     */
    List<Follower> wish(long highWatermark, long leaderEnd, long maxLagNanos, long nowNanos) {
        if (asked != null) {
            return null;
        }
        List<Follower> wish = new ArrayList<>();
        boolean changed = false;
        for (int replica : state.replicas()) {
            boolean isIn = state.isr().contains(replica);
            Progress progress = followers.get(replica);
            boolean shallBeIn = progress == null || keepsUp(progress, leaderEnd, maxLagNanos, nowNanos)
                    && (isIn || hasCaughtUp(progress, highWatermark) && progress.flushedEnd >= promisedEnd);
            changed |= isIn != shallBeIn;
            if (shallBeIn) {
                wish.add(new Follower(replica, progress == null ? 0 : progress.incarnation));
            }
        }
        if (!changed) {
            return null;
        }
        asked = new HashSet<>();
        wish.forEach(follower -> asked.add(follower.broker()));
        return wish;
    }

    /** Whether all replicas are in the ISR and have the whole log, so that time alone cannot change the ISR. */
    boolean isFullyReplicated(long leaderEnd) {
        if (asked != null || state.isr().size() != state.replicas().size()) {
            return false;
        }
        for (Progress progress : followers.values()) {
            if (progress.endOffset < leaderEnd) {
                return false;
            }
        }
        return true;
    }

    /** Also required for joining: a follower that is at a stalled high watermark would otherwise join and leave the ISR without end. */
    private static boolean keepsUp(Progress progress, long leaderEnd, long maxLagNanos, long nowNanos) {
        return progress.endOffset >= leaderEnd || nowNanos - progress.withIdleFetches().caughtUpNanos <= maxLagNanos;
    }

    private boolean hasCaughtUp(Progress progress, long highWatermark) {
        return progress.endOffset >= highWatermark && progress.endOffset >= epochStart;
    }

    /** Those that would be in sync if they had {@link #promisedEnd} on disk. They are to be asked for that, and then are {@link #flushed}. */
    List<Follower> unflushed(long highWatermark) {
        if (state.isr().size() == state.replicas().size()) {
            return List.of();
        }
        List<Follower> all = new ArrayList<>();
        followers.forEach((id, progress) -> {
            if (!state.isr().contains(id) && !progress.flushing && hasCaughtUp(progress, highWatermark) && progress.flushedEnd < promisedEnd) {
                progress.flushing = true;
                all.add(new Follower(id, progress.incarnation));
            }
        });
        return all;
    }

    /** @param end everything before is on the follower's disk; 0 where that could not be found out */
    void flushed(Follower follower, long end) {
        Progress progress = followers.get(follower.broker());
        if (progress != null && progress.incarnation == follower.incarnation()) {
            progress.flushing = false;
            progress.flushedEnd = Math.max(progress.flushedEnd, end);
        }
    }

    long promisedEnd() {
        return promisedEnd;
    }

    /**
     * Everything before {@code end} is to survive power cuts everywhere.
     *
     * @return all other replicas that may count as in sync, or be elected without
     */
    Set<Integer> promise(long end) {
        promisedEnd = Math.max(promisedEnd, end);
        return rivals();
    }

    /** What was asked for was not done, and won't be: nobody has stored it. */
    void refused(long version) {
        if (state.version() == version && asked != null) {
            // Who was not let in may be gone: if not, it soon reports again.
            asked.stream().filter(replica -> !state.isr().contains(replica) && replica != self)
                    .forEach(replica -> followers.get(replica).endOffset = -1);
            asked = null;
        }
    }

    /** For operators: by how many records each follower is behind, or -1 before it has asked. */
    Map<Integer, Long> lags(long leaderEnd) {
        Map<Integer, Long> lags = new TreeMap<>();
        followers.forEach((id, progress) -> lags.put(id, progress.lastTold < 0 ? -1 : Math.max(0, leaderEnd - progress.lastTold)));
        return lags;
    }

    @Override
    public String toString() {
        StringBuilder text =
                new StringBuilder("ISR " + state.isr() + " of version " + state.version() + (asked == null ? "" : ", proposed " + asked));
        followers.forEach((id, progress) -> text.append(", broker ").append(id).append(" at ").append(progress.endOffset));
        return text.toString();
    }
}
