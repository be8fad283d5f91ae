package org.milena.broker;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.access.AccessControl;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.Membership.MemberStatus;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.transaction.NameClaims;
import org.milena.broker.handler.transaction.ResourceManagerNames;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.housekeeping.Housekeeping;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metrics.LeaderOffsets;
import org.milena.broker.operation.Operations;
import org.milena.broker.platform.Caching;
import org.milena.broker.replication.ReplicaManager;
import org.milena.broker.time.Timer;
import org.milena.broker.transaction.OtherCoordinators;
import org.milena.broker.transaction.ProducerIds;
import org.milena.broker.transaction.TransactionDurability;
import org.milena.broker.transaction.TransactionMarkers;

/**
 * Everything that differs between a standalone broker and a member of a cluster. An instance has loaded the metadata when its constructor returns.
 * The methods are listed in the order of the stages that call them.
 */
sealed interface Topology permits Standalone, Clustered {

    /** How the transaction coordinator reaches the partitions of a transaction, and the coordinators of other transactions. */
    record TransactionRouting(TransactionMarkers markers, TransactionDurability durability, OtherCoordinators coordinators) {
    }

    ReplicaManager replicas();

    TopicAdministration topics();

    InterBrokerSender peers();

    ClusterHealth health();

    /** All registered brokers, including this one and those that are offline. */
    List<MemberStatus> members();

    /** Removes an incarnation of another broker from the cluster. Blocks; returns false if the broker has replicas or has restarted. */
    boolean unregister(int broker, long incarnation);

    /** An upper bound of the producer ids that other brokers have allocated; -1 if there are none. */
    long highestForeignProducerId();

    /** The bytes that this broker has fetched as a follower. */
    long fetchedBytes();

    /** The unclean leader elections that this broker has held as the controller. */
    long uncleanElections();

    /** See {@link Caching.Replication#members}. */
    Map<List<Integer>, Integer> cacheMembers();

    LeaderOffsets leaderOffsets();

    /** Completes when the metadata image has everything that is in the metadata store now. A standalone broker's always has. */
    default CompletableFuture<Void> catchUp() {
        return CompletableFuture.completedFuture(null);
    }

    /** The arguments serve the partitions that this broker leads. */
    TransactionRouting routeTransactions(TransactionMarkers markers, TransactionDurability durability);

    /** Schedules the periodic checks of replication. */
    void scheduleReviews(Housekeeping housekeeping);

    /** Keeps the users up to date with changes made at other brokers. */
    void followUsers(AccessControl access);

    /** @param names the resource manager names in use at this broker */
    NameClaims nameClaims(ResourceManagerNames names);

    void registerInterBrokerApis(ApiRegistry apis, Operations operations, TransactionStage transactions);

    /** Advertises the open listeners. From now on the broker can lead and follow. */
    void activate(BrokerImage self, ProducerIds producerIds);

    /** See {@link Broker#leave}. */
    void leave(Timer timer);
}
