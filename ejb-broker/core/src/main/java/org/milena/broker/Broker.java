package org.milena.broker;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.access.AccessControl;
import org.milena.broker.access.AccessStore;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.TopicRestores;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.api.registry.SchemaValidatorSlot;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.restore.RestoreImport;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.config.DependentKeys;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.health.TieredStorageAlerts;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metrics.BrokerMonitoring;
import org.milena.broker.metrics.prometheus.BrokerMetrics;
import org.milena.broker.network.InVmAccess;
import org.milena.broker.network.Server;
import org.milena.broker.operation.BrokerReport;
import org.milena.broker.operation.Operations;
import org.milena.broker.operation.statistics.ActivitySources;
import org.milena.broker.platform.Resources;
import org.milena.broker.registry.TopicSchemaStorage;
import org.milena.broker.remote.RemoteLogManager;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.resource.DiskSpaceGuard;
import org.milena.broker.service.ServiceOperations;
import org.milena.broker.share.SharePartitions;
import org.milena.broker.time.ClusterClock;
import org.milena.broker.time.Timer;
import org.milena.broker.transaction.ProducerIds;
import org.milena.broker.transaction.TransactionCoordinator;
import org.milena.common.config.ConfigProblem;

/**
 * The composition root, used by the application server, the embedded test broker and the simulation alike. It starts a broker in seven stages, in
 * this order: {@link #openLogs}, {@link #lead}, {@link #coordinate}, {@link #coordinateTransactions}, {@link #keepHouse}, {@link #admit} and
 * {@link #listen}. In an application server each is the start of one singleton bean. A stage is an immutable record, built from the stages before it
 * and the {@link BrokerEnvironment}.
 *
 * <p>The stages are started one at a time and may block. Any thread may call the accessors, which throw {@link IllegalStateException} until their
 * stage has started. {@link #close} stops whatever was started, in reverse order, even after a stage has failed.
 */
public final class Broker implements AutoCloseable {

    private final BrokerContext context;
    private final TransactionHooks transactionHooks = new TransactionHooks();
    private final Deferred<LogStage> logs = new Deferred<>("logs");
    private final Deferred<PartitionStage> partitions = new Deferred<>("partitions");
    private final Deferred<GroupStage> groups = new Deferred<>("group coordinator");
    private final Deferred<TransactionStage> transactions = new Deferred<>("transaction coordinator");
    private final Deferred<HousekeepingStage> housekeeping = new Deferred<>("housekeeping");
    private final Deferred<AccessStage> access = new Deferred<>("access control");
    private final Deferred<ListenerStage> listeners = new Deferred<>("listeners");

    public Broker(BrokerEnvironment environment) {
        this.context = BrokerContext.of(environment);
    }

    /** Opens the log directories, and recovers the logs after an unclean shutdown. */
    public void openLogs() {
        logs.set(LogStage.start(context));
    }

    /**
     * If the log directories were restored from a recovery point, puts its metadata into the empty database. Called between {@link #openLogs} and
     * {@link #lead}. It blocks on the database and the bucket.
     *
     * @return the node that has to import the point, if that is another one and it has not finished; the caller then repeats the call
     * @throws BackupException names the reason why this broker must not start
     */
    public OptionalInt importRestore(Supplier<AccessStore> users) {
        BrokerEnvironment environment = environment();
        try (Resources temporary = new Resources()) {
            return new RestoreImport(config().get(), environment.platform().disk(), context.clock(), environment.store(), users,
                    () -> environment.members().get().isPresent(), () -> environment.platform().openObjectStore(config().get(), temporary)).run();
        }
    }

    /** Loads the metadata and reconciles it with the logs. A standalone broker becomes the leader of every partition; any other joins its cluster. */
    public void lead() {
        RestoreImport.ensureImported(environment().platform().disk(), config().get());
        partitions.set(PartitionStage.start(context, logs.get(), transactionHooks));
    }

    /** Starts the group coordinator, which loads its partitions. */
    public void coordinate() {
        groups.set(GroupStage.start(context, logs.get(), partitions.get(), transactionHooks));
    }

    /** Starts the transaction coordinator, which completes the transactions that were decided before the restart. */
    public void coordinateTransactions() {
        transactions.set(TransactionStage.start(context, logs.get(), partitions.get(), groups.get(), transactionHooks));
    }

    /** Starts the background tasks: retention, compaction, flushes, checkpoints and periodic checks. */
    public void keepHouse() {
        housekeeping.set(HousekeepingStage.start(context, logs.get(), partitions.get(), groups.get(), transactions.get()));
    }

    /**
     * Loads the users. The first start ever creates an administrator.
     *
     * @param consolePath the console's path on the application server's web port
     */
    public void admit(AccessStore store, String consolePath) {
        access.set(AccessStage.start(context, partitions.get(), groups.get(), store, consolePath));
    }

