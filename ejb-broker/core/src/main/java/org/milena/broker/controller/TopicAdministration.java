package org.milena.broker.controller;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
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
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Peers;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ConfigChange.OpType;
import org.milena.broker.controller.channel.ControllerRequests;
import org.milena.broker.controller.config.ConfigAlteration;
import org.milena.broker.controller.config.ConfigAlteration.Alteration;
import org.milena.broker.controller.config.SettingsBesideLogs;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.controller.logdir.LogDirs;
import org.milena.broker.controller.logdir.ReplicaLogDirs;
import org.milena.broker.controller.partition.Elections;
import org.milena.broker.controller.partition.PartitionChanges;
import org.milena.broker.controller.partition.Reassignments;
import org.milena.broker.controller.placement.InternalTopics;
import org.milena.broker.controller.placement.Placement;
import org.milena.broker.controller.recovery.FormerRoles;
import org.milena.broker.controller.recovery.LogDirsOfLastStart;
import org.milena.broker.controller.recovery.RestoredLogs;
import org.milena.broker.controller.recovery.RestoredMetadata;
import org.milena.broker.controller.recovery.StartupReconciliation;
import org.milena.broker.controller.topic.PartitionCreation;
import org.milena.broker.controller.topic.RecordDeletion;
import org.milena.broker.controller.topic.TopicChanges;
import org.milena.broker.controller.topic.TopicCreation;
import org.milena.broker.controller.topic.TopicDeletion;
import org.milena.broker.log.LastStop;
import org.milena.broker.log.LogManager.FoundTopic;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.Snapshot;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * Everything that changes topics and settings: the one service behind the protocol's handlers and the console. Requests and answers
 * are the protocol's own messages; each entry has its own error there.
 *
 * <p>Changes begin one after the other on the context's serial executor, which may block on the database; the disks' share of them
 * is done by the directories' own threads, so that one that hangs holds up only the topics in it. No method here blocks but
 * {@link #start}. A returned future fails with {@link TimeoutException} when the request's time was over before its turn came.
 */
public final class TopicAdministration {

    private static final System.Logger LOG = System.getLogger(TopicAdministration.class.getName());

    /** The pause before this broker tries again to open or delete a log as the metadata requires. */
    private static final long RETRY_MS = 2_000;

    private final AdminContext context;
    private final BrokerClock clock;
    private final Elections elections;
    private final RegisteredBrokers registered;
    private final PartitionChanges partitions;
    private final TopicCreation creation;
    private final PartitionCreation partitionCreation;
    private final TopicDeletion deletion;
    private final SettingsBesideLogs settings;
    private final ConfigAlteration configs;
    private final Leadership leadership;
    private final RecordDeletion records;
    private final LogDirs logDirs;
    /** Null where this broker is alone. */
    private volatile Controllership controllership;
    private final Set<String> beingCreated = ConcurrentHashMap.newKeySet();
    /** Being created. */
    private final Map<String, CompletableFuture<TopicImage>> internalTopics = new ConcurrentHashMap<>();
    private volatile long incarnation;
    private volatile ControllerRequests controller = ControllerRequests.alone();

    public TopicAdministration(AdminContext context, BrokerClock clock) {
        this.context = context;
        this.clock = clock;
        TopicChanges changes = new TopicChanges(context.serial());
        elections = new Elections(context.store(), context.config().get().nodeId());
        registered = new RegisteredBrokers(context.config().get().nodeId());
        partitions = new PartitionChanges(context, elections, registered);
        context.broker().reportTo(partitions);
        context.cache().addFollower(context.broker());
        creation = new TopicCreation(context, changes, partitions);
        partitionCreation = new PartitionCreation(context, changes, partitions);
        deletion = new TopicDeletion(context, changes, partitions);
        settings = new SettingsBesideLogs(context);
        configs = new ConfigAlteration(context, settings, registered);
        leadership = new Leadership(context, changes, partitions);
        records = new RecordDeletion(context);
        logDirs = new LogDirs(context);
    }

    /**
     * Loads the metadata, brings it together with the log directories, opens every partition and publishes the first image.
     * Blocks; called once, before anything else here.
     *
     * @return this start's incarnation
     */
    public long start(String clusterId, List<BrokerImage> brokers) {
        LogDirsOfLastStart lastStart = new LogDirsOfLastStart(context);
        Snapshot snapshot = settings.load();
        lastStart.check(snapshot);
        StartupReconciliation reconciliation = reconciliation(snapshot);
        MetadataImage found = reconciliation.run(snapshot, clusterId, brokers);
        context.cache().publish(found);
        context.cache().publish(MetadataImages.with(found, elections.elect(reconciliation.stored(), context.broker().open(found),
                settings.databaseIsOlder() ? StartupReconciliation.EPOCHS_WITHOUT_RECORDS : 1)));
        StartupReconciliation.warn(context.image(), context.logs());
        incarnation = settings.begun(false);
        lastStart.remember();
        context.cache().publish(withBrokers(brokers));
        return incarnation;
    }

    private StartupReconciliation reconciliation(Snapshot snapshot) {
        return new StartupReconciliation(context, withDynamicValues(snapshot), settings.databaseIsOlder());
    }

    private BrokerConfig withDynamicValues(Snapshot snapshot) {
        var dynamic = snapshot.configs().getOrDefault("broker", Map.of());
        var config = context.config().get();
        return config.with(dynamic.getOrDefault("", Map.of()), dynamic.getOrDefault(String.valueOf(config.nodeId()), Map.of()));
    }

    /**
     * In place of {@link #start}, where the metadata store is shared: this broker leads nothing until it is elected.
     *
     * @param joined brokers that have joined before; when there is none, this one was alone until now, and brings its topics along
     * @param look   has {@code Membership} look now
     */
    public Controllership join(String clusterId, List<Member> joined, LastStop lastStop, ReplicaManager replicas, Peers peers, Timer timer,
                               Runnable look) {
        LogDirsOfLastStart directories = new LogDirsOfLastStart(context);
        Snapshot snapshot = settings.load();
        directories.check(snapshot);
        if (joined.isEmpty() && !settings.isOfMember()) {
            reconciliation(snapshot).run(snapshot, clusterId, List.of());
            snapshot = context.store().load();
        } else {
            checkForgotten(snapshot, joined);
            if (settings.databaseIsOlder()) {
                RestoredMetadata.doubt(context, snapshot, settings.changesForgotten());
                snapshot = context.store().load();
            }
        }
        int self = context.config().get().nodeId();
        FormerRoles former = new FormerRoles(self, context.logs());
        context.logs().deleteLeftovers(snapshot.deleted());
        context.cache().publish(MetadataImages.empty(clusterId));
        RestoredLogs restored = new RestoredLogs(context, lastStop.incarnations(), joined);
        restored.check();
        restored.warnOfMissing(snapshot.topics());
        if (!lastStop.isIntact()) {
            restored.lostUnflushed(snapshot.topics(), withDynamicValues(snapshot));
        }
        incarnation = settings.begun(true);
        restored.begin(incarnation);
        directories.remember();
        controllership =
                new Controllership(context, partitions, new Controllership.Start(self, incarnation, lastStop, replicas::held, former, restored),
                peers, timer, clock, refused -> Optional.ofNullable(replicas.led(refused.partition().topic(), refused.partition().partition()))
                        .ifPresent(partition -> partition.refused(refused.version())), look);
        leadership.beside(controllership);
        context.broker().reportTo(controllership);
        context.broker().beside(!settings.databaseIsOlder(), retry -> timer.schedule(RETRY_MS, () -> submit(() -> {
            retry.run();
            return null;
        })));
        context.cache().addFollower(controllership::tellNews); // of what clients are not shown, too
        controller = new ControllerRequests(self, context.cache()::image, peers, timer, clock, controllership::catchUp);
        return controllership;
    }

    /** This member of a cluster stops, and has given away what it led. */
    public void leave() {
        settings.stopped(controllership.seenChanges());
    }

    /** Logs that the metadata doesn't know are left alone: the copies of a former member may lack what others have. */
    private void checkForgotten(Snapshot snapshot, List<Member> joined) {
        if (joined.stream().anyMatch(member -> member.id() == context.config().get().nodeId())) {
            return;
        }
        Set<Uuid> known = new HashSet<>(snapshot.deleted());
        snapshot.topics().forEach(topic -> known.add(topic.id()));
        List<String> forgotten = context.logs().found().stream().filter(topic -> !known.contains(topic.id())).map(FoundTopic::name).sorted().toList();
        if (!forgotten.isEmpty() && !settings.isOfMember()) {
            throw new ConfigException("This server has topics of its own, and others have joined the cluster before it: " + forgotten
                    + ". Stop them, and start this one first, on an empty metadata database");
        }
        if (!forgotten.isEmpty()) {
            LOG.log(System.Logger.Level.ERROR, "This server was in a cluster, and the metadata database does not know it: these topics are left "
                    + "alone. Restore the backup of the cluster''s database. Topics: {0}", forgotten);
        }
    }

    /** Of this start; larger than that of any before. */
    public long incarnation() {
        return incarnation;
    }

    /** The way of requests to the broker that decides; known for good after {@link #start} or {@link #join}. */
    public ControllerRequests controller() {
        return controller;
    }

    private MetadataImage withBrokers(List<BrokerImage> brokers) {
        return MetadataImages.withBrokers(context.image(), context.config().get().nodeId(),
                brokers.stream().map(b -> new BrokerImage(b.id(), b.addresses(), b.rack(), incarnation)).toList());
    }

    /** Tells clients of other addresses: the listener's port, say, once it is known. */
    public CompletableFuture<Void> advertise(List<BrokerImage> brokers) {
        return submit(() -> {
            context.cache().publish(withBrokers(brokers));
            return null;
        });
    }

    /** A disk is full or has space again: in a cluster leaders go where there is space. */
    public void spaceChanged() {
        Controllership cluster = controllership;
        if (cluster != null) {
            cluster.reportAgain();
        }
    }

    /** A log directory failed: its partitions have no leader any more, or another broker leads them. */
    public CompletableFuture<Void> offline(Collection<TopicPartition> partitions) {
        Controllership cluster = controllership;
        if (cluster != null) {
            cluster.reportAgain();
            return CompletableFuture.completedFuture(null);
        }
        Set<TopicPartition> gone = Set.copyOf(partitions);
        return submit(() -> {
            Map<String, TopicImage> changed = new HashMap<>();
            Set<String> names = new HashSet<>();
            gone.forEach(tp -> names.add(tp.topic()));
            for (String name : names) {
                TopicImage topic = context.image().topic(name);
                if (topic != null) {
                    changed.put(name, MetadataImages.withPartitions(topic, topic.partitions().stream()
                            .map(p -> gone.contains(new TopicPartition(name, p.index()))
                                    ? p.withoutLeader() : p).toList()));
                }
            }
            if (!changed.isEmpty()) {
                context.cache().publish(MetadataImages.with(context.image(), changed.values()));
            }
            return null;
        });
    }

    public CompletableFuture<CreateTopicsResponseData> createTopics(CreateTopicsRequestData request) {
        return begin(request.timeoutMs(), inTime -> creation.create(request, inTime));
    }

    /**
     * Creates topics that clients asked for without creating them, and our own; with the settings that befit each.
     * Names that are being created already are left to whoever began.
     */
    public CompletableFuture<CreateTopicsResponseData> autoCreate(Collection<String> names) {
        List<String> mine = names.stream().filter(beingCreated::add).toList();
        if (mine.isEmpty()) {
            return CompletableFuture.completedFuture(new CreateTopicsResponseData());
        }
        return createAsBefits(mine).whenComplete((done, error) -> mine.forEach(beingCreated::remove));
    }

    /** Here, or by the controller. */
    private CompletableFuture<CreateTopicsResponseData> createAsBefits(Collection<String> names) {
        Supplier<CreateTopicsRequestData> request = () -> {
            CreateTopicsRequestData wanted = new CreateTopicsRequestData();
            Placement placement = new Placement(context.image(), registered.all(), broker -> 0);
            names.stream().filter(name -> context.image().topic(name) == null)
                    .forEach(name -> wanted.topics().add(InternalTopics.creatable(name, context.config().get(), placement)));
            return wanted;
        };
        return controller.areHere() ? begin(0, inTime -> creation.create(request.get(), inTime))
                : controller.send(ApiKeys.CREATE_TOPICS, ApiKeys.CREATE_TOPICS.latestVersion(), request.get(), ControllerRequests.PATIENCE_MS)
                .thenApply(CreateTopicsResponseData.class::cast);
    }

    /**
     * A topic of the broker's own, as {@code __consumer_offsets}, created if it is not there; fails with Kafka's error if it can't be.
     * Whoever asks while it is being created waits for the same creation.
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
        makeInternalTopic(name).whenComplete((topic, error) -> {
            internalTopics.remove(name);
            if (error == null) {
                mine.complete(topic);
            } else {
                mine.completeExceptionally(TopicChanges.cause(error));
            }
        });
        return mine;
    }

    private CompletableFuture<TopicImage> makeInternalTopic(String name) {
        return createAsBefits(List.of(name)).thenApply(response -> {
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

    public CompletableFuture<AlterConfigsResponseData> alterConfigs(AlterConfigsRequestData request) {
        return submit(() -> {
            List<Alteration> alterations = new ArrayList<>();
            request.resources().forEach(r -> alterations.add(new Alteration(resource(r.resourceType(), r.resourceName()),
                    ConfigAlteration.operations(r.configs(), c -> c.name(), c -> OpType.SET.id(), c -> c.value()), true)));
            AlterConfigsResponseData response = new AlterConfigsResponseData();
            List<ApiError> errors = configs.alter(alterations, request.validateOnly());
            int i = 0;
            for (var r : request.resources()) {
                ApiError error = errors.get(i++);
                response.responses().add(new AlterConfigsResponseData.AlterConfigsResourceResponse().setResourceType(r.resourceType())
                        .setResourceName(r.resourceName()).setErrorCode(error.error().code()).setErrorMessage(error.message()));
            }
            return response;
        });
    }

    public CompletableFuture<IncrementalAlterConfigsResponseData> incrementalAlterConfigs(IncrementalAlterConfigsRequestData request) {
        return submit(() -> {
            List<Alteration> alterations = new ArrayList<>();
            request.resources().forEach(r -> alterations.add(new Alteration(resource(r.resourceType(), r.resourceName()),
                    ConfigAlteration.operations(r.configs(), c -> c.name(), c -> c.configOperation(), c -> c.value()), false)));
            IncrementalAlterConfigsResponseData response = new IncrementalAlterConfigsResponseData();
            List<ApiError> errors = configs.alter(alterations, request.validateOnly());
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

    private static ConfigResource resource(byte type, String name) {
        return new ConfigResource(ConfigResource.Type.forId(type), name);
    }

    public CompletableFuture<DeleteRecordsResponseData> deleteRecords(DeleteRecordsRequestData request) {
        return records.delete(request);
    }

    /** Asks the file systems for their free space. */
    public CompletableFuture<DescribeLogDirsResponseData> describeLogDirs(DescribeLogDirsRequestData request) {
        return logDirs.describe(request);
    }

    /** Does not block. */
    public AlterReplicaLogDirsResponseData alterReplicaLogDirs(AlterReplicaLogDirsRequestData request) {
        return new ReplicaLogDirs(context).alter(request);
    }

    /** All brokers of the cluster, including the offline ones; empty on a standalone broker. */
    public List<BrokerImage> registeredBrokers() {
        return registered.all();
    }

    public CompletableFuture<ElectLeadersResponseData> electLeaders(ElectLeadersRequestData request) {
        return begin(request.timeoutMs(), inTime -> leadership.elect(request));
    }

    public CompletableFuture<AlterPartitionReassignmentsResponseData> alterPartitionReassignments(AlterPartitionReassignmentsRequestData request) {
        return submit(() -> controllership == null ? new Reassignments(context, null, registered).alter(request)
                : controllership.decide(() -> controllership.reassign(request)));
    }

    public ListPartitionReassignmentsResponseData listPartitionReassignments(ListPartitionReassignmentsRequestData request) {
        return Reassignments.list(context.image(), request);
    }

    public MetadataImage image() {
        return context.image();
    }

    /** @param work is handed a check that throws once the request's time is over */
    private <T> CompletableFuture<T> begin(int timeoutMs, Function<Runnable, CompletableFuture<T>> work) {
        long asked = clock.nanoTime();
        Runnable inTime = () -> {
            if (timeoutMs > 0 && clock.nanoTime() - asked > timeoutMs * 1_000_000L) {
                throw new TimeoutException("The request waited longer than its timeout of " + timeoutMs + " ms");
            }
        };
        return submit(() -> {
            inTime.run();
            return work.apply(inTime);
        }).thenCompose(begun -> begun);
    }

    private <T> CompletableFuture<T> submit(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, context.serial());
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new org.apache.kafka.common.errors.BrokerNotAvailableException("The broker is stopping", e));
        }
    }
}
