package org.milena.broker;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.milena.broker.access.AccessControl;
import org.milena.broker.access.AccessStore;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.cluster.Membership;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CoordinatorConfig;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.config.Endpoint;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.coordinator.CoordinatorElections;
import org.milena.broker.group.GroupConfig;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.group.consumer.ConsumerGroups;
import org.milena.broker.group.consumer.RegexResolver;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.admin.UnregisterBrokerHandler;
import org.milena.broker.handler.audit.FormerState;
import org.milena.broker.handler.transaction.OtherNames;
import org.milena.broker.handler.transaction.ResourceManagerNames;
import org.milena.broker.handler.transaction.ServerNameCheck;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.housekeeping.Housekeeping;
import org.milena.broker.housekeeping.Pulse;
import org.milena.broker.housekeeping.WatchedPool;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.BootMark;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.LastStop;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManagerOptions;
import org.milena.broker.log.validate.NativeCodecs;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metrics.BranchesInDoubt;
import org.milena.broker.metrics.BrokerMonitoring;
import org.milena.broker.metrics.GroupSummaries;
import org.milena.broker.metrics.LeaderOffsets;
import org.milena.broker.metrics.MeasuredDisk;
import org.milena.broker.metrics.prometheus.BrokerMetrics;
import org.milena.broker.network.BrokerServer;
import org.milena.broker.network.EventLoops;
import org.milena.broker.network.InVmAccess;
import org.milena.broker.network.NetworkConfig;
import org.milena.broker.operation.BrokerReport;
import org.milena.broker.operation.LocalNumbers;
import org.milena.broker.operation.Operations;
import org.milena.broker.operation.TopicRates;
import org.milena.broker.replication.CoordinatorPartitions;
import org.milena.broker.replication.PartitionDurability;
import org.milena.broker.replication.PartitionFollower;
import org.milena.broker.replication.PartitionMarkers;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.replication.TransactionPartitions;
import org.milena.broker.resource.DescriptorBudget;
import org.milena.broker.resource.DiskSpaceGuard;
import org.milena.broker.resource.FileDescriptors;
import org.milena.broker.time.Timer;
import org.milena.broker.transaction.ClusterAdmission;
import org.milena.broker.transaction.HangingTransactions;
import org.milena.broker.transaction.OtherCoordinators;
import org.milena.broker.transaction.ProducerIds;
import org.milena.broker.transaction.TransactionAdmission;
import org.milena.broker.transaction.TransactionCoordinator;
import org.milena.broker.transaction.TransactionMarkers;
import org.milena.broker.transaction.TransactionTopic;

/**
 * The broker, put together in stages. Each stage is one singleton bean's start in the server, in this order:
 * {@link #openLogs}, {@link #lead}, {@link #coordinate}, {@link #coordinateTransactions}, {@link #keepHouse}, {@link #admit}, {@link #listen}. {@link #close} undoes whatever was
 * started, in reverse; it may be called after a stage that failed.
 */
public final class Broker implements AutoCloseable {

    /** Far below Prometheus' default scrape timeout of 10 s. */
    private static final long SCRAPE_PATIENCE_MS = 1_000;

    /** One that shows a large page of records doesn't hold up the others. */
    private static final int OPERATION_THREADS = 2;

    private final BrokerEnvironment environment;
    private final CurrentBrokerConfig config;
    private final Supplier<GroupConfig> groupConfig;
    private final MetadataCache metadata = new MetadataCache(MetadataImages.empty(""));
    private final Pulse pulse;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    private BrokerMetrics metrics;
    private DescriptorBudget descriptors;
    private LastStop lastStop;
    /** Null where this broker is alone. */
    private ClusterParts cluster;
    private EventLoops loops;
    private CacheParts cache;
    private FileLogManager logs;
    private DiskSpaceGuard diskSpace;
    private ReplicaManager replicas;
    private TopicAdministration topics;
    private UnregisterBrokerHandler unregistering;
    private ProducerIds producerIds;
    private GroupCoordinator groups;
    private WatchedPool coordinatorThreads;
    private PartitionMarkers markers;
    private volatile TransactionCoordinator transactions;
    private TransactionAdmission admission;
    private final ResourceManagerNames names = new ResourceManagerNames();
    private HangingTransactions hanging;
    private Housekeeping housekeeping;
    private AccessControl access;
    private Operations operations;
    private BrokerServer server;
    private List<BrokerImage> self = List.of();
    private BrokerMonitoring monitoring;

