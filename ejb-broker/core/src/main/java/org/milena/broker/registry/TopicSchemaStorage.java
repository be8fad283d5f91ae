package org.milena.broker.registry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.milena.broker.access.AccessControl;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.authorizer.Decision;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.SchemaRegistryKeys;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.controller.channel.ControllerRequests;
import org.milena.broker.controller.placement.Placement;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Restore;
import org.milena.broker.metadata.SchemaTopic;
import org.milena.broker.operation.Operations;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.BrokerClock;

/** The schema registry's storage in the topic {@code _schemas}. Reads are ordinary requests to the leader; see {@link SchemaAppends} for writes. */
public final class TopicSchemaStorage implements SchemaStorage {

    private static final Caller REGISTRY = new Caller("schema-registry", Caller.Origin.APPLICATION, null);
    private static final int EXISTS_TIMEOUT_MS = 2_000;

    private final TopicAdministration topics;
    private final SchemaAppends appends;
    private final InterBrokerSender peers;
    private final Operations operations;
    private final AccessControl access;
    private final SubjectAuthorizer subjects;
    private final Supplier<BrokerConfig> config;
    private final BrokerClock clock;

    public TopicSchemaStorage(TopicAdministration topics, ReplicaManager replicas, InterBrokerSender peers, Operations operations,
                              AccessControl access,
                              Supplier<BrokerConfig> config, BrokerClock clock) {
        this.topics = topics;
        this.appends = new SchemaAppends(replicas);
        this.peers = peers;
        this.operations = operations;
        this.access = access;
        this.subjects = new SubjectAuthorizer(access, config);
        this.config = config;
        this.clock = clock;
    }

    @Override
    public Optional<Topic> topic() {
        MetadataImage image = topics.image();
        return Optional.ofNullable(image.topic(TOPIC)).map(topic -> new Topic(topic.id().toString(),
                SchemaTopic.isOwned(TOPIC, topic.configs(), image), topic.partitions().size(), topic.partitions().get(0).leaderEpoch(),
                tombstoneRetentionMs(topic)));
    }

    private long tombstoneRetentionMs(TopicImage topic) {
        String own = topic.configs().get(TopicConfig.DELETE_RETENTION_MS_CONFIG);
        return own == null ? config.get().longValue("log.cleaner.delete.retention.ms") : Long.parseLong(own.strip());
    }

    /** Brokers that do not answer are ignored if they are too few to have committed a schema among themselves. */
    @Override
    public CompletionStage<Boolean> exists() {
        int self = config.get().nodeId();
        List<CompletableFuture<Boolean>> answers = topics.image().brokers().stream().filter(broker -> broker.id() != self)
                .map(broker -> isKnownTo(broker.id())).toList();
        CompletableFuture<Void> all = CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
        return run("The other brokers cannot tell whether topic " + TOPIC + " exists", () -> all.handle((done, error) -> {
            boolean isKnown = topic().isPresent() || answers.stream().anyMatch(answer -> !answer.isCompletedExceptionally() && answer.join());
            long silent = answers.stream().filter(CompletableFuture::isCompletedExceptionally).count();
            if (!isKnown && silent > 0 && silent >= minInSync(replicationFactor())) {
                throw new BrokerNotAvailableException(silent + " of them did not answer", error);
            }
            return isKnown;
        }));
    }

