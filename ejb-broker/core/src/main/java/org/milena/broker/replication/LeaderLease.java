package org.milena.broker.replication;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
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
 * <p>No successor commits a record while the lease is fresh. An election leaves a live leader in the ISR, where commits wait for it at least that
 * long, and {@link Handovers} covers reassignments.
 *
 * <p>Thread-safe.
 */
public final class LeaderLease {

    /** The minimum and not this broker's config, because the broker that elects a successor may have a shorter session timeout. */
    static final long SESSION_NANOS = TimeUnit.MILLISECONDS.toNanos(Membership.MIN_SESSION_TIMEOUT_MS);

    private final BrokerClock clock;
    /** The number of handovers that each partition waits for. */
    private final Map<TopicPartition, Integer> suspensions = new ConcurrentHashMap<>();
    private volatile long renewedNanos;

    public LeaderLease(BrokerClock clock) {
        this.clock = clock;
        this.renewedNanos = clock.nanoTime();
    }

    /**
     * Renews the lease after a successful heartbeat, once this broker's metadata has all that the heartbeat has found. Heartbeats that waited for the
     * same read arrive here in any order.
     *
     * @param sentNanos when the heartbeat was sent
     */
    public synchronized void renew(long sentNanos) {
        if (sentNanos - renewedNanos > 0) {
            renewedNanos = sentNanos;
        }
    }

    /** This broker must not act as the leader of these partitions until the stage completes, even if it is elected. */
    void suspend(Set<TopicPartition> partitions, CompletionStage<?> until) {
        partitions.forEach(partition -> suspensions.merge(partition, 1, Integer::sum));
        until.thenRun(() -> partitions.forEach(partition -> suspensions.compute(partition, (key, count) -> count == 1 ? null : count - 1)));
    }

    boolean isSuspended(TopicPartition partition) {
        return suspensions.containsKey(partition);
    }

    /** Whether a heartbeat has reached the metadata store within the session timeout, so that this broker's metadata is current. */
    public boolean isFresh() {
        return clock.nanoTime() - renewedNanos <= SESSION_NANOS;
    }

    /** Whether this broker may keep leading the partition that {@code commits} belongs to. */
    boolean isHeld(ReplicatedCommits commits) {
        return isFresh() || commits.isConfirmedSince(clock.nanoTime() - SESSION_NANOS);
    }
}
