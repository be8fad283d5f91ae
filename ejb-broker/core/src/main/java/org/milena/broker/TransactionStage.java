package org.milena.broker;

import org.milena.broker.config.CoordinatorConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.coordinator.CoordinatorElections;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.share.state.LocalShareStateStore;
import org.milena.broker.handler.transaction.ResourceManagerNames;
import org.milena.broker.health.PendingCommitReports;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metrics.BranchesInDoubt;
import org.milena.broker.replication.CoordinatorPartitions;
import org.milena.broker.replication.PartitionDurability;
import org.milena.broker.replication.PartitionMarkers;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.transaction.TransactionAdmission;
import org.milena.broker.transaction.TransactionCoordinator;
import org.milena.broker.transaction.TransactionTopic;

/**
 * The fourth stage: the transaction coordinator. It follows the group coordinator, which receives its markers.
 *
 * @param markers     writes to the partitions that this broker leads
 * @param durability  flushes the partitions that this broker leads
 * @param names       the resource manager names in use at this broker
 * @param shareStates of the share groups that this broker coordinates; it takes part in transactions
 */
record TransactionStage(TransactionCoordinator coordinator, TransactionAdmission admission, PartitionMarkers markers, PartitionDurability durability,
                        ResourceManagerNames names, LocalShareStateStore shareStates, PendingCommitReports pendingCommits) {

    static TransactionStage start(BrokerContext context, LogStage logs, PartitionStage partitions, GroupStage groups, TransactionHooks hooks) {
        ReplicaManager replicas = partitions.replicas();
        PartitionMarkers markers = new PartitionMarkers(replicas, OffsetsTopic.NAME, groups.coordinator()::endTransaction);
        PartitionDurability durability = new PartitionDurability(replicas, OffsetsTopic.NAME, groups.coordinator()::sealTransaction);
        PartitionMarkers ownMarkers = markers.postponingFlushes(logs.network().timer());
        Topology.TransactionRouting routing = partitions.topology().routeTransactions(ownMarkers, durability);
        TransactionCoordinator coordinator = new TransactionCoordinator(CoordinatorConfig.ofTransactions(context.config()), context.metadata()::image,
                new CoordinatorPartitions(replicas, TransactionTopic.NAME, AppendOrigin.TRANSACTION_STATE),
                context.environment().platform().intercept(routing.markers(), logs.network().timer()), routing.durability(),
                partitions.producerIds()::next, groups.threads(), logs.network().timer(), context.clock(), routing.coordinators());
        coordinator.setFlushedTopics(name -> {
            TopicImage topic = context.metadata().image().topic(name);
            return topic != null && LogConfigs.flushesEveryRecord(context.config().get(), topic.configs());
        });
        hooks.connect(coordinator);
        context.resources().add(coordinator::shutdown);
        context.observe(new CoordinatorElections(context.nodeId(), TransactionTopic.NAME, coordinator::onElection, coordinator::onResignation));
        BranchesInDoubt inDoubt = new BranchesInDoubt(coordinator.branches(), context.clock());
        context.metrics().gauge("milena_transaction_branches_in_doubt", "XA branches that are prepared and wait for their transaction manager",
                inDoubt::count);
        context.metrics().gauge("milena_transaction_oldest_branch_in_doubt_seconds", "Age of the oldest XA branch in doubt, or 0",
                inDoubt::oldestSeconds);
        PendingCommitReports pendingCommits = new PendingCommitReports(context.clock());
        context.metrics().observe(pendingCommits, context.clock());
        TransactionAdmission admission = routing.coordinators().admission(coordinator);
        return new TransactionStage(coordinator, admission, markers, durability, new ResourceManagerNames(),
                new LocalShareStateStore(groups.coordinator().runtime(), groups.coordinator()::partitionFor, admission,
                        durability::startOffsetsFlush), pendingCommits);
    }
}
