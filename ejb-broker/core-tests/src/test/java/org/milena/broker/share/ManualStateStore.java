package org.milena.broker.share;

import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.milena.broker.group.share.state.DeadLetterAttempt;
import org.milena.broker.group.share.state.ShareKey;
import org.milena.broker.group.share.state.ShareState;
import org.milena.broker.group.share.state.ShareStateStore;
import org.milena.broker.group.share.state.StatePages;
import org.milena.broker.group.share.state.StateRange;
import org.milena.broker.group.share.state.StateUpdate;
import org.milena.broker.group.share.state.TransactionalAck;

/** A coordinator that returns the stored state, and leaves writes to the test. */
final class ManualStateStore implements ShareStateStore {

    /** A write that the test has not completed yet. */
    record Write(long startOffset, List<StateRange> changes, DeadLetterAttempt attempt, CompletableFuture<Void> result) {
    }

    final Deque<Write> writes = new ConcurrentLinkedDeque<>();
    volatile ShareState stored = new ShareState(1, 0, 0, List.of(), List.of());

    /** Stores and completes all writes, including those that this causes. */
    void completeWrites() {
        for (Write write = writes.poll(); write != null; write = writes.poll()) {
            List<StateRange> ranges = new ArrayList<>(stored.ranges());
            ranges.addAll(write.changes());
            long start = write.startOffset();
            stored = new ShareState(1, 0, start, StateRange.union(ranges).stream().filter(range -> range.firstOffset() >= start).toList(), List.of(),
                    StatePages.NONE, 0, write.attempt() == null ? stored.attempt() : write.attempt());
            write.result().complete(null);
        }
    }

    @Override
    public CompletableFuture<ShareState> read(ShareKey key, int leaderEpoch, List<StateRange> offsets) {
        return CompletableFuture.completedFuture(stored);
    }

    @Override
    public CompletableFuture<StatePages.Slice> readPages(ShareKey key, int leaderEpoch, long stateEpoch, long fromOffset) {
        return CompletableFuture.completedFuture(new StatePages.Slice(new TreeMap<>(), -1));
    }

    @Override
    public CompletableFuture<ShareState> initialize(ShareKey key, int leaderEpoch, long startOffset) {
        stored = new ShareState(1, leaderEpoch, startOffset, List.of(), List.of());
        return read(key, leaderEpoch, List.of());
    }

    @Override
    public CompletableFuture<ShareState> reconcile(ShareKey key, int leaderEpoch, long stateEpoch, long epochEndOffset) {
        return read(key, leaderEpoch, List.of());
    }

    @Override
    public CompletableFuture<Void> write(ShareKey key, int leaderEpoch, long stateEpoch, StateUpdate update) {
        writes.add(new Write(update.startOffset(), update.changes(), update.attempt(), new CompletableFuture<>()));
        return writes.getLast().result();
    }

    @Override
    public CompletableFuture<Void> acknowledge(ShareKey key, int leaderEpoch, long stateEpoch, TransactionalAck acknowledgement) {
        throw new UnsupportedOperationException();
    }
}
