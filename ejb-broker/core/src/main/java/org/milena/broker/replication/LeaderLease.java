package org.milena.broker.replication;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.milena.broker.cluster.Membership;
import org.milena.broker.time.BrokerClock;

/**
 * Whether this broker may act as the leader that it takes itself for. Another can only have been elected in its place when its beats have not come
 * through for a session, and the others that could lead no longer ask it for records. So a leader goes on
 * <ul>
 * <li>as long as its beats come through; or
 * <li>while one that could lead in its place still asks it in its epoch: then the metadata store is away for all, who are better served by leaders
 * that stay; or
 * <li>where nobody could lead in its place.
 * </ul>
 * Else it is cut off: what it took now would be lost when it is back. It refuses that, and clients look for the new leader. Should there be none, it
 * goes on when it hears of a follower or reaches the store again.
 *
 * <p>Thread-safe.
 */
public final class LeaderLease {

    private static final long SESSION_NANOS = TimeUnit.MILLISECONDS.toNanos(Membership.SESSION_MS);

    private final BrokerClock clock;
    private volatile long renewedNanos;

    public LeaderLease(BrokerClock clock) {
        this.clock = clock;
        this.renewedNanos = clock.nanoTime();
    }

    /**
     * A beat of this broker has come through.
     *
     * @param sinceNanos when it was sent
     * @param catchUp    brings this broker's metadata up to date: after a longer silence it leads nothing before it knows who was elected meanwhile
     */
    public void renew(long sinceNanos, Supplier<CompletableFuture<Void>> catchUp) {
        if (isFresh()) {
            renewedNanos = sinceNanos;
        } else {
            catchUp.get().thenRun(() -> renewedNanos = sinceNanos);
        }
    }

    /** Whether a heartbeat has reached the metadata store within the last session, so that this broker's metadata is current. */
    boolean isFresh() {
        return clock.nanoTime() - renewedNanos <= SESSION_NANOS;
    }

    boolean covers(ReplicatedCommits followers) {
        return isFresh() || followers.isConfirmedSince(clock.nanoTime() - SESSION_NANOS);
    }
}
