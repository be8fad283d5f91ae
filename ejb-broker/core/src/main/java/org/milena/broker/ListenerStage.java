package org.milena.broker;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.backup.BackupEnvironment;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CordonedLogDirs;
import org.milena.broker.config.Endpoint;
import org.milena.broker.config.InterBrokerConfig;
import org.milena.broker.group.listener.ListenerRegistry;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.group.ReportListenerHandler;
import org.milena.broker.health.BackupHealth;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metrics.BrokerMonitoring;
import org.milena.broker.metrics.prometheus.BrokerMetrics;
import org.milena.broker.network.Authentication;
import org.milena.broker.network.ConnectionPolicies;
import org.milena.broker.network.Server;
import org.milena.broker.network.peer.PeerLinks;
import org.milena.broker.network.tls.InterBrokerAcceptor;
import org.milena.broker.network.tls.TlsListeners;
import org.milena.broker.operation.BrokerReport;
import org.milena.broker.operation.Operations;
import org.milena.broker.operation.jms.ReplyTopicCleanup;
import org.milena.broker.operation.statistics.ActivitySources;
import org.milena.broker.operation.statistics.StatisticsSources;
import org.milena.broker.operation.statistics.TopicRates;
import org.milena.broker.operation.tiered.BrokerShare;
import org.milena.broker.operation.tiered.DisplacedRecordApis;
import org.milena.broker.problem.DamageProblems;
import org.milena.broker.problem.DeliveryProblems;
import org.milena.broker.problem.DiskProblems;
import org.milena.broker.problem.GroupProblems;
import org.milena.broker.problem.HealthProblems;
import org.milena.broker.problem.PartitionProblems;
import org.milena.broker.problem.ProblemMonitor;
import org.milena.broker.problem.ProcessProblems;
import org.milena.broker.problem.UploadProblems;
import org.milena.broker.quota.QuotaManager;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.resource.JavaProcess;
import org.milena.broker.service.ClientProperties;
import org.milena.broker.service.ServiceOperations;
import org.milena.broker.share.ExpirySweep;

/**
 * The last stage: the listeners are open, and the broker serves clients.
 *
 * @param self the advertised addresses, with the ports that were bound
 */