    public Broker(BrokerEnvironment environment) {
        this.environment = environment;
        this.config = new CurrentBrokerConfig(environment.config());
        this.pulse = new Pulse(environment.clock());
        this.groupConfig = CoordinatorConfig.ofGroups(config);
        metadata.addFollower(config);
    }

    /** Opens the log directories and recovers what an unclean stop left. Blocks until every log is open. */
    public void openLogs() {
        NativeCodecs.load();
        BrokerConfig now = config.get();
        metrics = new BrokerMetrics(() -> config.get().intValue("milena.metrics.partitions"));
        descriptors = new DescriptorBudget(FileDescriptors.PROCESS);
        metrics.observe(descriptors);
        loops = new EventLoops(environment.threads(), now.intValue("num.network.threads"));
        started.push(loops);
        loops.controlLoops().forEach(pulse::watch);
        int readers = now.logDirs().size() == 1 ? 0 : 1;
        int perDirectory = Math.max(1 + readers, now.intValue("num.io.threads") / now.logDirs().size());
        lastStop = BootMark.read(environment.disk(), now.logDirs());
        cache = new CacheParts(config, environment::threads);
        started.push(cache);
        metrics.observe(cache.cache());
        ExecutorService recovery = Executors.newFixedThreadPool(now.intValue("num.recovery.threads.per.data.dir") * now.logDirs().size(),
                environment.threads("recovery"));
        try {
            logs = FileLogManager.open(new LogManagerOptions(now.logDirs(), now.nodeId(),
                    new MeasuredDisk(environment.disk(), environment.clock(), metrics), environment.clock(),
                    directory -> loops.newDirectoryLoops(perDirectory, readers), recovery, descriptors.logFiles(),
                    now.intValue("producer.id.expiration.ms"), LogConfigs.of(now, Map.of(), false), cache.cache()));
        } finally {
            recovery.shutdown();
        }
        List<Thread> flushers = new ArrayList<>();
        started.push(() -> {
            for (Thread flusher : flushers) {
                flusher.join(TimeUnit.SECONDS.toMillis(15));
            }
        });
        started.push(logs);
        startFlushers(flushers);
        diskSpace = new DiskSpaceGuard(logs.directories(), () -> config.get().longValue("milena.log.dir.min.free"), LogDirectory::usableSpace);
        descriptors.observeLogFiles(() -> logs.directories().stream().mapToInt(LogDirectory::openFiles).sum());
        metrics.observe(diskSpace);
        metrics.observe(loops, environment.clock());
    }

    private void startFlushers(List<Thread> flushers) {
        for (Runnable flusher : logs.flushers()) {
            Thread thread = environment.threads("flusher-" + flushers.size()).newThread(flusher);
            flushers.add(thread);
            thread.start();
        }
    }

    /** Reads the metadata, brings it together with the logs, and begins to lead every partition. */
    public void lead() {
        ExecutorService serial = Executors.newSingleThreadExecutor(environment.threads("metadata"));
        started.push(() -> Closing.stop(serial, "metadata"));
        Map<LogDirectory, ExecutorService> disks = new HashMap<>();
        logs.directories().forEach(directory -> disks.put(directory,
                Executors.newSingleThreadExecutor(environment.threads("topics-" + disks.size()))));
        started.push(() -> Closing.stop(disks.values(), "topics"));
        // Before anything is changed: the database, or a directory, may be another cluster's.
        String clusterId = environment.store().get().clusterId(logs.clusterId().orElse(null));
        logs.joinCluster(clusterId);
        MemberStore members = environment.members().get();
        cluster = members == null ? null : new ClusterParts(config.get(), environment.clock(), environment::threads, loops, metadata, members);
        replicas = cluster == null ? new ReplicaManager(logs, diskSpace, metadata::image)
                : cluster.replicas(logs, diskSpace, config);
        topics = new TopicAdministration(new AdminContext(config, environment.store().get(), metadata, logs,
                new PartitionFollower(config, logs, replicas, disks::get), serial, disks::get,
                (topic, deletion) -> transactions == null ? deletion.get() : transactions.branches().deleteTopic(topic, deletion)),
                environment.clock());
        if (cluster == null) {
            topics.start(clusterId, advertised(List.of()));
        } else {
            started.push(cluster);
            cache.replicate(cluster.cacheLink(), metadata::image, logs);
            cluster.join(clusterId, topics, replicas, lastStop);
        }
        unregistering = new UnregisterBrokerHandler(this::members, members, id -> cluster.removed(id), serial);
        // Not behind the changes of topics, which wait for disks: no new producer begins without its id.
        ExecutorService ids = Executors.newSingleThreadExecutor(environment.threads("producer-ids"));
        started.push(() -> Closing.stop(ids, "producer-ids"));
        producerIds = new ProducerIds(environment.store().get(), ids, this::highestProducerId);
        metrics.observe(config.get().nodeId(), replicas, logs, metadata);
        metrics.observeCluster(config.get().nodeId(), replicas, this::members, health(), cluster == null ? () -> 0 : cluster::fetchedBytes);
        metrics.counter("kafka_controller_controllerstats_uncleanleaderelections", "Unclean leader elections that this broker held as the controller",
                cluster == null ? () -> 0 : cluster::uncleanElections);
        metrics.gauge("kafka_server_replicamanager_partitionswithlatetransactionscount",
                "Partitions held back by a transaction that should have ended: find it with kafka-transactions find-hanging",
                () -> replicas.partitionsWithLateTransactions(environment.clock().millis(), config.get().intValue("transaction.max.timeout.ms")));
    }

