package org.milena.broker.operation.topic;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.DisplacedStatus;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.RecordCursor;
import org.milena.broker.api.operation.Setting;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.ConfigDescriber;
import org.milena.broker.operation.config.ConfigRequests;
import org.milena.broker.operation.overview.Overviews;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.ListPaging;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.tiered.DisplacedRequests;
import org.milena.broker.replication.Follower;
import org.milena.broker.replication.Partition;

/**
 * Implements {@link TopicOperations}. Sends Metadata, CreateTopics, DeleteTopics, CreatePartitions and ElectLeaders itself, and delegates overviews,
 * configs and the replication factor.
 */
public final class TopicRequests implements TopicOperations {

    /** The timeout field of requests that change topics or their records. */
    public static final int TIMEOUT_MS = 30_000;

    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    private final RequestRouter router;
    private final Overviews overviews;
    private final ReplicationFactorRequests replicationFactors;
    private final DisplacedRequests displaced;
    private final Supplier<BrokerConfig> config;

    /** @param cordoned finds the brokers whose log directories are all cordoned */
    public TopicRequests(RequestRouter router, Overviews overviews, Supplier<BrokerConfig> config,
                         Supplier<CompletableFuture<Set<Integer>>> cordoned) {
        this.router = router;
        this.overviews = overviews;
        this.replicationFactors = new ReplicationFactorRequests(router, config, cordoned);
        this.displaced = new DisplacedRequests(router);
        this.config = config;
    }

    @Override
    public CompletionStage<Page<TopicOverview>> overview(Caller caller, TopicQuery query, NameLimits limits) {
        return overviews.topics(query, router.limits(caller).and(limits));
    }

    @Override
    public CompletionStage<TopicOverview> summary(Caller caller, String topic) {
        return Failures.wrap("Cannot describe topic " + topic,
                () -> checkVisible(caller, List.of(topic)).thenCompose(visible -> overviews.topic(router.topic(topic), router.limits(caller))));
    }

    @Override
    public CompletionStage<Map<Integer, Long>> partitionSizes(Caller caller, String topic) {
        return Failures.wrap("Cannot read the partition sizes of topic " + topic,
                () -> checkVisible(caller, List.of(topic))
                .thenCompose(visible -> ReplicaSizes.fetchFromLeaders(router, caller, router.topic(topic))));
    }

    @Override
    public CompletionStage<TieredStorageStatus> tieredStorage(Caller caller, NameLimits limits) {
        // The problems of whole brokers belong to no topic, so the empty request checks that the caller may connect at all.
        return Failures.wrap("Cannot describe tiered storage",
                () -> metadata(caller, List.of()).thenCompose(allowed -> overviews.tieredStorage(router.limits(caller).and(limits))));
    }

    @Override
    public CompletionStage<DisplacedStatus> displaced(Caller caller, String topic) {
        return Failures.wrap("Cannot list the displaced records of topic " + topic,
                () -> checkVisible(caller, List.of(topic)).thenCompose(visible -> displaced.list(caller, topic)));
    }

    @Override
    public CompletionStage<RecordCursor> exportDisplaced(Caller caller, String topic, int partition, String id) {
        return displaced.export(caller, new TopicPartition(topic, partition), id);
    }

    @Override
    public CompletionStage<Void> discardDisplaced(Caller caller, String topic, int partition, String id) {
        return displaced.discard(caller, new TopicPartition(topic, partition), id);
    }

