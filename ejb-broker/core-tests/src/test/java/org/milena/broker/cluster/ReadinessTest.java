package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.health.HeartbeatStatus;
import org.milena.broker.health.MemberHealth;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.operation.BrokerReport;
import org.milena.broker.replication.StartupCatchUp;
import org.milena.broker.testing.Logged;

/** A member of a cluster is ready when it serves clients and has caught up after its start, whatever happens to other brokers. */
class ReadinessTest {

    private static final long SETTLED_MS = 6_000;

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("min.insync.replicas", "2"));
    private final SimTopics topics = new SimTopics(cluster);

    /** The readiness of a broker's current incarnation. */
    private final class Probe {
        private final BrokerStatus status = new BrokerStatus();

        private Probe(int broker) {
            cluster.node(broker).broker().report().register(status);
        }

        private Check check() {
            return status.readiness().get(ClusterHealth.CHECK);
        }

        /** Probes every 10 ms, so that a moment of wrong readiness is noticed. */
        private void assertStays(boolean ready) {
            for (long ms = 0; ms < SETTLED_MS; ms += 10) {
                Check check = check();
                assertThat(check.up()).as("after %d ms: %s", ms, check).isEqualTo(ready);
                cluster.world.advance(10);
            }
        }

        private void assertBecomesReady() {
            cluster.world.advance(SETTLED_MS);
            assertStays(true);
        }

        private String reason() {
            return check().data().get("reason");
        }
    }

    private void kill(int... brokers) {
        for (int broker : brokers) {
            cluster.node(broker).kill();
        }
        cluster.world.advance(SETTLED_MS);
    }

    private Probe start(int broker) {
        cluster.node(broker).start();
        return new Probe(broker);
    }

    @Test
    void aBrokerIsUnreadyUntilItIsBackInTheIsrAndLaterLagDoesNotCount() {
        topics.create("orders", 1, 2, 3);
        kill(3);
        topics.write("orders", "Köln 5 €");
        cluster.cut(3, 1);
        Probe probe = start(3);
        probe.assertStays(false);
        assertThat(probe.reason()).contains("catching up", "orders-0");

        cluster.heal();
        probe.assertBecomesReady();
        assertThat(topics.state("orders").isr()).contains(3);

        cluster.cut(3, 1);
        topics.leader("orders").append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8("서울"))).buffer(),
                AppendOrigin.CLIENT, 1, error -> { });
        probe.assertStays(true);
        assertThat(topics.state("orders").isr()).doesNotContain(3);
    }

    @Test
    void aBrokerThatWasPausedUntilItLeftTheIsrCatchesUpLikeOneThatStarts() {
        topics.create("orders", 1, 2, 3);
        Probe paused = new Probe(3);
        Probe other = new Probe(2);
        paused.assertStays(true);
        other.assertStays(true);
        cluster.node(3).hang();
        cluster.world.advance(SETTLED_MS);
        topics.write("orders", "Köln 5 €");
        cluster.cut(3, 1);
        cluster.node(3).resume();
        cluster.world.advance(1_000);

        paused.assertStays(false);
        other.assertStays(true);

        cluster.heal();
        paused.assertBecomesReady();

        cluster.nodes.forEach(node -> node.setStoreUnreachable(true));
        cluster.world.advance(SETTLED_MS);
        cluster.nodes.forEach(node -> node.setStoreUnreachable(false));
        other.assertStays(true); // its lease has expired too, but it never left the ISR
    }

    @Test
    void anIsrEntryOfThePreviousIncarnationDoesNotCount() {
        topics.create("orders", 1, 2, 3);
        cluster.node(3).kill();
        cluster.cut(3, 1);
        start(3).assertStays(false);
    }

    @Test
    void aReplicaThatAReassignmentAddsDoesNotCount() {
        topics.create("orders", 1, 2);
        topics.write("orders", "Köln");
        cluster.cut(3, 1);
        topics.controller().sendRequest(new AlterPartitionReassignmentsRequestData().setTopics(List.of(new ReassignableTopic().setName("orders")
                .setPartitions(List.of(new ReassignablePartition().setReplicas(List.of(1, 2, 3)))))));
        cluster.world.advance(1_000);
        kill(3);
        start(3).assertBecomesReady();
        assertThat(topics.state("orders").reassignment().adding()).containsExactly(3);
    }

    /** As a StatefulSet does by default. Broker 1 starts first although only broker 3 has all records. */
    @Test
    void aWholeClusterStartsOneReadyBrokerAfterAnother() {
        topics.create("orders", 3, 2, 1);
        topics.create("single", 2);
        kill(1);
        topics.write("orders", "Köln");
        kill(2);
        kill(3);
        Probe first = start(1);
        first.assertBecomesReady();
        assertThat(first.check().data()).containsEntry(Check.WARNING, "Partitions of the cluster without a leader: 2");
        start(2).assertBecomesReady();
        start(3).assertBecomesReady();
        assertThat(cluster.isInSync()).isTrue();
        assertThat(first.check()).isEqualTo(Check.up(Map.of("active brokers", "3")));
    }

    @Test
    void brokersStayReadyWithoutTheDatabaseButNotOneThatAloneHasLostIt() {
        topics.create("orders", 1, 2, 3);
        Probe leader = new Probe(1);
        cluster.nodes.forEach(node -> node.setStoreUnreachable(true));
        leader.assertStays(true);
        new Probe(2).assertStays(true);

        cluster.node(2).setStoreUnreachable(false);
        cluster.node(3).setStoreUnreachable(false);
        cluster.world.advance(2 * SETTLED_MS);
        assertThat(leader.reason()).contains("serves none of its partitions");
        cluster.node(1).setStoreUnreachable(false);
        leader.assertBecomesReady();
    }

    @Test
    void aFencedBrokerIsUnready() {
        topics.create("orders", 1, 2, 3);
        Probe isolated = new Probe(1);
        Probe other = new Probe(2);
        isolated.assertStays(true);
        cluster.isolate(1);
        cluster.world.advance(Reachability.SESSIONS * Membership.MIN_SESSION_TIMEOUT_MS + SETTLED_MS);
        assertThat(isolated.reason()).contains("Broker 1 is fenced");
        other.assertStays(true);
        cluster.heal();
        isolated.assertBecomesReady();

        cluster.node(1).supersede();
        cluster.world.advance(Membership.HEARTBEAT_INTERVAL_MS);
        assertThat(isolated.reason()).contains("Another process has registered as broker 1");
    }

    @Test
    void aMissingLogCountsOnlyWhereNoOtherBrokerCanServeThePartition() {
        topics.create("orders", 1, 2);
        topics.create("single", 1);
        assertThat(health(1).isOnlyReplica(topics.state("single"))).isTrue();
        assertThat(health(1).isOnlyReplica(topics.state("orders"))).isFalse();
        assertThat(health(2).isOnlyReplica(topics.state("single"))).isFalse();
    }

    private MemberHealth health(int broker) {
        HeartbeatStatus heartbeats = new HeartbeatStatus(cluster.world, Membership.MIN_SESSION_TIMEOUT_MS);
        return new MemberHealth(cluster.node(broker).replicas, heartbeats, null, null, null);
    }

    @Test
    void aHeartbeatThatHangsCountsAsFailed() {
        BrokerReport report = cluster.node(1).broker().report();
        assertThat(report.heartbeatFailure()).isEmpty();
        cluster.node(1).hang();
        cluster.world.advance(SETTLED_MS);
        assertThat(report.heartbeatFailure()).contains("No response to a heartbeat for 6 s");
        cluster.node(1).resume();
        cluster.world.run();
        assertThat(report.heartbeatFailure()).isEmpty();
    }

    /** Each heartbeat rejoins with the same old image until the broker has read the new metadata. */
    @Test
    void onePauseIsLoggedOnce() {
        topics.create("orders", 1, 2, 3);
        SimNode paused = cluster.node(3);
        StartupCatchUp catchUp = new StartupCatchUp(paused.replicas);
        cluster.world.advance(SETTLED_MS);
        assertThat(catchUp.update()).isEmpty();
        MetadataImage before = paused.image();
        paused.hang();
        cluster.world.advance(SETTLED_MS);
        cluster.cut(3, 1);
        paused.resume();
        cluster.world.advance(1_000);

        try (Logged logged = new Logged(StartupCatchUp.class.getName())) {
            catchUp.rejoined(before);
            catchUp.rejoined(before);
            assertThat(logged.messages()).singleElement().asString().startsWith("Broker 3 missed its heartbeats");
        }
    }
}