    private ClusterHealth health() {
        return cluster == null ? ClusterHealth.STANDALONE : cluster.health();
    }

    private List<Membership.Seen> members() {
        return cluster != null ? cluster.members() : List.of(new Membership.Seen(
                new Member(config.get().nodeId(), 0, 0, Member.State.ACTIVE, List.of(), config.get().text("broker.rack"), Membership.LEVEL), true));
    }

    /** No producer id that a log or a transaction knows is given out again (rules 7). */
    private long highestProducerId() {
        long known = Math.max(logs.maxProducerId(), transactions == null ? -1 : transactions.highestProducerId());
        return cluster == null ? known : Math.max(known, ProducerIds.latest(environment.clock()));
    }

    /** Starts the group coordinator and loads what its partitions hold. */
    public void coordinate() {
        coordinatorThreads = new WatchedPool(config.get().intValue("group.coordinator.threads"), environment.threads("coordinator"), environment.clock());
        pulse.watch("a coordinator thread", coordinatorThreads::longestTaskNanos);
        started.push(() -> Closing.stop(coordinatorThreads, "coordinator"));
        // Not with the coordinators: an expression over very many topics takes its time, a heartbeat has none.
        ExecutorService regexes = Executors.newSingleThreadExecutor(environment.threads("regex"));
        started.push(() -> Closing.stop(regexes, "regex"));
        groups = new GroupCoordinator(groupConfig, metadata::image, new CoordinatorPartitions(replicas, OffsetsTopic.NAME),
                this::promisedProducers, coordinatorThreads, loops.timer(), environment.clock(), ConsumerGroups.factory(new RegexResolver(regexes)));
        started.push(groups::shutdown);
        observe(new CoordinatorElections(config.get().nodeId(), OffsetsTopic.NAME, groups::onElection, groups::onResignation));
        observe(groups::onMetadataChanged);
        LeaderOffsets leaders = cluster == null ? LeaderOffsets.STANDALONE
                : LeaderOffsets.of(config.get().nodeId(), metadata::image, cluster.peers());
        metrics.observe(new GroupSummaries(groups, replicas, leaders, environment.clock(), SCRAPE_PATIENCE_MS));
    }

    /** Those whose transactions may be in doubt, for the group coordinator; its partitions are loaded before there is anybody to say. */
    private CompletableFuture<Set<Long>> promisedProducers() {
        TransactionCoordinator coordinator = transactions;
        return coordinator == null ? CompletableFuture.failedFuture(new CoordinatorLoadInProgressException("The transaction coordinator is not up yet"))
                : coordinator.branches().promisedProducers();
    }

