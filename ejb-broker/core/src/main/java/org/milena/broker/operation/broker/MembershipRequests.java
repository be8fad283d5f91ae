package org.milena.broker.operation.broker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.broker.api.operation.BrokerOperations.Member;
import org.milena.broker.api.operation.BrokerOperations.MemberState;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.operation.statistics.StatisticsSources;

/**
 * Lists the registered brokers (the cluster's members) with their state and load, and removes a broker with UnregisterBroker. Listing requires
 * permission to describe the cluster, which is checked by sending DescribeCluster. The load counts only the topics that the caller may see.
 *
 * @param localId        the id of this broker
 * @param sources        supplies the broker registrations and this broker's segment cache statistics
 * @param peerStatistics fetches the segment cache statistics of the other brokers
 */
public record MembershipRequests(RequestRouter router, int localId, StatisticsSources sources, PeerStatistics peerStatistics) {

    CompletableFuture<List<Member>> list(Caller caller) {
        return router.send(caller, new DescribeClusterRequestData(), DescribeClusterResponseData.class).thenCompose(response -> {
            Failures.check(response.errorCode(), response.errorMessage());
            return peerStatistics.caches();
        }).thenApply(caches -> members(caller, caches));
    }

    private List<Member> members(Caller caller, Map<Integer, CacheUse> caches) {
        Map<Integer, Integer> leaders = new HashMap<>();
        Map<Integer, Integer> replicas = new HashMap<>();
        Map<Integer, Integer> outOfSync = new HashMap<>();
        MetadataImage image = router.image();
        for (String topic : image.topicsByName().keySet().stream().filter(router.limits(caller).topics()).toList()) {
            for (PartitionImage partition : image.topic(topic).partitions()) {
                leaders.merge(partition.leader(), 1, Integer::sum);
                for (int replica : partition.replicas()) {
                    replicas.merge(replica, 1, Integer::sum);
                    outOfSync.merge(replica, partition.isr().contains(replica) ? 0 : 1, Integer::sum);
                }
            }
        }
        return sources.members().get().stream().map(broker -> {
            int id = broker.member().id();
            return new Member(id, state(broker), leaders.getOrDefault(id, 0), replicas.getOrDefault(id, 0), outOfSync.getOrDefault(id, 0),
                    id == localId ? sources.cache().get() : caches.get(id));
        }).toList();
    }

    /** {@code AWAY} means that the broker's heartbeats have stopped although it was not shut down. */
    private static MemberState state(MemberStatus broker) {
        return switch (broker.member().state()) {
            case STOPPED -> MemberState.STOPPED;
            case STARTING -> broker.isAlive() ? MemberState.STARTING : MemberState.AWAY;
            case ACTIVE -> broker.isAlive() ? MemberState.UP : MemberState.AWAY;
        };
    }

    CompletableFuture<Void> unregister(Caller caller, int broker) {
        return router.send(caller, new UnregisterBrokerRequestData().setBrokerId(broker), UnregisterBrokerResponseData.class)
                .thenAccept(response -> Failures.check(response.errorCode(), response.errorMessage()));
    }
}
