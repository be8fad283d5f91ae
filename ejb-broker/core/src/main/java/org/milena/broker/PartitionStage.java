package org.milena.broker;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.function.Function;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metrics.prometheus.BrokerMetrics;
import org.milena.broker.platform.Resources;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.ReplicaReconciler;
import org.milena.broker.transaction.ProducerIds;

/**
 * The second stage: the metadata is loaded and reconciled with the logs. This is the only place that chooses between {@link Standalone} and
 * {@link Clustered}.
 *
 * @param metadataThread applies changes of the metadata in order, and may block on the metadata store
 */
record PartitionStage(Topology topology, Executor metadataThread, ProducerIds producerIds) {

    static PartitionStage start(BrokerContext context, LogStage logs, TransactionHooks transactions) {
        Executor metadataThread = context.pool("metadata", 1);
        Map<LogDirectory, ExecutorService> disks = new HashMap<>();
        logs.manager().directories().forEach(directory -> disks.put(directory, context.threads().pool("topics-" + disks.size(), 1)));
        context.resources().add(() -> Resources.stop("topics", disks.values()));
        MetadataStore store = context.environment().store().get();
        // This check precedes every change: the database or a log directory may belong to another cluster.
        String clusterId = store.clusterId(logs.manager().clusterId().orElse(null));
        logs.manager().joinCluster(clusterId);
        Function<ReplicaManager, TopicAdministration> administration = replicas -> new TopicAdministration(
                new AdminContext(context.config(), store, context.metadata(), logs.manager(),
                        new ReplicaReconciler(context.config(), logs.manager(), replicas, disks::get), metadataThread, disks::get,
                        transactions::deleteTopic, context.deletionGate()), context.clock());
        Topology topology = context.environment().members().get()
                .<Topology>map(members -> new Clustered(context, logs, clusterId, administration, members))
                .orElseGet(() -> new Standalone(context, logs, clusterId, administration));
        // Producer ids have their own thread, because the metadata thread may wait for a disk. An id that is in use is never allocated again.
        ProducerIds producerIds = new ProducerIds(store, context.pool("producer-ids", 1),
                () -> Math.max(Math.max(logs.manager().maxProducerId(), transactions.highestProducerId()), topology.highestForeignProducerId()));
        registerMetrics(context, logs, topology);
        return new PartitionStage(topology, metadataThread, producerIds);
    }

    private static void registerMetrics(BrokerContext context, LogStage logs, Topology topology) {
        BrokerMetrics metrics = context.metrics();
        ReplicaManager replicas = topology.replicas();
        metrics.observe(context.nodeId(), replicas, logs.manager(), context.metadata());
        metrics.observeCluster(context.nodeId(), replicas, topology::members, topology.health(), topology::fetchedBytes);
        metrics.counter("kafka_controller_controllerstats_uncleanleaderelections", "Unclean leader elections that this broker held as the controller",
                topology::uncleanElections);
        metrics.gauge("kafka_server_replicamanager_partitionswithlatetransactionscount",
                "Partitions held back by a transaction that should have ended: find it with kafka-transactions find-hanging",
                () -> replicas.partitionsWithLateTransactions(context.clock().millis(),
                        context.config().get().intValue("transaction.max.timeout.ms")));
    }

    ReplicaManager replicas() {
        return topology.replicas();
    }

    TopicAdministration topics() {
        return topology.topics();
    }
}