    @Override
    public CompletionStage<Set<String>> authorizedOperations(Caller caller, String topic) {
        return Failures.wrap("Cannot describe topic " + topic, () -> {
            MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false).setIncludeTopicAuthorizedOperations(true)
                    .setTopics(List.of(new MetadataRequestTopic().setName(topic)));
            return router.send(caller, request, MetadataResponseData.class).thenApply(response -> {
                MetadataResponseTopic result = response.topics().iterator().next();
                Failures.check(result.errorCode(), null);
                return Utils.from32BitField(result.topicAuthorizedOperations()).stream().map(code -> AclOperation.fromCode(code).name())
                        .collect(Collectors.toUnmodifiableSet());
            });
        });
    }

    @Override
    public CompletionStage<TopicDefaults> defaults(Caller caller) {
        return Failures.wrap("Cannot read the defaults for topics", () -> replicationFactors.defaultFactor(caller).thenApply(factor -> {
            BrokerConfig broker = config.get();
            Map<String, String> configs = ConfigDescriber.topic(broker, Map.of()).stream().filter(entry -> entry.value() != null)
                    .collect(Collectors.toMap(entry -> entry.key().name(), ConfigDescriber.Entry::value));
            return new TopicDefaults(broker.intValue("num.partitions"), factor, configs, broker.flag("delete.topic.enable"));
        }));
    }

    @Override
    public CompletionStage<Void> validateSettings(Caller caller, String topic, Map<String, String> changes) {
        return Failures.wrap("Cannot change the configs of topic " + topic,
                () -> ConfigRequests.validate(router, caller, ConfigResource.Type.TOPIC, topic, changes));
    }

    @Override
    public CompletionStage<Page<Topic>> list(Caller caller, ListQuery query) {
        return Failures.wrap("Topics can't be listed", () -> {
            Page<String> names = ListPaging.page(router.visibleTopics(caller), name -> name, query);
            if (names.entries().isEmpty()) {
                return CompletableFuture.completedFuture(new Page<>(List.of(), names.total()));
            }
            return metadata(caller, names.entries()).thenApply(response -> new Page<>(response.topics().stream()
                    .filter(topic -> topic.errorCode() == 0) // skips a topic that has just been deleted
                    .map(TopicRequests::toTopic).toList(), names.total()));
        });
    }

    private CompletableFuture<MetadataResponseData> metadata(Caller caller, List<String> names) {
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false)
                .setTopics(names.stream().map(name -> new MetadataRequestTopic().setName(name)).toList());
        return router.send(caller, request, MetadataResponseData.class);
    }

    private static Topic toTopic(MetadataResponseTopic topic) {
        return new Topic(topic.name(), topic.topicId().toString(), topic.isInternal(), topic.partitions().size(),
                (int) topic.partitions().stream().filter(partition -> partition.leaderId() < 0).count());
    }

    @Override
    public CompletionStage<TopicDescription> describe(Caller caller, String topic) {
        return Failures.wrap("Topic " + topic + " can't be described", () -> metadata(caller, List.of(topic)).thenApply(response -> {
            MetadataResponseTopic result = response.topics().iterator().next();
            Failures.check(result.errorCode(), result.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code() ? "There is no topic " + topic : null);
            return new TopicDescription(result.name(), result.topicId().toString(), result.isInternal(), result.partitions().stream()
                    .map(partition -> new Partition(partition.partitionIndex(), partition.leaderId(), partition.leaderEpoch(),
                            partition.replicaNodes(), partition.isrNodes())).toList());
        }));
    }

    @Override
    public CompletionStage<List<Follower>> followersBehind(Caller caller, String topic) {
        return Failures.wrap("The follower lag of topic " + topic + " can't be read",
                () -> checkVisible(caller, List.of(topic)).thenCompose(visible -> overviews.laggingFollowers(router.topic(topic))));
    }

    @Override
    public CompletionStage<Void> create(Caller caller, NewTopic topic) {
        return Failures.wrap("Topic " + topic.name() + " can't be created", () -> {
            if (topic.replicationFactor() != (short) topic.replicationFactor()) {
                throw Errors.INVALID_REPLICATION_FACTOR.exception("The replication factor " + topic.replicationFactor() + " is out of range");
            }
            CreatableTopic creatable = new CreatableTopic().setName(topic.name()).setNumPartitions(topic.partitions())
                    .setReplicationFactor((short) topic.replicationFactor());
            topic.settings().forEach((name, value) -> creatable.configs().add(new CreatableTopicConfig().setName(name).setValue(value)));
            CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
            request.topics().add(creatable);
            return router.send(caller, request, CreateTopicsResponseData.class).thenAccept(response ->
                    response.topics().forEach(result -> Failures.check(result.errorCode(), result.errorMessage())));
        });
    }

    @Override
    public CompletionStage<Void> delete(Caller caller, String topic) {
        return Failures.wrap("Topic " + topic + " can't be deleted", () -> {
            DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTimeoutMs(TIMEOUT_MS)
                    .setTopics(List.of(new DeleteTopicState().setName(topic)));
            return router.send(caller, request, DeleteTopicsResponseData.class).thenAccept(response ->
                    response.responses().forEach(result -> Failures.check(result.errorCode(), result.errorMessage())));
        });
    }

    @Override
    public CompletionStage<Void> addPartitions(Caller caller, String topic, int total) {
        return Failures.wrap("The partition count of topic " + topic + " can't be increased to " + total, () -> {
            CreatePartitionsRequestData request = new CreatePartitionsRequestData().setTimeoutMs(TIMEOUT_MS);
            request.topics().add(new CreatePartitionsTopic().setName(topic).setCount(total).setAssignments(null));
            return router.send(caller, request, CreatePartitionsResponseData.class).thenAccept(response ->
                    response.results().forEach(result -> Failures.check(result.errorCode(), result.errorMessage())));
        });
    }

    @Override
    public CompletionStage<List<Setting>> settings(Caller caller, String topic) {
        return Failures.wrap("The configs of topic " + topic + " can't be read",
                () -> ConfigRequests.describe(router, caller, ConfigResource.Type.TOPIC, topic));
    }

    @Override
    public CompletionStage<Void> alterSettings(Caller caller, String topic, Map<String, String> changes) {
        return Failures.wrap("The configs of topic " + topic + " can't be altered",
                () -> ConfigRequests.alter(router, caller, ConfigResource.Type.TOPIC, topic, changes));
    }

    @Override
    public CompletionStage<Void> electLeader(Caller caller, String topic, int partition, boolean unclean) {
        return Failures.wrap("No leader can be elected for partition " + topic + "-" + partition, () -> {
            ElectLeadersRequestData request = new ElectLeadersRequestData().setElectionType(unclean ? UNCLEAN : PREFERRED).setTimeoutMs(TIMEOUT_MS);
            request.topicPartitions().add(new TopicPartitions().setTopic(topic).setPartitions(List.of(partition)));
            return router.send(caller, request, ElectLeadersResponseData.class).thenAccept(response -> {
                Failures.check(response.errorCode(), null);
                response.replicaElectionResults().forEach(results -> results.partitionResult()
                        .forEach(result -> Failures.check(result.errorCode(), result.errorMessage())));
            });
        });
    }

    @Override
    public CompletionStage<ReplicaPlan> planReplicas(Caller caller, Collection<String> topics) {
        return Failures.wrap("The increase of the replication factor can't be previewed",
                () -> checkVisible(caller, topics).thenCompose(names -> replicationFactors.plan(caller, names)));
    }

    @Override
    public CompletionStage<ReplicaPlan> addReplicas(Caller caller, Collection<String> topics) {
        return Failures.wrap("The replication factor can't be increased",
                () -> checkVisible(caller, topics).thenCompose(names -> replicationFactors.addReplicas(caller, names)));
    }

    /**
     * Returns the given topic names, or all that the caller may see if none is given. Fails if a given topic does not exist or the caller may not
     * see it.
     */
    private CompletableFuture<List<String>> checkVisible(Caller caller, Collection<String> topics) {
        List<String> names = topics.isEmpty() ? router.visibleTopics(caller).toList() : List.copyOf(topics);
        return metadata(caller, names).thenApply(response -> {
            if (!topics.isEmpty()) {
                response.topics().forEach(topic -> Failures.check(topic.errorCode(),
                        topic.errorCode() == Errors.UNKNOWN_TOPIC_OR_PARTITION.code() ? "There is no topic " + topic.name() : null));
            }
            return names;
        });
    }
}