    private CompletableFuture<Boolean> isKnownTo(int broker) {
        return peers.metadata(broker, List.of(TOPIC)).thenApply(metadata -> metadata.topics().find(TOPIC).errorCode() == Errors.NONE.code())
                .orTimeout(EXISTS_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private int replicationFactor() {
        return new Placement(topics.image(), topics.registeredBrokers(), broker -> 0)
                .replicationFactor(config.get(), "offsets.topic.replication.factor");
    }

    private static int minInSync(int replicationFactor) {
        return replicationFactor < 3 ? 1 : 2;
    }

    @Override
    public boolean isUpgradeFinished() {
        return topics.features().isFinal(Feature.SCHEMA_CONTEXTS);
    }

    @Override
    public OptionalLong restoreGeneration() {
        long generation = Restore.generationOf(topics.image());
        return generation > 0 || BackupKeys.isEnabled(config.get()) ? OptionalLong.of(generation) : OptionalLong.empty();
    }

    @Override
    public boolean canRefuseAmbiguous() {
        return topics.features().isFinal(Feature.AMBIGUOUS_SCHEMAS);
    }

    @Override
    public CompletionStage<Void> create() {
        return run("Topic " + TOPIC + " cannot be created", () -> {
            topics.features().require(Feature.SCHEMA_REGISTRY, "Writing to the schema registry");
            int replicas = replicationFactor();
            CreatableTopic topic = new CreatableTopic().setName(TOPIC).setNumPartitions(1).setReplicationFactor((short) replicas);
            ownedConfigs().forEach((name, value) -> topic.configs().add(new CreatableTopicConfig().setName(name).setValue(value)));
            topic.configs().add(new CreatableTopicConfig().setName(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG)
                    .setValue(String.valueOf(minInSync(replicas))));
            return createTopic(topic).thenAccept(result -> {
                Errors error = Errors.forCode(result.errorCode());
                if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
                    throw error.exception(result.errorMessage());
                }
            });
        });
    }

    /** The flush keeps readers from seeing an id that a power failure could take back. An unclean election could lose one too. */
    private Map<String, String> ownedConfigs() {
        return Map.of(SchemaRegistryKeys.OWNER, topics.image().clusterId(), TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_COMPACT,
                TopicConfig.FLUSH_MESSAGES_INTERVAL_CONFIG, "1", TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false");
    }

    private CompletableFuture<CreatableTopicResult> createTopic(CreatableTopic topic) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(ControllerRequests.MAX_WAIT_MS);
        request.topics().add(topic);
        ControllerRequests controller = topics.controller();
        CompletableFuture<CreateTopicsResponseData> response = controller.isLocalController() ? topics.createTopics(request)
                : controller.send(ApiKeys.CREATE_TOPICS, ApiKeys.CREATE_TOPICS.latestVersion(), request, request.timeoutMs())
                .thenApply(CreateTopicsResponseData.class::cast);
        return response.thenApply(results -> results.topics().find(TOPIC));
    }

    @Override
    public CompletionStage<Void> takeOver(Caller caller) {
        return run("Topic " + TOPIC + " cannot be taken over", () -> {
            topics.features().require(Feature.SCHEMA_REGISTRY, "Writing to the schema registry");
            return operations.topics().alterSettings(caller, TOPIC, ownedConfigs()).toCompletableFuture();
        });
    }

    @Override
    public CompletionStage<Long> endOffset() {
        return operations.records().offsets(REGISTRY, TOPIC, 0).thenApply(Offsets::stableEnd);
    }

    @Override
    public CompletionStage<RecordPage> read(long offset, int limit) {
        return operations.records().offsets(REGISTRY, TOPIC, 0).thenCompose(offsets ->
                operations.records().read(REGISTRY, new RecordQuery(TOPIC, 0, Math.max(offset, offsets.first()), limit, true)));
    }

    @Override
    public CompletionStage<Boolean> append(String topicId, long expectedEnd, List<Entry> entries) {
        return run("Cannot append to topic " + TOPIC, () -> {
            long now = clock.millis();
            SimpleRecord[] records = entries.stream().map(entry -> new SimpleRecord(now, entry.key(), entry.value())).toArray(SimpleRecord[]::new);
            return appends.append(config.get().nodeId(), peers, Uuid.fromString(topicId), expectedEnd,
                    MemoryRecords.withRecords(Compression.NONE, records).buffer());
        });
    }

    @Override
    public Optional<String> denial(Caller caller, Right right, String subject) {
        Decision decision = subjects.decide(caller, right, subject, true);
        return decision.isAllowed() ? Optional.empty() : Optional.of(decision.reason());
    }

    @Override
    public boolean allows(Caller caller, Right right, String subject) {
        return subjects.decide(caller, right, subject, false).isAllowed();
    }

    @Override
    public void audit(Caller caller, String operation, String subject, String before, String after, String result) {
        access.audit().record(caller, operation, subject, before, after, result);
    }

    /** Converts every failure, immediate or later, to an {@link OperationException}. */
    private static <T> CompletionStage<T> run(String failure, Supplier<CompletableFuture<T>> work) {
        return CompletableFuture.completedFuture(null).thenCompose(begin -> work.get()).exceptionally(thrown -> {
            Throwable cause = Errors.maybeUnwrapException(thrown);
            if (cause instanceof OperationException converted) {
                throw converted;
            }
            Errors error = Errors.forException(cause);
            boolean retriable = error.exception() instanceof RetriableException || error == Errors.BROKER_NOT_AVAILABLE;
            throw new OperationException(error.code(), error.name(), retriable,
                    failure + ": " + (cause.getMessage() == null ? error.message() : cause.getMessage()));
        });
    }
}