record ListenerStage(ApiRegistry apis, Operations operations, Server server, BrokerImage self, BrokerMonitoring monitoring, ShareDelivery shares,
                     ServiceOperations services, ProblemMonitor problems, TopicRestores topicRestores) {

    /** With two threads, a large page of records does not delay other operations. */
    private static final int OPERATION_THREADS = 2;

    static ListenerStage start(BrokerContext context, LogStage logs, PartitionStage partitions, GroupStage groups, TransactionStage transactions,
                               HousekeepingStage housekeeping, AccessStage access, ActivitySources activity,
                               Supplier<BrokerReport> reports) throws IOException {
        BrokerConfig config = context.config().get();
        BrokerMetrics metrics = context.metrics();
        Topology topology = partitions.topology();
        ShareDelivery shares = ShareDelivery.start(context, logs, partitions, transactions);
        ApiRegistry apis = new Apis(context, partitions, groups.coordinator(), transactions, shares).registry(access.control());
        JmsSetup.start(context, partitions, groups.coordinator(), housekeeping, apis);
        housekeeping.tasks().everySecond(new ExpirySweep(shares.partitions(), partitions.replicas())::tick);
        housekeeping.tasks().everySecond(shares.partitions()::readWaitingRecords);

        Executor responses = context.pool("operations", OPERATION_THREADS);
        TopicRates rates = new TopicRates(partitions.replicas()::traffic, context.clock());
        housekeeping.tasks().everySecond(rates::tick);
        QuotaManager quotas = startQuotas(context, partitions, housekeeping, apis);
        ListenerRegistry groupListeners = startGroupListeners(context, groups, housekeeping, apis);
        RemoteLogManager remoteLogs = housekeeping.remoteLogs();
        DisplacedRecordApis.register(apis, remoteLogs);
        metrics.observe(remoteLogs, context.clock());
        StatisticsSources numbers = new StatisticsSources(partitions.replicas(), groups.coordinator(), rates, topology::members, logs::cacheUse,
                quotas::throttled, shares.partitions()::statistics, partitions.topics().features(), groupListeners, activity);
        metrics.observeShares(shares.partitions()::statistics, shares.sessions()::count);
        Operations operations = context.resources()
                .add(new Operations(apis, context.metadata()::image, access.control()::nameLimits, context.config(),
                logs.network()::controlExecutor, responses, logs.network().timer(), context.clock(), numbers, topology.peers(),
                access.control().authorizer(), partitions.topics()::cordonedBrokers,
                () -> BrokerShare.of(remoteLogs, partitions.replicas(), context.clock().millis())));
        operations.registerFinishRecords(apis, shares.browsers());
        topology.registerInterBrokerApis(apis, operations, transactions);
        Optional<BackupEnvironment> backup = BackupSetup.start(context, logs, partitions, remoteLogs, access.store(), apis);
        TopicRestores topicRestores = BackupSetup.startTopicRestores(context, backup, partitions, groups, operations.router(), apis);
        ReplyTopicCleanup replyTopics = new ReplyTopicCleanup(context.metadata()::image, operations.topics(), operations.records());
        access.control().onUserDeleted(user -> replyTopics.afterDeletionOf(user).join());

        List<DirectoryExecutor> directories = logs.manager().directories().stream().map(LogDirectory::executor).toList();
        Optional<InterBrokerAcceptor> interBroker = logs.network().peerLinks().map(PeerLinks::acceptor);
        TlsListeners encryption = context.resources().add(new TlsListeners(context.config(), interBroker, context.clock()));
        if (encryption.hasTlsListener()) {
            housekeeping.tasks().everySecond(encryption.reloadOn(context.pool("tls", 1)));
        }

        Authentication authentication = new SaslMechanisms(context, access.control()).authentication();
        metrics.observe(authentication, encryption);

        ConnectionPolicies policies = new ConnectionPolicies(encryption, authentication, quotas);
        Server server = logs.network().newServer(config, directories, apis, policies, metrics, logs.descriptors());
        server.start();
        context.observe((before, after) -> server.limitConnections(context.config().get().intValue("max.connections"),
                context.config().get().intValue("max.connections.per.ip")));
        BrokerImage self = context.advertised(server.addresses().stream().map(InetSocketAddress::getPort).toList());
        topology.activate(self, partitions.producerIds());

        metrics.gauge("milena_network_direct_memory_bytes", "Direct memory of the listener's buffers", server::directMemory);
        metrics.observe(server, config.listeners().stream().map(Endpoint::name).toList());
        metrics.observe(encryption);
        BrokerMonitoring monitoring = new BrokerMonitoring(new BrokerMonitoring.Parts(context.metadata(), logs.manager(), partitions.replicas(),
                logs.diskSpace(), logs.descriptors(), metrics.latestRequests(), server, encryption::certificates, groupListeners::changes,
                () -> CordonedLogDirs.of(context.config().get()), remoteLogs.totalCounters(),
                new BackupHealth(config, context.metadata()::image, context.clock())::report), context.clock());
        housekeeping.tasks().everySecond(monitoring::tick);
        metrics.observe(monitoring);
        metrics.observeBackup(monitoring::backup, context.clock());
        housekeeping.tasks().everySecond(operations::tick);
        metrics.observeRetention(operations.retention()::local, operations.retention()::refusedBatches, context.clock());
        ServiceOperations services = context.resources().add(new ServiceOperations(access.control(), partitions.topics(),
                new ClientProperties(context.config(), context.metadata()::image, self, encryption::clientTrust), context.clock()));
        ProblemMonitor problems = new ProblemMonitor(context.clock(),
                new HealthProblems(reports, topology::uncleanElections),
                new DiskProblems(() -> monitoring.totals().disks(), logs.diskSpace()::states,
                        () -> context.config().get().longValue("milena.log.dir.min.free")),
                new DamageProblems(logs.manager().directories(), context.clock()),
                new ProcessProblems(logs.descriptors(), JavaProcess::gcMillis),
                new PartitionProblems(partitions.replicas(), () -> context.config().get().intValue("transaction.max.timeout.ms"), context.clock()),
                new UploadProblems(remoteLogs, logs.manager()),
                new DeliveryProblems(shares.partitions()::statistics, partition -> isLedElsewhere(context, partition)),
                new GroupProblems(groups.coordinator(), groupListeners));
        housekeeping.tasks().everySecond(problems::tick);
        return new ListenerStage(apis, operations, server, self, monitoring, shares, services, problems, topicRestores);
    }

    private static ListenerRegistry startGroupListeners(BrokerContext context, GroupStage groups, HousekeepingStage housekeeping, ApiRegistry apis) {
        ListenerRegistry listeners = new ListenerRegistry(groups.coordinator()::coordinates, context.clock());
        apis.register(new ReportListenerHandler(listeners).api());
        context.metrics().observe(listeners);
        housekeeping.tasks().everySecond(listeners::removeExpired);
        return listeners;
    }

    private static QuotaManager startQuotas(BrokerContext context, PartitionStage partitions, HousekeepingStage housekeeping, ApiRegistry apis) {
        BrokerConfig config = context.config().get();
        List<String> ofBrokers = partitions.topology() instanceof Clustered // Earlier releases connect to the first listener.
                ? List.of(InterBrokerConfig.of(config).listener(), config.listeners().get(0).name()) : List.of();
        QuotaManager quotas = new QuotaManager(context.config(), request -> apis.of(request).throttling(), ofBrokers::contains, context.clock());
        context.observe(quotas);
        context.metrics().observe(quotas);
        housekeeping.tasks().everySecond(quotas::removeExpired);
        return quotas;
    }

    private static boolean isLedElsewhere(BrokerContext context, TopicPartition partition) {
        TopicImage topic = context.metadata().image().topic(partition.topic());
        return topic != null && partition.partition() < topic.partitions().size()
                && topic.partitions().get(partition.partition()).leader() != context.nodeId();
    }
}
