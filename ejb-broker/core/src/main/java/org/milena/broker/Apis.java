package org.milena.broker;

import java.util.Map;
import java.util.function.ToIntFunction;
import org.milena.broker.access.AccessControl;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.acl.AclApis;
import org.milena.broker.handler.admin.AdminHandlers;
import org.milena.broker.handler.admin.SaslApis;
import org.milena.broker.handler.admin.UnregisterBrokerHandler;
import org.milena.broker.handler.fetch.FetchApi;
import org.milena.broker.handler.fetch.FetchHandler;
import org.milena.broker.handler.group.FindCoordinatorHandler;
import org.milena.broker.handler.group.FindCoordinatorHandler.Kind;
import org.milena.broker.handler.group.GroupApis;
import org.milena.broker.handler.group.StreamsGroupApis;
import org.milena.broker.handler.offsets.BacklogHandler;
import org.milena.broker.handler.offsets.ListOffsetsHandler;
import org.milena.broker.handler.offsets.OffsetForLeaderEpochHandler;
import org.milena.broker.handler.produce.ProduceApi;
import org.milena.broker.handler.produce.ProduceHandler;
import org.milena.broker.handler.producer.DescribeProducersHandler;
import org.milena.broker.handler.transaction.ReportPendingCommitsHandler;
import org.milena.broker.handler.transaction.ReportSplitHandler;
import org.milena.broker.handler.transaction.TransactionApis;
import org.milena.broker.logging.BrokerLoggers;
import org.milena.broker.transaction.TransactionTopic;

/** Registers the APIs that this broker serves to clients. */
final class Apis {

    /** Where there are several log directories, records are copied to be sent: so much of the heap at most. */
    private static final long COPY_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private final BrokerContext context;
    private final PartitionStage partitions;
    private final GroupCoordinator groups;
    private final TransactionStage transactions;
    private final ShareDelivery shares;

    Apis(BrokerContext context, PartitionStage partitions, GroupCoordinator groups, TransactionStage transactions, ShareDelivery shares) {
        this.context = context;
        this.partitions = partitions;
        this.groups = groups;
        this.transactions = transactions;
        this.shares = shares;
    }

    ApiRegistry registry(AccessControl access) {
        Topology topology = partitions.topology();
        ApiRegistry registry = new ApiRegistry(access.authorizer(), access.audit());
        records(registry);
        SaslApis.register(registry);
        AdminHandlers.register(registry, context.metadata(), context.config(), partitions.topics(), context.resources().add(new BrokerLoggers()));
        AclApis.register(registry, context.metadata(), partitions.topics());
        registry.register(new UnregisterBrokerHandler(topology::members, topology::unregister, partitions.metadataThread()).api());
        access.scramApis().register(registry);
        registry.register(new FindCoordinatorHandler(Map.of(
                FindCoordinatorHandler.GROUP, kind(OffsetsTopic.NAME, groups::partitionFor),
                FindCoordinatorHandler.TRANSACTION, kind(TransactionTopic.NAME, transactions.coordinator()::partitionFor)),
                context.metadata()::image).api());
        GroupApis.register(registry, groups, context.metadata()::image, transactions.admission());
        GroupStage.registerShareGroupApis(registry, context, partitions, groups);
        StreamsGroupApis.register(registry, groups.streamsGroups(), partitions.topics().features(), context.clock());
        TransactionApis.register(registry, transactions.coordinator(), context.metadata()::image, groups::partitionFor,
                transactions.markers(), topology.nameClaims(transactions.names()), context.clock(),
                context.metrics());
        registry.register(new ReportPendingCommitsHandler(transactions.pendingCommits()::report, context.clock()).api());
        registry.register(new ReportSplitHandler(access.splits()::record, context.clock()).api());
        context.metrics().counter("milena_transaction_splits", "Reported transactions in which another resource did not complete as Milena did",
                access.splits()::count);
        return registry;
    }

    private Kind kind(String topic, ToIntFunction<String> partitionFor) {
        return new Kind(topic, partitionFor, () -> partitions.topics().internalTopic(topic));
    }

    private void records(ApiRegistry registry) {
        BrokerConfig config = context.config().get();
        registry.register(ProduceApi.of(new ProduceHandler(partitions.replicas(), context.metrics(), transactions.admission(),
                context.newSchemaValidation())));
        FetchHandler fetch = new FetchHandler(partitions.replicas(), context.metrics(), context.clock(),
                config.intValue("max.incremental.fetch.session.cache.slots"), config.intValue("fetch.max.bytes"), COPY_BYTES,
                config.text("replica.selector.class") != null && !config.text("replica.selector.class").isEmpty(),
                () -> context.config().get().intValue(RemoteStorageKeys.FETCH_MAX_WAIT_MS));
        registry.register(FetchApi.of(fetch));
        context.metrics().gauge("milena_fetch_copied_bytes", "Memory held by fetch responses that are not yet sent", fetch::copiedBytes);
        shares.register(registry, context, partitions.replicas(), fetch.copyBudget());
        registry.register(new ListOffsetsHandler(partitions.replicas(),
                () -> context.config().get().longValue(RemoteStorageKeys.LIST_OFFSETS_TIMEOUT_MS)).api());
        registry.register(BacklogHandler.api(partitions.replicas(), context.clock()));
        registry.register(new OffsetForLeaderEpochHandler(partitions.replicas()).api());
        registry.register(new DescribeProducersHandler(partitions.replicas()).api());
    }
}
