package org.milena.broker.operation;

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
import org.milena.broker.cluster.FeatureLevel;
import org.milena.broker.group.OffsetsTopic;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.Routing;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * The cluster as one node: sends each request to the broker that the routing of its API names, according to the metadata image. A topic, partition or
 * broker that does not exist fails the request with Kafka's error for it. Thread-safe.
 */
final class Addresses implements Node {

    private final ApiRegistry apis;
    private final Supplier<MetadataImage> metadata;
    private final Function<Caller, NameLimits> limits;
    private final int hereId;
    private final Node here;
    private final IntFunction<Node> others;
    private final FeatureLevel features;

    /**
     * @param limits which names a caller may see
     * @param hereId this broker's {@code node.id}
     * @param others by their ids
     */
    Addresses(ApiRegistry apis, Supplier<MetadataImage> metadata, Function<Caller, NameLimits> limits, int hereId, Node here,
              IntFunction<Node> others, FeatureLevel features) {
        this.apis = apis;
        this.metadata = metadata;
        this.limits = limits;
        this.hereId = hereId;
        this.here = here;
        this.others = others;
        this.features = features;
    }

    MetadataImage image() {
        return metadata.get();
    }

    /** The names of all topics that the caller may see. */
    Stream<String> topics(Caller caller) {
        return image().topicsByName().keySet().stream().filter(limits(caller).topics());
    }

    /** If false, no share group exists, and a coordinator may be of a release that does not know their requests. */
    boolean mayHaveShareGroups() {
        return image().topic(OffsetsTopic.NAME) != null && features.olderBrokers().isEmpty();
    }

    /** These addresses for a request that affects all topics of a group, but is not sent to its coordinator. */
    Node affectingGroup(Caller caller, String group) {
        return new TopicLimitGuard(this, here, limits(caller), List.of(Resource.group(group)), mayHaveShareGroups());
    }

    /** Which names the caller may see. */
    NameLimits limits(Caller caller) {
        return limits.apply(caller);
    }

    @Override
    public <R extends ApiMessage> CompletableFuture<R> ask(Caller caller, ApiMessage request, Class<R> response) {
        Api<ApiMessage, ?> api = apis.of(request);
        Routing<ApiMessage> routing = api.routing();
        if (routing instanceof Routing.Addressed) {
            throw new IllegalArgumentException(api.spec().name() + " must be sent to a particular broker");
        }
        if (routing instanceof Routing.Leader<ApiMessage> leader) {
            TopicPartition partition = leader.partition().apply(request);
            return leader(partition.topic(), partition.partition()).ask(caller, request, response);
        }
        if (routing instanceof Routing.Coordinator<ApiMessage> coordinator && coordinator.key().apply(request) != null) {
            List<Resource> affected = api.access().affectedOwners().apply(request);
            return coordinator(caller, coordinator.type(), coordinator.key().apply(request))
                    .thenCompose(broker -> new TopicLimitGuard(broker, here, limits(caller), affected, mayHaveShareGroups())
                            .ask(caller, request, response));
        }
        return here.ask(caller, request, response); // this broker forwards what only the controller can serve
    }

    private CompletableFuture<Node> coordinator(Caller caller, CoordinatorType type, String key) {
        return coordinatorId(caller, type, key).thenApply(this::broker);
    }

    /** FindCoordinator creates the coordinators' topic if there is none. */
    CompletableFuture<Integer> coordinatorId(Caller caller, CoordinatorType type, String key) {
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setKeyType(type.id()).setCoordinatorKeys(List.of(key));
        return ask(caller, request, FindCoordinatorResponseData.class).thenApply(response -> {
            FindCoordinatorResponseData.Coordinator found = response.coordinators().get(0);
            Failures.check(found.errorCode(), found.errorMessage());
            return found.nodeId();
        });
    }

    Node broker(int id) {
        if (id == hereId) {
            return here;
        }
        Set<Integer> known = image().brokers().stream().map(BrokerImage::id).collect(Collectors.toCollection(TreeSet::new));
        if (known.contains(id)) {
            return others.apply(id);
        }
        throw Errors.BROKER_NOT_AVAILABLE.exception("There is no broker " + id + "; the cluster has " + known);
    }

    /** Of the whole cluster. */
    List<Node> brokers() {
        return image().brokers().stream().map(broker -> broker(broker.id())).toList();
    }

    Node leader(String topic, int partition) {
        TopicImage found = topic(topic);
        if (partition < 0 || partition >= found.partitions().size()) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("Topic " + topic + " has no partition " + partition + ": it has "
                    + found.partitions().size() + " partition(s), numbered from 0");
        }
        PartitionImage image = found.partitions().get(partition);
        if (image.leader() < 0) {
            throw Errors.LEADER_NOT_AVAILABLE.exception("Partition " + topic + "-" + partition + " has no leader: none of its replicas is available");
        }
        return broker(image.leader());
    }

    TopicImage topic(String name) {
        TopicImage found = image().topic(name);
        if (found == null) {
            throw Errors.UNKNOWN_TOPIC_OR_PARTITION.exception("There is no topic " + name);
        }
        return found;
    }
}
