package org.milena.broker.operation.routing;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.cluster.Feature;
import org.milena.broker.cluster.FeatureGate;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.Routing;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Routes each request to the broker that must serve it, according to the {@link Routing} of its API and the current metadata image: the partition
 * leader, the group or transaction coordinator, or otherwise this broker. A request for a particular broker must be sent to {@link #broker}.
 *
 * <p>If the topic, partition or broker does not exist, the methods throw the Kafka exception for that error instead of returning a failed future.
 * The router does not retry; {@link CoordinatorClient} adds retries for coordinators. Thread-safe.
 */
public final class RequestRouter implements RequestTarget {

    /** Sends the steps of a request that has been authorized and audited as a whole. They get no audit entries of their own. */
    public static final Caller STEP = new Caller("(server)", Caller.Origin.APPLICATION, null);

    private final ApiRegistry apis;
    private final Supplier<MetadataImage> metadata;
    private final Function<Caller, NameLimits> limits;
    private final int localId;
    private final RequestTarget localBroker;
    private final IntFunction<RequestTarget> remoteBrokers;
    private final FeatureGate features;

    /**
     * @param limits        returns the topic and group names that a caller may see
     * @param localId       this broker's {@code node.id}
     * @param remoteBrokers returns the target for another broker's id
     */
    public RequestRouter(ApiRegistry apis, Supplier<MetadataImage> metadata, Function<Caller, NameLimits> limits, int localId,
                         RequestTarget localBroker, IntFunction<RequestTarget> remoteBrokers, FeatureGate features) {
        this.apis = apis;
        this.metadata = metadata;
        this.limits = limits;
        this.localId = localId;
        this.localBroker = localBroker;
        this.remoteBrokers = remoteBrokers;
        this.features = features;
    }

    public MetadataImage image() {
        return metadata.get();
    }

    /** The names of all topics that the caller may see. */
    public Stream<String> visibleTopics(Caller caller) {
        return image().topicsByName().keySet().stream().filter(limits(caller).topics());
    }

    /**
     * Returns false if {@code __consumer_offsets} does not exist yet, or if some broker runs an earlier release. No share group exists in either
     * case. Callers must then not send share group requests, which a coordinator of an earlier release may not support.
     */
    public boolean mayHaveShareGroups() {
        return image().topic(OffsetsTopic.NAME) != null && features.isSupported(Feature.SHARE_GROUPS);
    }

    /** If false, no Streams group exists, and a coordinator may run a release that does not support StreamsGroupDescribe. */
    public boolean mayHaveStreamsGroups() {
        return image().topic(OffsetsTopic.NAME) != null && features.isSupported(Feature.STREAMS_GROUPS);
    }

    /**
     * Returns a target for a request that affects all topics of a group but does not go to its coordinator. The target is this router behind a
     * {@link TopicLimitGuard}, which refuses the request if the group uses a topic that the caller may not see.
     */
    public RequestTarget guardedForGroup(Caller caller, String group) {
        return new TopicLimitGuard(this, localBroker, limits(caller), List.of(Resource.group(group)), mayHaveShareGroups());
    }

    /** Returns the topic and group names that the caller may see. */
    public NameLimits limits(Caller caller) {
        return limits.apply(caller);
    }

    @Override
    public <R extends ApiMessage> CompletableFuture<R> send(Caller caller, ApiMessage request, Class<R> responseType) {
        Api<ApiMessage, ?> api = apis.of(request);
        Routing<ApiMessage> routing = api.routing();
        if (routing instanceof Routing.Addressed) {
            throw new IllegalArgumentException(api.spec().name() + " must be sent to a particular broker");
        }
        if (routing instanceof Routing.Leader<ApiMessage> leader) {
            TopicPartition partition = leader.partition().apply(request);
            return leader(partition.topic(), partition.partition()).send(caller, request, responseType);
        }
        if (routing instanceof Routing.Coordinator<ApiMessage> coordinator && coordinator.key().apply(request) != null) {
            List<Resource> affected = api.access().affectedOwners().apply(request);
            return coordinator(caller, coordinator.type(), coordinator.key().apply(request))
                    .thenCompose(broker -> new TopicLimitGuard(broker, localBroker, limits(caller), affected, mayHaveShareGroups())
                            .send(caller, request, responseType));
        }
        return localBroker.send(caller, request, responseType); // if only the controller can serve the request, this broker forwards it
    }

    private CompletableFuture<RequestTarget> coordinator(Caller caller, CoordinatorType type, String key) {
        return coordinatorId(caller, type, key).thenApply(this::broker);
    }

    /** Sends FindCoordinator, which creates the coordinator's internal topic if it does not exist. */
    public CompletableFuture<Integer> coordinatorId(Caller caller, CoordinatorType type, String key) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of(key));
        return send(caller, request, FindCoordinatorResponseData.class).thenApply(response -> {
            FindCoordinatorResponseData.Coordinator coordinator = response.coordinators().get(0);
            if (coordinator.errorCode() == Errors.COORDINATOR_NOT_AVAILABLE.code()) {
                throw new CoordinatorNotFoundException();
            }
            Failures.check(coordinator.errorCode(), coordinator.errorMessage());
            return coordinator.nodeId();
        });
    }

    /** Returns the target for a live broker, or throws BROKER_NOT_AVAILABLE. */
    public RequestTarget broker(int id) {
        if (id == localId) {
            return localBroker;
        }
        Set<Integer> liveBrokers = image().brokers().stream().map(BrokerImage::id).collect(Collectors.toCollection(TreeSet::new));
        if (liveBrokers.contains(id)) {
            return remoteBrokers.apply(id);
        }
        throw Errors.BROKER_NOT_AVAILABLE.exception("There is no broker " + id + "; the cluster has " + liveBrokers);
    }

    /** Returns the targets for all live brokers, including this one. */
    List<RequestTarget> brokers() {
        return image().brokers().stream().map(broker -> broker(broker.id())).toList();
    }

    /** Returns the target for the partition's leader, or throws UNKNOWN_TOPIC_OR_PARTITION, LEADER_NOT_AVAILABLE or BROKER_NOT_AVAILABLE. */
    public RequestTarget leader(String topic, int partition) {
        TopicImage topicImage = topic(topic);
        if (partition < 0 || partition >= topicImage.partitions().size()) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("Topic " + topic + " has no partition " + partition + ": it has "
                    + topicImage.partitions().size() + " partition(s), numbered from 0");
        }
        PartitionImage partitionImage = topicImage.partitions().get(partition);
        if (partitionImage.leader() < 0) {
            throw Errors.LEADER_NOT_AVAILABLE.exception("Partition " + topic + "-" + partition + " has no leader: none of its replicas is available");
        }
        return broker(partitionImage.leader());
    }

    /** Whether every leader supports version 1 of DescribeBacklogs. */
    public boolean supportsMaxTimestamps() {
        return features.isSupported(Feature.BACKLOG_TIMESTAMPS);
    }

    /** Whether every broker knows the waiting records of share groups. */
    public boolean supportsQueueOptions() {
        return features.isSupported(Feature.QUEUE_OPTIONS);
    }

    /** Returns this router or, while a leader may not know the requests for unfinished records, this broker, which refuses them with the cause. */
    public RequestTarget forQueueOptions() {
        return supportsQueueOptions() ? this : localBroker;
    }

    /** Whether every broker serves FinishRecords. */
    public boolean supportsFinishRecords() {
        return features.isSupported(Feature.FINISH_RECORDS);
    }

    /** Returns the target for this broker. */
    public RequestTarget local() {
        return localBroker;
    }

    /** Returns the topic's metadata, or throws UNKNOWN_TOPIC_OR_PARTITION. */
    public TopicImage topic(String name) {
        TopicImage topic = image().topic(name);
        if (topic == null) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("There is no topic " + name);
        }
        return topic;
    }
}
