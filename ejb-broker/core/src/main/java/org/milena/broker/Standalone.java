package org.milena.broker;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.milena.broker.access.AccessControl;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.Member;
import org.milena.broker.cluster.Membership;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.cluster.NoPeers;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.transaction.NameClaims;
import org.milena.broker.handler.transaction.ResourceManagerNames;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.housekeeping.Housekeeping;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metrics.LeaderOffsets;
import org.milena.broker.operation.Operations;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.Timer;
import org.milena.broker.transaction.OtherCoordinators;
import org.milena.broker.transaction.ProducerIds;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.broker.transaction.TransactionMarkers;

/** A broker that has its metadata store to itself. It leads every partition, sends no heartbeats, and has no peers. */
final class Standalone implements Topology {

    private final ReplicaManager replicas;
    private final TopicAdministration topics;
    private final List<MemberStatus> members;

    Standalone(BrokerContext context, LogStage logs, String clusterId, Function<ReplicaManager, TopicAdministration> administration) {
        BrokerImage self = context.advertised(List.of());
        members = List.of(new MemberStatus(new Member(self.id(), 0, 0, Member.State.ACTIVE, List.of(), self.rack(), Membership.LEVEL), true));
        replicas = new ReplicaManager(logs.manager(), logs.diskSpace(), context.metadata()::image);
        topics = administration.apply(replicas);
        topics.start(clusterId, List.of(self));
    }

    @Override
    public ReplicaManager replicas() {
        return replicas;
    }

    @Override
    public TopicAdministration topics() {
        return topics;
    }

    @Override
    public InterBrokerSender peers() {
        return new NoPeers();
    }

    @Override
    public ClusterHealth health() {
        return ClusterHealth.STANDALONE;
    }

    @Override
    public List<MemberStatus> members() {
        return members;
    }

    @Override
    public boolean unregister(int broker, long incarnation) {
        return false;
    }

    @Override
    public long highestForeignProducerId() {
        return -1;
    }

    @Override
    public long fetchedBytes() {
        return 0;
    }

    @Override
    public long uncleanElections() {
        return 0;
    }

    @Override
    public Map<List<Integer>, Integer> cacheMembers() {
        return Map.of();
    }

    @Override
    public LeaderOffsets leaderOffsets() {
        return LeaderOffsets.STANDALONE;
    }

    @Override
    public TransactionRouting routeTransactions(TransactionMarkers markers, TransactionDurability durability) {
        return new TransactionRouting(markers, durability, OtherCoordinators.NONE);
    }

    @Override
    public void scheduleReviews(Housekeeping housekeeping) {
        // No partition has followers.
    }

    @Override
    public void followUsers(AccessControl access) {
        // Only this broker changes users.
    }

    @Override
    public NameClaims nameClaims(ResourceManagerNames names) {
        return NameClaims.standalone(names);
    }

    @Override
    public void registerInterBrokerApis(ApiRegistry apis, Operations operations, TransactionStage transactions) {
        // No other broker sends requests.
    }

    @Override
    public void activate(BrokerImage self, ProducerIds producerIds) {
        topics.advertise(List.of(self)).join();
    }

    @Override
    public void leave(Timer timer) {
        // No other broker can take over.
    }
}
