package org.milena.broker.handler.admin;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Listener;
import org.apache.kafka.common.message.DescribeQuorumResponseData.Node;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.message.DescribeQuorumResponseData.TopicData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.AdvertisedBrokers;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage.Address;
import org.milena.broker.metadata.MetadataImage.BrokerImage;

/**
 * DescribeQuorum (key 55, KIP-595), by which tools find the active controller and tell KRaft from ZooKeeper. Milena keeps its metadata in a
 * database and has no quorum. The controller is reported as the leader, and every live broker as a voter, because any of them can become the
 * controller. They share the database, so all have the same log end offset: its number of metadata changes.
 */
final class DescribeQuorumHandler implements RequestHandler<DescribeQuorumRequestData> {

    private static final short FIRST_VERSION_WITH_NODES = 2;

    private final MetadataCache cache;
    private final Supplier<Optional<ClusterView>> cluster;

    /** @param cluster empty on a standalone broker */
    DescribeQuorumHandler(MetadataCache cache, Supplier<Optional<ClusterView>> cluster) {
        this.cache = cache;
        this.cluster = cluster;
    }

    Api<DescribeQuorumRequestData, DescribeQuorumResponseData> api() {
        return new Api<>(ApiSpec.of(ApiKeys.DESCRIBE_QUORUM, 0, 2),
                Routing.anyBroker(),
                AccessRule.onCluster(Operation.MONITOR),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                this);
    }

    @Override
    public void handle(RequestContext context, DescribeQuorumRequestData request) {
        AdvertisedBrokers brokers = new AdvertisedBrokers(context, cache.image());
        if (!namesOnlyTheMetadataPartition(request)) {
            context.reply(DescribeQuorumRequest.getPartitionLevelErrorResponse(request, Errors.UNKNOWN_TOPIC_OR_PARTITION));
        } else if (brokers.live().stream().noneMatch(broker -> broker.id() == brokers.controllerId())) {
            context.reply(DescribeQuorumRequest.getPartitionLevelErrorResponse(request, Errors.LEADER_NOT_AVAILABLE));
        } else {
            DescribeQuorumResponseData response = new DescribeQuorumResponseData().setErrorMessage(null);
            response.topics().add(new TopicData().setTopicName(Topic.CLUSTER_METADATA_TOPIC_NAME).setPartitions(List.of(quorum(brokers))));
            if (context.apiVersion() >= FIRST_VERSION_WITH_NODES) {
                brokers.live().forEach(broker -> response.nodes().add(node(broker, brokers.addressOf(broker))));
            }
            context.reply(response);
        }
    }

    private static boolean namesOnlyTheMetadataPartition(DescribeQuorumRequestData request) {
        return request.equals(DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
    }

    private PartitionData quorum(AdvertisedBrokers brokers) {
        Optional<ClusterView> view = cluster.get();
        long endOffset = view.map(ClusterView::changeNumber).orElse(brokers.image().version());
        int epoch = view.map(ClusterView::controllerEpoch).orElse(0L).intValue();
        List<ReplicaState> voters =
                brokers.live().stream().map(broker -> new ReplicaState().setReplicaId(broker.id()).setLogEndOffset(endOffset)).toList();
        return new PartitionData().setErrorMessage(null).setLeaderId(brokers.controllerId()).setLeaderEpoch(epoch).setHighWatermark(endOffset)
                .setCurrentVoters(voters);
    }

    private static Node node(BrokerImage broker, Address address) {
        Node node = new Node().setNodeId(broker.id());
        node.listeners().add(new Listener().setName(address.listener()).setHost(address.host()).setPort(address.port()));
        return node;
    }
}
