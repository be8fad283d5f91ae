package org.milena.broker;

import java.util.concurrent.Executor;
import org.milena.broker.config.CoordinatorConfig;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.config.StreamsKeys;
import org.milena.broker.coordinator.CoordinatorElections;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.consumer.ConsumerGroups;
import org.milena.broker.group.consumer.RegexResolver;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.group.ShareGroupApis;
import org.milena.broker.metrics.GroupSummaries;
import org.milena.broker.metrics.ReadableLag;
import org.milena.broker.replication.CoordinatorPartitions;

/**
 * The third stage: the group coordinator.
 *
 * @param threads shared with the transaction coordinator
 */
record GroupStage(GroupCoordinator coordinator, Executor threads) {

    private static final System.Logger LOG = System.getLogger(GroupStage.class.getName());
    /** Far below Prometheus' default scrape timeout of 10 s. */
    private static final long SCRAPE_TIMEOUT_MS = 1_000;

    static GroupStage start(BrokerContext context, LogStage logs, PartitionStage partitions, TransactionHooks transactions) {
        Executor threads = context.resources().add("coordinator",
                context.threads().watchedPool("coordinator", context.config().get().intValue("group.coordinator.threads"), context.pulse()));
        // Matching a regular expression against many topics is slow, and must not delay the members' heartbeats.
        RegexResolver regexes = new RegexResolver(context.pool("regex", 1));
        GroupCoordinator groups = new GroupCoordinator(CoordinatorConfig.ofGroups(context.config()), context.metadata()::image,
                new CoordinatorPartitions(partitions.replicas(), OffsetsTopic.NAME), transactions::promisedProducers, threads, logs.network().timer(),
                context.clock(), ConsumerGroups.factory(regexes));
        context.resources().add(groups::shutdown);
        ShareKeys.upgradeWarning(context.config().get()).ifPresent(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        StreamsKeys.upgradeWarning(context.config().get()).ifPresent(warning -> LOG.log(System.Logger.Level.WARNING, warning));
        context.observe(new CoordinatorElections(context.nodeId(), OffsetsTopic.NAME, groups::onElection, groups::onResignation));
        context.observe(groups::onMetadataChanged);
        GroupSummaries summaries = new GroupSummaries(groups, partitions.replicas(), partitions.topology().leaderOffsets(), context.clock(),
                SCRAPE_TIMEOUT_MS);
        context.metrics().observe(new ReadableLag(summaries, partitions.replicas(), partitions.topology().peers(), context.clock(),
                SCRAPE_TIMEOUT_MS));
        return new GroupStage(groups, threads);
    }

    /** Registers the membership and admin APIs of share groups. */
    static void registerShareGroupApis(ApiRegistry registry, BrokerContext context, PartitionStage partitions, GroupCoordinator groups) {
        ShareGroupApis.register(registry, groups.shareGroups(), context.metadata()::image, partitions.topics().features(),
                new PartitionBounds(partitions.replicas(), partitions.topology().leaderOffsets()));
    }
}