    /** Starts the transaction coordinator, which carries out what was decided before; after the group coordinator, which takes markers. */
    public void coordinateTransactions() {
        markers = new PartitionMarkers(replicas, OffsetsTopic.NAME, groups::endTransaction);
        PartitionDurability durability = new PartitionDurability(replicas, OffsetsTopic.NAME, groups::sealTransaction);
        TransactionPartitions everywhere = cluster == null ? null : cluster.transactionPartitions(replicas, markers, durability);
        OtherCoordinators others = cluster == null ? null : cluster.otherCoordinators();
        transactions = new TransactionCoordinator(CoordinatorConfig.ofTransactions(config), metadata::image,
                new CoordinatorPartitions(replicas, TransactionTopic.NAME, AppendOrigin.TRANSACTION_STATE), cluster == null ? markers : everywhere,
                cluster == null ? durability : everywhere, producerIds::next, coordinatorThreads, loops.timer(), environment.clock(), others);
        admission = cluster == null ? transactions : new ClusterAdmission(transactions, others);
        hanging = new HangingTransactions(transactions, markers);
        started.push(transactions::shutdown);
        observe(new CoordinatorElections(config.get().nodeId(), TransactionTopic.NAME, transactions::onElection, transactions::onResignation));
        BranchesInDoubt inDoubt = new BranchesInDoubt(transactions.branches(), environment.clock());
        metrics.gauge("milena_transaction_branches_in_doubt", "XA branches that are prepared and wait for their transaction manager", inDoubt::count);
        metrics.gauge("milena_transaction_oldest_branch_in_doubt_seconds", "For how long the oldest of them has been prepared", inDoubt::oldestSeconds);
    }

    private void observe(MetadataCache.Listener listener) {
        metadata.addListener(listener);
        listener.changed(MetadataImages.empty(""), metadata.image());
    }

    /** Starts what runs in the background: retention, compaction, flushes, checkpoints, watch over disks and descriptors. */
    public void keepHouse() {
        housekeeping = new Housekeeping(environment::threads, config, logs, replicas, topics, diskSpace, descriptors, pulse);
        started.push(housekeeping);
        housekeeping.start();
        housekeeping.everySecond("hanging transactions", hanging::check);
        housekeeping.everySecond("segment cache", cache.cache()::tick);
        if (cluster != null) {
            housekeeping.everySecond("followers", () -> replicas.partitions().forEach(ClusterParts::review));
            housekeeping.everySecond("stalled replicas", replicas::reviewReplication);
            housekeeping.everySecond("catching up", cluster.health()::catchingUp);
        }
    }

    /**
     * Reads who may use the console and the REST interface. The first start ever makes an administrator.
     *
     * @param consolePath where the console is on the server's web port
     */
    public void admit(AccessStore store, String consolePath) {
        FormerState former = new FormerState(metadata::image,
                group -> groups.fetchOffsets(new RequestInfo(ApiKeys.OFFSET_FETCH.latestVersion(), "", ""), group, false), this::firstOffset);
        access = new AccessControl(store, config.get(), environment.clock(), environment.threads("access"), former, consolePath);
        started.push(access);
        access.start();
        if (cluster != null) {
            access.followOthers();
        }
    }

    /** Null where it can't be told. */
    private Long firstOffset(TopicPartition partition) {
        try {
            return replicas.partition(partition.topic(), partition.partition()).log().logStartOffset();
        } catch (ApiException e) {
            return null;
        }
    }

    /**
     * Opens the listeners: from here on clients are served.
     *
     * @throws IOException names the address that can't be bound
     */
    public void listen() throws IOException {
        BrokerConfig now = config.get();
        List<DirectoryExecutor> directories = logs.directories().stream().map(LogDirectory::executor).toList();
        ApiRegistry registry = new Apis(this).registry();
        startOperations(registry);
        if (cluster != null) {
            cluster.register(registry, operations, this);
        }
        server = new BrokerServer(networkConfig(now), loops, directories, registry, metrics, descriptors);
        started.push(server);
        server.start();
        observe((before, after) -> server.limitConnections(config.get().intValue("max.connections"), config.get().intValue("max.connections.per.ip")));
        self = advertised(server.addresses().stream().map(a -> a.getPort()).toList());
        if (cluster == null) {
            topics.advertise(self).join();
        } else {
            cluster.activate(self.get(0));
            cache.share();
            producerIds.next((id, error) -> { }); // Fetches a block, so that new producers can begin while the database is away.
            if (environment.server() != null) {
                observe(new ServerNameCheck(now.nodeId(), environment.server(), otherNames()));
            }
        }
        metrics.gauge("milena_network_direct_memory_bytes", "Direct memory of the listener's buffers", server::directMemory);
        metrics.observe(server, now.listeners().stream().map(Endpoint::name).toList());
        monitoring = new BrokerMonitoring(new BrokerMonitoring.Parts(metadata, logs, replicas, diskSpace, descriptors, metrics.latestRequests(),
                server), environment.clock());
        housekeeping.everySecond("monitoring", monitoring::tick);
    }

