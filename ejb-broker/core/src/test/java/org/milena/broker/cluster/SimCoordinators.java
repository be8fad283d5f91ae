package org.milena.broker.cluster;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.config.CoordinatorConfig;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.coordinator.CoordinatorElections;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.consumer.ConsumerGroups;
import org.milena.broker.group.consumer.RegexResolver;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.PrivateApi;
import org.milena.broker.handler.group.GroupApis;
import org.milena.broker.handler.produce.ProduceHandler;
import org.milena.broker.handler.transaction.BranchListener;
import org.milena.broker.handler.transaction.ResourceManagerNames;
import org.milena.broker.handler.transaction.TransactionApis;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.replication.CoordinatorPartitions;
import org.milena.broker.replication.PartitionDurability;
import org.milena.broker.replication.PartitionMarkers;
import org.milena.broker.replication.TopicMetrics;
import org.milena.broker.replication.TransactionPartitions;
import org.milena.broker.transaction.ClusterAdmission;
import org.milena.broker.transaction.HangingTransactions;
import org.milena.broker.transaction.OtherCoordinators;
import org.milena.broker.transaction.ProducerIds;
import org.milena.broker.transaction.TransactionAdmission;
import org.milena.broker.transaction.TransactionCoordinator;
import org.milena.broker.transaction.TransactionTopic;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/** The group and the transaction coordinator of one start of a simulated broker, put together as in a server. */
final class SimCoordinators {

    private final SimNode node;
    private final GroupCoordinator groups;
    private final PartitionMarkers markers;
    private final TransactionCoordinator transactions;
    private final TransactionAdmission admission;
    private final HangingTransactions hanging;

    SimCoordinators(SimNode node, CurrentBrokerConfig config, Peers peers) {
        this.node = node;
        SimThreads threads = node.threads();
        Supplier<MetadataImage> image = node.metadata()::image;
        groups = new GroupCoordinator(CoordinatorConfig.ofGroups(config), image, new CoordinatorPartitions(node.replicas, OffsetsTopic.NAME),
                this::promisedProducers, threads, threads, threads, ConsumerGroups.factory(new RegexResolver(threads)));
        markers = new PartitionMarkers(node.replicas, OffsetsTopic.NAME, groups::endTransaction);
        TransactionPartitions everywhere = new TransactionPartitions(node.id, image, node.replicas, markers,
                new PartitionDurability(node.replicas, OffsetsTopic.NAME, groups::sealTransaction), peers);
        OtherCoordinators others = new OtherCoordinators(node.id, image, peers, () -> node.topics.internalTopic(TransactionTopic.NAME));
        ProducerIds ids = new ProducerIds(node.store(), threads, () -> ProducerIds.latest(threads));
        transactions = new TransactionCoordinator(CoordinatorConfig.ofTransactions(config), image,
                new CoordinatorPartitions(node.replicas, TransactionTopic.NAME, AppendOrigin.TRANSACTION_STATE), everywhere, everywhere, ids::next,
                threads, threads, threads, others);
        admission = new ClusterAdmission(transactions, others);
        hanging = new HangingTransactions(transactions, markers);
        observe(new CoordinatorElections(node.id, OffsetsTopic.NAME, groups::onElection, groups::onResignation));
        observe(groups::onMetadataChanged);
        observe(new CoordinatorElections(node.id, TransactionTopic.NAME, transactions::onElection, transactions::onResignation));
    }

    private CompletableFuture<Set<Long>> promisedProducers() {
        return transactions.branches().promisedProducers();
    }

    private void observe(MetadataCache.Listener listener) {
        node.metadata().addListener(listener);
        listener.changed(MetadataImages.empty(""), node.image());
    }

    /** Registers every request that needs a coordinator, Produce among them. */
    void register(ApiRegistry registry) {
        Supplier<MetadataImage> image = node.metadata()::image;
        registry.register(ApiKeys.PRODUCE, new ProduceHandler(node.replicas, TopicMetrics.NONE, admission));
        GroupApis.register(registry, groups, image, admission);
        TransactionApis.register(registry, transactions, image, groups::partitionFor, markers, new ResourceManagerNames(), null, node.threads(),
                BranchListener.NONE);
        registry.register(new PrivateApi(PrivateApiKey.COORDINATE_TRANSACTIONS, (context, message) ->
                transactions.answer(((StructMessage) message).struct())
                        .thenAccept(answer -> context.reply(new StructMessage(PrivateApiKey.COORDINATE_TRANSACTIONS, answer)))));
    }

    /** Does what housekeeping does each second. */
    void review() {
        hanging.check();
    }
}