    /**
     * Opens the listeners and serves clients.
     *
     * @throws IOException names the address that cannot be bound
     */
    public void listen() throws IOException {
        // Only now are the dynamic configs known, one of which may be the missing one. The other warnings are logged when the configs are read.
        config().get().problems().stream().filter(DependentKeys::isAboutBrokerKey).forEach(ConfigProblem::log);
        Supplier<ListenerStage> started = () -> listeners.ifStarted()
                .orElseThrow(() -> Errors.BROKER_NOT_AVAILABLE.exception("The broker is starting"));
        ActivitySources activity = new ActivitySources(() -> started.get().monitoring(), new SecurityReport(this), transactions(),
                () -> started.get().problems().problems(), transactions.get().pendingCommits()::all);
        listeners.set(ListenerStage.start(context, logs.get(), partitions.get(), groups.get(), transactions.get(), housekeeping.get(), access.get(),
                activity, this::report));
    }

    /**
     * Begins the controlled shutdown of a member of a cluster; only the first call has an effect. The broker keeps serving requests.
     *
     * @param timer runs the steps, which may block on the metadata store
     */
    public void leave(Timer timer) {
        partitions.ifStarted().ifPresent(stage -> stage.topology().leave(timer));
    }

    /** Runs the controlled shutdown, then stops the listeners first and the logs last. No thread of the broker is left afterwards. Idempotent. */
    @Override
    public void close() {
        try {
            CallingThreadTimer timer = new CallingThreadTimer();
            leave(timer);
            timer.runAll();
        } finally {
            context.resources().close();
        }
    }

    public BrokerEnvironment environment() {
        return context.environment();
    }

    public CurrentBrokerConfig config() {
        return context.config();
    }

    public MetadataCache metadata() {
        return context.metadata();
    }

    public ClusterClock clock() {
        return context.clock();
    }

    public BrokerMetrics metrics() {
        return context.metrics();
    }

    /** Available as soon as the logs are open; it reports on the stages that have started when it is created. */
    public BrokerReport report() {
        Optional<ListenerStage> listening = listeners.ifStarted();
        return new BrokerReport(metadata(), logs(), diskSpace(), () -> listening.map(stage -> stage.server().connectionCount()).orElse(0),
                context.pulse(), listening.map(ListenerStage::self).stream().toList(),
                partitions.ifStarted().map(stage -> stage.topology().health()).orElse(ClusterHealth.STANDALONE),
                () -> housekeeping.ifStarted().map(stage -> TieredStorageAlerts.of(stage.remoteLogs(), context.clock().millis()))
                        .orElse(TieredStorageAlerts.NONE),
                () -> listening.map(stage -> stage.monitoring().backup()).orElse(BackupReport.OFF),
                () -> transactions.ifStarted().map(stage -> stage.pendingCommits().check()).orElse(Check.up(Map.of())));
    }

    public FileLogManager logs() {
        return logs.get().manager();
    }

    public DiskSpaceGuard diskSpace() {
        return logs.get().diskSpace();
    }

    public SegmentCache segmentCache() {
        return logs.get().caching().cache();
    }

    /** Stops with the broker, and discards the actions that have not run by then. */
    public Timer timer() {
        return logs.get().network().timer();
    }

    public ReplicaManager replicas() {
        return partitions.get().replicas();
    }

    public TopicAdministration topics() {
        return partitions.get().topics();
    }

    public ProducerIds producerIds() {
        return partitions.get().producerIds();
    }

    /** The replicated caches in use, identified by their brokers, each with the number of brokers that hold it now. */
    public Map<List<Integer>, Integer> cacheMembers() {
        return partitions.get().topology().cacheMembers();
    }

    /** The unclean leader elections that this broker has held as the controller. */
    public long uncleanElections() {
        return partitions.get().topology().uncleanElections();
    }

    public GroupCoordinator groups() {
        return groups.get().coordinator();
    }

    public TransactionCoordinator transactions() {
        return transactions.get().coordinator();
    }

    public RemoteLogManager remoteLogs() {
        return housekeeping.get().remoteLogs();
    }

    public AccessControl access() {
        return access.get().control();
    }

    /** Every API that this broker serves. */
    public ApiRegistry apis() {
        return listeners.get().apis();
    }

    /** For callers inside the application server, such as the console and the REST API. */
    public Operations operations() {
        return listeners.get().operations();
    }

    public TopicRestores topicRestores() {
        return listeners.get().topicRestores();
    }

    /** For Kafka Connect and streaming SQL. */
    public ServiceOperations services() {
        return listeners.get().services();
    }

    /** For the built-in schema registry. */
    public SchemaStorage schemaStorage() {
        return new TopicSchemaStorage(topics(), replicas(), partitions.get().topology().peers(), operations(), access(), config(), context.clock());
    }

    /** Where the schema registry installs its validator. */
    public SchemaValidatorSlot schemaValidatorSlot() {
        return context.schemaValidator();
    }

    /** The share-partitions that this broker leads and has loaded. */
    public SharePartitions sharePartitions() {
        return listeners.get().shares().partitions();
    }

    /** The number of share sessions at this broker. */
    public int shareSessions() {
        return listeners.get().shares().sessions().count();
    }

    /** What the console shows of this broker. */
    public BrokerMonitoring monitoring() {
        return listeners.get().monitoring();
    }

    public Server server() {
        return listeners.get().server();
    }

    /** For clients in this JVM, while the listeners are open. */
    public InVmAccess inVmAccess() {
        InVmAccess local = server().inVmAccess(context.nodeId());
        return logs.get().network().peerLinks().map(local::with).orElse(local);
    }
}