    private void startOperations(ApiRegistry registry) {
        ExecutorService answers = Executors.newFixedThreadPool(OPERATION_THREADS, environment.threads("operations"));
        started.push(() -> Closing.stop(answers, "operations"));
        TopicRates rates = new TopicRates(replicas::traffic, environment.clock());
        housekeeping.everySecond("topic rates", rates::tick);
        operations = new Operations(registry, metadata::image, access::limits, config, loops::controlExecutor, answers, loops.timer(),
                environment.clock(), new LocalNumbers(replicas, groups, rates, this::members, cache::use), cluster == null ? null : cluster.peers());
        started.push(operations);
    }

    private static NetworkConfig networkConfig(BrokerConfig config) {
        List<NetworkConfig.Endpoint> endpoints = config.listeners().stream()
                .map(e -> new NetworkConfig.Endpoint(e.name(), e.host(), e.port())).toList();
        long idle = config.longValue("connections.max.idle.ms");
        long queued = config.longValue("queued.max.request.bytes");
        return new NetworkConfig(endpoints, config.intValue("socket.request.max.bytes"), queued < 0 ? Long.MAX_VALUE : queued,
                config.intValue("max.connections"), config.intValue("max.connections.per.ip"), idle < 0 ? Long.MAX_VALUE : idle,
                config.intValue("socket.send.buffer.bytes"), config.intValue("socket.receive.buffer.bytes"),
                config.intValue("socket.listen.backlog.size"), 32);
    }

    /** @param ports those really bound, for listeners that asked for any; empty before there are some */
    private List<BrokerImage> advertised(List<Integer> ports) {
        BrokerConfig now = config.get();
        List<String> listeners = now.listeners().stream().map(Endpoint::name).toList();
        List<Address> addresses = now.advertisedListeners().stream().map(told -> new Address(told.name(), told.host(),
                told.port() == 0 && !ports.isEmpty() ? ports.get(listeners.indexOf(told.name())) : told.port())).toList();
        return List.of(new BrokerImage(now.nodeId(), addresses, now.text("broker.rack"), 0));
    }

    /** Stops the listener first, the logs last; every thread of ours is gone afterwards. Idempotent. */
    @Override
    public void close() {
        if (cluster != null) {
            cache.leave();
            cluster.leave();
        }
        Closing.all(started);
    }

    public BrokerEnvironment environment() {
        return environment;
    }

    public CurrentBrokerConfig config() {
        return config;
    }

    public Supplier<GroupConfig> groupConfig() {
        return groupConfig;
    }

    public MetadataCache metadata() {
        return metadata;
    }

    public BrokerReport report() {
        return new BrokerReport(metadata, logs, diskSpace, server == null ? () -> 0 : server::connectionCount, pulse, self, health());
    }

    public BrokerMetrics metrics() {
        return metrics;
    }

    public FileLogManager logs() {
        return logs;
    }

    public SegmentCache segmentCache() {
        return cache.cache();
    }

    /** The replicated caches that this broker uses, each by its brokers, with the number of those that hold it now. */
    public Map<List<Integer>, Integer> cacheMembers() {
        return cache.members();
    }

    public DiskSpaceGuard diskSpace() {
        return diskSpace;
    }

    public ReplicaManager replicas() {
        return replicas;
    }

    public TopicAdministration topics() {
        return topics;
    }

    public ProducerIds producerIds() {
        return producerIds;
    }

    public GroupCoordinator groups() {
        return groups;
    }

    public TransactionCoordinator transactions() {
        return transactions;
    }

    /** Of the partitions that this broker leads. */
    TransactionMarkers markers() {
        return markers;
    }

    UnregisterBrokerHandler unregistering() {
        return unregistering;
    }

    TransactionAdmission admission() {
        return admission;
    }

    /** Who goes by the names of resource managers at this broker. */
    ResourceManagerNames names() {
        return names;
    }

    /** Null where this broker is alone. */
    OtherNames otherNames() {
        return cluster == null ? null : new OtherNames(config.get().nodeId(), metadata::image, cluster.peers());
    }

    /** From {@link #admit} on. */
    public AccessControl access() {
        return access;
    }

    /** For those inside the server; from {@link #listen} on. */
    public Operations operations() {
        return operations;
    }

    /** What the console shows of this broker; from {@link #listen} on. */
    public BrokerMonitoring monitoring() {
        return monitoring;
    }

    public BrokerServer server() {
        return server;
    }

    /** Ends with the broker: what it has not run by then it does not run. */
    public Timer timer() {
        return loops.timer();
    }

    /** For clients in this VM, while the listener is open. */
    public InVmAccess inVmAccess() {
        return new InVmAccess(server, config.get().nodeId());
    }
}
