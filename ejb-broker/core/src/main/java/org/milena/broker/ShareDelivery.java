package org.milena.broker;

import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.group.share.state.RoutedShareStateStore;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.fetch.CopyBudget;
import org.milena.broker.handler.queue.QueueBrowsers;
import org.milena.broker.handler.queue.ShareRecordApis;
import org.milena.broker.handler.share.ShareAcknowledgeHandler;
import org.milena.broker.handler.share.ShareFetchHandler;
import org.milena.broker.handler.share.ShareSessions;
import org.milena.broker.handler.share.TxnShareAcknowledgeHandler;
import org.milena.broker.handler.share.WatchShareRecordsHandler;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.share.DeadLetterTopicCreation;
import org.milena.broker.share.RoutedDeadLetterProducer;
import org.milena.broker.share.ShareEnvironment;
import org.milena.broker.share.SharePartitions;

/** The part of {@link ListenerStage} that delivers records to share groups. It holds nothing until a share-partition is loaded. */
record ShareDelivery(SharePartitions partitions, ShareSessions sessions, QueueBrowsers browsers) {

    static ShareDelivery start(BrokerContext context, LogStage logs, PartitionStage stage, TransactionStage transactions) {
        Topology topology = stage.topology();
        FeatureGate features = stage.topics().features();
        ShareEnvironment environment = new ShareEnvironment(
                new RoutedShareStateStore(context.nodeId(), context.metadata()::image, topology.peers(), transactions.shareStates(), features),
                new DeadLetterTopicCreation(new RoutedDeadLetterProducer(stage.replicas(), topology.peers(), context.metrics()), context.config(),
                        context.metadata()::image, request -> stage.topics().createAtController(() -> request)),
                stage.producerIds()::next, context.config(), context.metadata()::image, topology::catchUp,
                logs.network().timer(), context.clock(), features);
        SharePartitions partitions = context.resources().add(new SharePartitions(environment));
        return new ShareDelivery(partitions, new ShareSessions(partitions, () -> context.config().get().intValue(ShareKeys.MAX_SHARE_SESSIONS),
                features), new QueueBrowsers(stage.replicas(), partitions, environment.store(), features));
    }

    void register(ApiRegistry registry, BrokerContext context, ReplicaManager replicas, CopyBudget copies) {
        int maxBytes = context.config().get().intValue("fetch.max.bytes");
        ShareFetchHandler.Parts parts = new ShareFetchHandler.Parts(replicas, partitions, context.metrics(), copies, maxBytes, context.clock());
        registry.register(new ShareFetchHandler(parts, sessions).api());
        registry.register(new ShareAcknowledgeHandler(replicas, partitions, sessions).api());
        registry.register(new TxnShareAcknowledgeHandler(replicas, partitions).api());
        registry.register(new WatchShareRecordsHandler(parts, sessions).api());
        ShareRecordApis.register(registry, browsers);
    }
}
