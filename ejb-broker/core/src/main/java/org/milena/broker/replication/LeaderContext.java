package org.milena.broker.replication;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.milena.broker.time.BrokerClock;

/**
 * The broker-wide services and configs that a leader needs for a partition with followers.
 *
 * @param broker    this broker's id
 * @param proposals sends ISR proposals to the controller
 * @param maxLagMs  {@code replica.lag.time.max.ms}: how long a follower may lag before it is removed from the ISR
 * @param flushes   asks followers to flush
 * @param lease     detects that another broker may have been elected leader
 * @param quota     throttles the records that this broker sends to followers
 * @param marksUncleanElections false while the controller may be of a release that stores no reconciliation with its elections
 */
public record LeaderContext(int broker, BrokerClock clock, IsrProposal.Sender proposals, LongSupplier maxLagMs, ReplicaFlusher flushes,
                            LeaderLease lease, ReplicationQuota quota, BooleanSupplier marksUncleanElections) {

    /** The context of a standalone broker, which has no followers. Its lag limit is the largest that can be converted to nanoseconds. */
    public static final LeaderContext STANDALONE = new LeaderContext(-1, BrokerClock.SYSTEM, change -> { }, () -> Long.MAX_VALUE / 1_000_000,
            (broker, topicId, partition, leaderEpoch, end) -> CompletableFuture.completedFuture(null), new LeaderLease(BrokerClock.SYSTEM),
            ReplicationQuota.NONE, () -> true);
}
