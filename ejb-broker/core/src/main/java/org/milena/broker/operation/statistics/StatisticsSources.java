package org.milena.broker.operation.statistics;

import java.util.List;
import java.util.function.Supplier;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.broker.api.security.QuotaOperations.ThrottledClient;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.listener.ListenerRegistry;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.share.SharePartitionStatistics;

/**
 * The components of this broker that overviews and statistics read directly, without a request.
 *
 * @param members   the registered brokers, and whether their heartbeats are current
 * @param cache     the use of the segment cache, which keeps log data in memory
 * @param throttled the clients that quotas throttle
 * @param features  tells which brokers still run an earlier release
 * @param listeners the status that applications have reported for their listener methods, in the groups that this broker coordinates
 * @param activity  throughput, clients, listeners, certificates and transactions
 */
public record StatisticsSources(ReplicaManager replicas, GroupCoordinator groups, TopicRates rates, Supplier<List<MemberStatus>> members,
                           Supplier<CacheUse> cache, Supplier<List<ThrottledClient>> throttled,
                           Supplier<List<SharePartitionStatistics>> sharePartitions, FeatureGate features, ListenerRegistry listeners,
                           ActivitySources activity) {
}
