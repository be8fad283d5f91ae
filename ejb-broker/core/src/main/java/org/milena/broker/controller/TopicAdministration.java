package org.milena.broker.controller;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.Member;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ConfigChange.OpType;
import org.milena.broker.controller.acl.AclAdministration;
import org.milena.broker.controller.channel.ControllerForwarder;
import org.milena.broker.controller.channel.ControllerRequests;
import org.milena.broker.controller.config.ConfigAlteration;
import org.milena.broker.controller.config.ConfigAlteration.Alteration;
import org.milena.broker.controller.config.QuotaAlteration;
import org.milena.broker.controller.config.SettingsBesideLogs;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.context.BrokerLogDirs;
import org.milena.broker.controller.context.DeletionMarker;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.controller.logdir.LogDirs;
import org.milena.broker.controller.logdir.ReplicaLogDirs;
import org.milena.broker.controller.partition.InitialElections;
import org.milena.broker.controller.partition.PendingPartitions;
import org.milena.broker.controller.partition.Reassignments;
import org.milena.broker.controller.placement.InternalTopics;
import org.milena.broker.controller.placement.Placement;
import org.milena.broker.controller.recovery.FormerRoles;
import org.milena.broker.controller.recovery.LogDirChangeCheck;
import org.milena.broker.controller.recovery.RestoredLogs;
import org.milena.broker.controller.recovery.RestoredMetadataRepair;
import org.milena.broker.controller.recovery.StartupReconciliation;
import org.milena.broker.controller.role.BrokerStart;
import org.milena.broker.controller.role.Controllership;
import org.milena.broker.controller.topic.PartitionCreation;
import org.milena.broker.controller.topic.RecordDeletion;
import org.milena.broker.controller.topic.TopicChanges;
import org.milena.broker.controller.topic.TopicCreation;
import org.milena.broker.controller.topic.TopicDeletion;
import org.milena.broker.log.LastShutdown;
import org.milena.broker.log.LogManager.FoundTopic;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.MetadataStore.Snapshot;
import org.milena.broker.metadata.ReconciliationRequest;
import org.milena.broker.metadata.TopicRestore;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * The one service that changes topics and configs, behind both the protocol's handlers and the console. Requests and responses are Kafka's own
 * messages, with an error for each entry. What differs between a standalone broker and a member of a cluster is left to a {@link ControllerMode}.
 *
 * <p>Changes start in order on the context's serial executor, which may block on the database. Disk work runs on the thread of each log directory,
 * so a stalled directory delays only its own topics. Only {@link #start} and {@link #join} block. A returned future fails with
 * {@link TimeoutException} if the request's timeout expired while it was queued.
 */
public final class TopicAdministration {

    private static final System.Logger LOG = System.getLogger(TopicAdministration.class.getName());

    /** The pause before this broker tries again to open or delete a log as the metadata requires. */
    private static final long RETRY_MS = 2_000;

    private final AdminContext context;
    private final BrokerClock clock;
    private final InitialElections elections;
    private final RegisteredBrokers registered;
    private final PendingPartitions partitions;
    private final TopicCreation creation;
    private final PartitionCreation partitionCreation;
    private final DeletionMarker deletionMarker;
    private final TopicDeletion deletion;
    private final SettingsBesideLogs settings;
    private final AclAdministration acls;
    private final ConfigAlteration configs;
    private final RecordDeletion records;
    private final LogDirs logDirs;
    private final BrokerLogDirs brokerLogDirs;
    /** Standalone until {@link #join}. */
    private volatile ControllerMode mode;
    private final Set<String> beingCreated = ConcurrentHashMap.newKeySet();
    /** The internal topics that are being created. */
    private final Map<String, CompletableFuture<TopicImage>> internalTopics = new ConcurrentHashMap<>();
    private volatile long incarnation;
    private volatile ControllerRequests controller = ControllerRequests.STANDALONE;

    public TopicAdministration(AdminContext context, BrokerClock clock) {
        this.context = context;
        this.clock = clock;
        TopicChanges changes = new TopicChanges(context.serial());
        registered = new RegisteredBrokers(context.config().get().nodeId());
        elections = new InitialElections(context.store(), context.config().get().nodeId(), registered);
        partitions = new PendingPartitions(context, elections, registered);
        context.broker().reportTo(partitions);
        context.cache().addFollower(context.broker());
        creation = new TopicCreation(context, changes, partitions);
        partitionCreation = new PartitionCreation(context, changes, partitions);
        deletionMarker = new DeletionMarker(context, registered);
        deletion = new TopicDeletion(context, changes, partitions, deletionMarker);
        settings = new SettingsBesideLogs(context);
        acls = new AclAdministration(context, clock);
        configs = new ConfigAlteration(context, settings, registered, acls);
        mode = new StandaloneMode(context, changes, partitions);
        records = new RecordDeletion(context);
        logDirs = new LogDirs(context);
        brokerLogDirs = new BrokerLogDirs(context, registered);
    }

    /**
     * Loads the metadata, reconciles it with the log directories, opens every partition and publishes the first image.
     * Blocks; called once, before any other method.
     *
     * @return this start's incarnation
     */
    public long start(String clusterId, List<BrokerImage> brokers) {
        LogDirChangeCheck lastStart = new LogDirChangeCheck(context);
        Snapshot snapshot = settings.load();
        lastStart.check(snapshot);
        StartupReconciliation reconciliation = reconciliation(snapshot);
        MetadataImage found = reconciliation.run(snapshot, clusterId, brokers);
        context.cache().publish(found);
        context.cache().publish(MetadataImages.with(found, elections.elect(reconciliation.stored(), context.broker().openAtStartup(found),
                settings.databaseIsOlder() ? StartupReconciliation.EPOCHS_WITHOUT_RECORDS : 1)));
        StartupReconciliation.warn(context.image(), context.logs());
        incarnation = settings.begun(false);
        lastStart.save();
        context.cache().publish(withBrokers(brokers));
        return incarnation;
    }

    private StartupReconciliation reconciliation(Snapshot snapshot) {
        return new StartupReconciliation(context, withDynamicValues(snapshot), settings.databaseIsOlder());
    }

    private BrokerConfig withDynamicValues(Snapshot snapshot) {
        var dynamic = MetadataKinds.BROKER_CONFIGS.decode(snapshot.configs());
        var config = context.config().get();
        return config.with(dynamic.getOrDefault("", Map.of()), dynamic.getOrDefault(String.valueOf(config.nodeId()), Map.of()));
    }

    /**
     * Replaces {@link #start} if the metadata store is shared. This broker leads no partition until the controller elects it.
     *
     * @param joined           the registered brokers; if there is none, this broker was standalone and brings its topics into the cluster
     * @param requestHeartbeat causes a heartbeat now, ahead of its schedule
     */
    public Controllership join(String clusterId, List<Member> joined, LastShutdown lastStop, ReplicaManager replicas, InterBrokerSender peers,
                               Timer timer,
                               Runnable requestHeartbeat) {
        registered.join();
        LogDirChangeCheck directories = new LogDirChangeCheck(context);
        Snapshot snapshot = settings.load();
        settings.announceRestoredSecurity();
        directories.check(snapshot);
        if (joined.isEmpty() && !settings.isOfMember()) {
            reconciliation(snapshot).run(snapshot, clusterId, List.of());
            snapshot = context.store().load();
        } else {
            checkForgotten(snapshot, joined);
            if (settings.databaseIsOlder()) {
                RestoredMetadataRepair.resetPartitions(context, snapshot, settings.changesForgotten());
                snapshot = context.store().load();
            }
        }
        int self = context.config().get().nodeId();
        FormerRoles former = new FormerRoles(self, context.logs());
        context.logs().deleteLeftovers(snapshot.deleted());
        context.cache().publish(MetadataImages.withoutTopics(snapshot, 0, clusterId, -1, List.of())); // ACLs apply before the first heartbeat
        RestoredLogs restored = new RestoredLogs(context, lastStop.incarnations(), joined);
        restored.check();
        restored.warnOfMissing(snapshot.topics());
        if (!lastStop.isIntact()) {
            restored.lostUnflushed(snapshot.topics(), withDynamicValues(snapshot));
        }
        incarnation = settings.begun(true);
        restored.begin(incarnation);
        directories.save();
        Controllership controllership = new Controllership(context, partitions, deletionMarker,
                new BrokerStart(self, incarnation, lastStop, replicas::held, former, restored), peers, timer, clock,
                refused -> Optional.ofNullable(replicas.led(refused.partition().topic(), refused.partition().partition()))
                        .ifPresent(partition -> partition.refused(refused.version())), requestHeartbeat);
        mode = new ClusteredMode(controllership, settings);
        context.broker().reportTo(controllership.partitionReports());
        context.broker().enableClusterMode(!settings.databaseIsOlder(), retry -> timer.schedule(RETRY_MS, () -> context.submit(() -> {
            retry.run();
            return null;
        })));
        context.cache().addFollower(controllership::onImagePublished); // Unlike a listener, a follower also sees planned partitions.
        controller = new ControllerForwarder(self, context.cache()::image, peers, timer, clock, controllership::catchUp);
        return controllership;
    }

    /** The broker is shutting down and has handed over its leaderships. */
    public void leave() {
        mode.onShutdown();
    }

    /** Logs of unknown topics are not adopted, because a former member's replicas may lack records that other replicas have. */
    private void checkForgotten(Snapshot snapshot, List<Member> joined) {
        if (joined.stream().anyMatch(member -> member.id() == context.config().get().nodeId())) {
            return;
        }
        Set<Uuid> known = new HashSet<>(snapshot.deleted());
        snapshot.topics().forEach(topic -> known.add(topic.id()));
        List<String> forgotten = context.logs().found().stream().filter(topic -> !known.contains(topic.id())).map(FoundTopic::name).sorted().toList();
        if (!forgotten.isEmpty() && !settings.isOfMember()) {
            throw new ConfigException("This broker cannot join the cluster, because it has topics that the cluster does not know: " + forgotten
                    + ". Stop the other brokers, and start this one first with an empty metadata database");
        }
        if (!forgotten.isEmpty()) {
            LOG.log(System.Logger.Level.ERROR, "This broker was a member of a cluster that the metadata database does not know, so its topics are "
                    + "unavailable and their logs are left untouched. Restore the backup of the cluster''s database. Topics: {0}", forgotten);
        }
    }

    /** The incarnation of this start, which is larger than all earlier ones. */
    public long incarnation() {
        return incarnation;
    }

    public AclAdministration acls() {
        return acls;
    }

    public FeatureGate features() {
        return registered;
    }

    /** Forwards requests to the active controller; final after {@link #start} or {@link #join}. */
    public ControllerRequests controller() {
        return controller;
    }

    private MetadataImage withBrokers(List<BrokerImage> brokers) {
        return MetadataImages.withBrokers(context.image(), context.config().get().nodeId(),
                brokers.stream().map(b -> new BrokerImage(b.id(), b.addresses(), b.rack(), incarnation)).toList());
    }

    /** Publishes new advertised addresses, for example once the listener's port is known. */
    public CompletableFuture<Void> advertise(List<BrokerImage> brokers) {
        return context.submit(() -> {
            context.cache().publish(withBrokers(brokers));
            return null;
        });
    }

    /** A log directory is full or has space again. In a cluster, leaders move to brokers with space. */
    public void spaceChanged() {
        mode.onDiskSpaceChanged();
    }

    /** A log directory has failed. Its partitions go offline, or get a leader on another broker. */
    public CompletableFuture<Void> offline(Collection<TopicPartition> partitions) {
        return mode.onPartitionsOffline(partitions);
    }

    public CompletableFuture<CreateTopicsResponseData> createTopics(CreateTopicsRequestData request) {
        return begin(request.timeoutMs(), inTime -> creation.create(request, inTime));
    }

    /** Creates a topic that serves no client until {@link #updateRestore} has removed its restore. Only for the controller. */
    public CompletableFuture<Void> createForRestore(CreatableTopic topic, Uuid id, TopicRestore restore) {
        return begin(0, inTime -> creation.create(topic, id, () -> updateRestore(id, restore)));
    }

    /**
     * Called on the controller's serial executor.
     *
     * @param next null to remove the restore
     */
    public void updateRestore(Uuid topicId, TopicRestore next) {
        context.cache().publish(TopicRestore.write(context.store(), context.image(), topicId, next));
        settings.save();
    }

    /**
     * Auto-creates topics, internal ones included, each with its default configs.
     * A topic whose creation is already in progress is skipped.
     */
    public CompletableFuture<CreateTopicsResponseData> autoCreate(Collection<String> names) {
        List<String> mine = names.stream().filter(beingCreated::add).toList();
        if (mine.isEmpty()) {
            return CompletableFuture.completedFuture(new CreateTopicsResponseData());
        }
        return createWithDefaults(mine).whenComplete((done, error) -> mine.forEach(beingCreated::remove));
    }

    private CompletableFuture<CreateTopicsResponseData> createWithDefaults(Collection<String> names) {
        return createAtController(() -> {
            CreateTopicsRequestData wanted = new CreateTopicsRequestData();
            Placement placement = new Placement(context.image(), registered.all(), broker -> 0);
            names.stream().filter(name -> context.image().topic(name) == null)
                    .forEach(name -> wanted.topics().add(InternalTopics.creatable(name, context.config().get(), placement)));
            return wanted;
        });
    }

    /** Creates topics with the broker's own rights: here if this broker is the controller, and otherwise by forwarding the request. */
    public CompletableFuture<CreateTopicsResponseData> createAtController(Supplier<CreateTopicsRequestData> request) {
        return controller.isLocalController() ? begin(0, inTime -> creation.create(request.get(), inTime))
                : controller.send(ApiKeys.CREATE_TOPICS, ApiKeys.CREATE_TOPICS.latestVersion(), request.get(), ControllerRequests.MAX_WAIT_MS)
                .thenApply(CreateTopicsResponseData.class::cast);
    }

    /**
     * Returns an internal topic such as {@code __consumer_offsets}, and creates it if necessary; fails with Kafka's error if that fails.
     * Concurrent callers share one creation.
     */
    public CompletableFuture<TopicImage> internalTopic(String name) {
        TopicImage existing = context.image().topic(name);
        if (existing != null) {
            return CompletableFuture.completedFuture(existing);
        }
        CompletableFuture<TopicImage> mine = new CompletableFuture<>();
        CompletableFuture<TopicImage> earlier = internalTopics.putIfAbsent(name, mine);
        if (earlier != null) {
            return earlier;
        }
        createInternalTopic(name).whenComplete((topic, error) -> {
            internalTopics.remove(name);
            if (error == null) {
                mine.complete(topic);
            } else {
                mine.completeExceptionally(TopicChanges.cause(error));
            }
        });
        return mine;
    }

    private CompletableFuture<TopicImage> createInternalTopic(String name) {
        return createWithDefaults(List.of(name)).thenApply(response -> {
            CreatableTopicResult result = response.topics().find(name); // null if it was there by then
            Errors error = result == null ? Errors.NONE : Errors.forCode(result.errorCode());
            if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
                throw error.exception(result.errorMessage());
            }
            return context.image().topic(name);
        });
    }

    public CompletableFuture<DeleteTopicsResponseData> deleteTopics(DeleteTopicsRequestData request, short version) {
        return begin(request.timeoutMs(), inTime -> deletion.delete(request, version, inTime));
    }

    public CompletableFuture<CreatePartitionsResponseData> createPartitions(CreatePartitionsRequestData request) {
        return begin(request.timeoutMs(), inTime -> partitionCreation.create(request, inTime));
    }

    /** @param sender needs ALTER_SECURITY_CONFIGS for a security key; all else must have been authorized */
    public CompletableFuture<AlterConfigsResponseData> alterConfigs(AlterConfigsRequestData request, Authorization sender) {
        return context.submit(() -> {
            List<Alteration> alterations = new ArrayList<>();
            request.resources().forEach(r -> alterations.add(new Alteration(resource(r.resourceType(), r.resourceName()),
                    ConfigAlteration.operations(r.configs(), c -> c.name(), c -> OpType.SET.id(), c -> c.value()), true)));
            AlterConfigsResponseData response = new AlterConfigsResponseData();
            List<ApiError> errors = configs.alter(alterations, request.validateOnly(), sender);
            int i = 0;
            for (var r : request.resources()) {
                ApiError error = errors.get(i++);
                response.responses().add(new AlterConfigsResponseData.AlterConfigsResourceResponse().setResourceType(r.resourceType())
                        .setResourceName(r.resourceName()).setErrorCode(error.error().code()).setErrorMessage(error.message()));
            }
            return response;
        });
    }

    public CompletableFuture<IncrementalAlterConfigsResponseData> incrementalAlterConfigs(IncrementalAlterConfigsRequestData request,
            Authorization sender) {
        return context.submit(() -> {
            List<Alteration> alterations = new ArrayList<>();
            request.resources().forEach(r -> alterations.add(new Alteration(resource(r.resourceType(), r.resourceName()),
                    ConfigAlteration.operations(r.configs(), c -> c.name(), c -> c.configOperation(), c -> c.value()), false)));
            IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
            List<ApiError> errors = configs.alter(alterations, request.validateOnly(), sender);
            int i = 0;
            for (var r : request.resources()) {
                ApiError error = errors.get(i++);
                response.responses().add(new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                        .setResourceType(r.resourceType()).setResourceName(r.resourceName())
                        .setErrorCode(error.error().code()).setErrorMessage(error.message()));
            }
            return response;
        });
    }

    public CompletableFuture<AlterClientQuotasResponseData> alterClientQuotas(AlterClientQuotasRequestData request) {
        return context.submit(() -> new QuotaAlteration(context, settings, registered).alter(request));
    }

    private static ConfigResource resource(byte type, String name) {
        return new ConfigResource(ConfigResource.Type.forId(type), name);
    }

    public CompletableFuture<DeleteRecordsResponseData> deleteRecords(DeleteRecordsRequestData request) {
        return records.delete(request);
    }

    /** Queries the file systems for their free space. */
    public CompletableFuture<DescribeLogDirsResponseData> describeLogDirs(DescribeLogDirsRequestData request) {
        return logDirs.describe(request);
    }

    /** The brokers, live or offline, to which the controller assigns no new replicas. Works on any broker, and completes on the serial executor. */
    public CompletableFuture<Set<Integer>> cordonedBrokers() {
        return context.submit(brokerLogDirs::cordonedBrokers);
    }

    /** Does not block. */
    public AlterReplicaLogDirsResponseData alterReplicaLogDirs(AlterReplicaLogDirsRequestData request) {
        return new ReplicaLogDirs(context).alter(request);
    }

    /** The cluster as of the last heartbeat; empty on a standalone broker. */
    public Optional<ClusterView> clusterView() {
        return registered.view();
    }

    /** All brokers of the cluster, including the offline ones; empty on a standalone broker. */
    public List<BrokerImage> registeredBrokers() {
        return registered.all();
    }

    public CompletableFuture<ElectLeadersResponseData> electLeaders(ElectLeadersRequestData request) {
        return begin(request.timeoutMs(), inTime -> new Leadership(context, mode).elect(request));
    }

    /** Has the controller decide on the requests of this broker's leaders. Completes with one result for each. */
    public CompletableFuture<List<Errors>> reconcile(List<ReconciliationRequest> requests) {
        return context.submit(() -> mode.reconcile(requests)).thenCompose(results -> results);
    }

    public CompletableFuture<AlterPartitionReassignmentsResponseData> alterPartitionReassignments(AlterPartitionReassignmentsRequestData request) {
        return context.submit(() -> mode.reassign(request));
    }

    public ListPartitionReassignmentsResponseData listPartitionReassignments(ListPartitionReassignmentsRequestData request) {
        return Reassignments.list(context.image(), request);
    }

    public MetadataImage image() {
        return context.image();
    }

    /** @param work receives a check that throws once the request's timeout has expired */
    private <T> CompletableFuture<T> begin(int timeoutMs, Function<Runnable, CompletableFuture<T>> work) {
        long queuedNanos = clock.nanoTime();
        Runnable inTime = () -> {
            if (timeoutMs > 0 && clock.nanoTime() - queuedNanos > timeoutMs * 1_000_000L) {
                throw new TimeoutException("The request waited longer than its timeout of " + timeoutMs + " ms");
            }
        };
        return context.submit(() -> {
            inTime.run();
            return work.apply(inTime);
        }).thenCompose(begun -> begun);
    }
}
