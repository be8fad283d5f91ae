package org.milena.broker.replication;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.milena.broker.cluster.Membership;
import org.milena.broker.time.BrokerClock;

/**
 * Decides whether this broker may keep acting as a partition's leader although its metadata may be stale. It can have been replaced only if its
 * heartbeats have failed for a session timeout, and the electable followers have stopped fetching from it. So a leader keeps its lease
 * <ul>
 * <li>while its heartbeats succeed; or
 * <li>while an electable follower still fetches from it in its leader epoch. The metadata store is then presumably unavailable to all brokers, and
 * clients are best served if the leaders stay; or
 * <li>if the partition has no electable follower.
 * </ul>
 * Otherwise the leader is cut off, and records that it accepted would be lost when it rejoins. It refuses writes, so that clients look for the new
 * leader. If none was elected, it resumes as soon as a follower fetches or a heartbeat succeeds.
 *
 * <p>Thread-safe.
 */
public final class LeaderLease {

    /** The minimum and not this broker's config, because the broker that elects a successor may have a shorter session timeout. */
    private static final long SESSION_NANOS = TimeUnit.MILLISECONDS.toNanos(Membership.MIN_SESSION_TIMEOUT_MS);

    private final BrokerClock clock;
    private volatile long renewedNanos;

    public LeaderLease(BrokerClock clock) {
        this.clock = clock;
        this.renewedNanos = clock.nanoTime();
    }

    /**
     * Renews the lease after a successful heartbeat.
     *
     * @param sentNanos when the heartbeat was sent
     * @param catchUp   brings this broker's metadata up to date. An expired lease is renewed only after that, because other leaders may have been
     *                  elected meanwhile
     */
    public void renew(long sentNanos, Supplier<CompletableFuture<Void>> catchUp) {
        if (isFresh()) {
            renewedNanos = sentNanos;
        } else {
            catchUp.get().thenRun(() -> renewedNanos = sentNanos);
        }
    }

    /** Whether a heartbeat has reached the metadata store within the session timeout, so that this broker's metadata is current. */
    boolean isFresh() {
        return clock.nanoTime() - renewedNanos <= SESSION_NANOS;
    }

    /** Whether this broker may keep leading the partition that {@code commits} belongs to. */
    boolean isHeld(ReplicatedCommits commits) {
        return isFresh() || commits.isConfirmedSince(clock.nanoTime() - SESSION_NANOS);
    }
}
