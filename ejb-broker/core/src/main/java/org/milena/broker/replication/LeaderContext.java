package org.milena.broker.replication;

import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.milena.broker.time.BrokerClock;

/**
 * What leading partitions beside followers takes.
 *
 * @param broker    this one
 * @param proposals to the controller
 * @param maxLagMs  {@code replica.lag.time.max.ms}: for so long an in-sync follower may be behind
 * @param flushes   at the followers
 * @param lease     says when another may lead by now
 * @param quota     for what followers copy
 */
public record LeaderContext(int broker, BrokerClock clock, InSyncChange.Proposals proposals, LongSupplier maxLagMs, ReplicaFlushes flushes,
                            LeaderLease lease, ReplicationQuota quota) {

    /** For a broker that has no others beside it. */
    public static final LeaderContext ALONE = new LeaderContext(-1, BrokerClock.SYSTEM, change -> { }, () -> Long.MAX_VALUE / 1_000_000,
            (broker, topicId, partition, leaderEpoch, end) -> CompletableFuture.completedFuture(null), new LeaderLease(BrokerClock.SYSTEM),
            ReplicationQuota.NONE);
}
