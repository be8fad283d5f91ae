package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;

/** Single scenarios that {@link DamageSimulation} meets rarely, or never because they need an operator. */
class DamagedReplicaTest {

    private static final String TOPIC = "orders";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final Path DIRECTORY = Path.of("/logs/orders-0");
    private static final Path SEGMENT = DIRECTORY.resolve("00000000000000000000.log");

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("milena.log.scrub.interval.ms", "4000"),
            new SimCaches(SimCaches.Mode.OFF, 1));
    private final SimTopics topics = new SimTopics(cluster);

    @BeforeEach
    void write() {
        topics.create(TOPIC, Map.of("min.insync.replicas", "2"), 1, 2, 3);
        List.of("first", "second", "third").forEach(value -> topics.write(TOPIC, value));
    }

    private void advance(int seconds) {
        for (int step = 0; step < seconds; step++) {
            cluster.world.advance(1_000);
            cluster.nodes.stream().filter(SimNode::isResponsive).forEach(node -> node.threads().execute(node::serveFlushes));
        }
    }

    private static void damageSecondRecord(SimNode node) {
        String content = new String(node.disk().content(SEGMENT), StandardCharsets.ISO_8859_1);
        node.disk().corrupt(SEGMENT, content.replace("second", "sekond").getBytes(StandardCharsets.ISO_8859_1));
    }

    private void stop(SimNode node) {
        node.beginShutdown();
        advance(1);
        node.shutDown();
    }

    private void startAcceptingLoss(SimNode node) throws IOException {
        node.disk().replace(DIRECTORY.resolve("milena-accept-loss"), new byte[0], true);
        node.start();
        advance(30);
    }

    private void assertAllReplicasHave(String... values) {
        assertThat(topics.state(TOPIC).isr()).containsExactlyInAnyOrder(1, 2, 3);
        for (SimNode node : cluster.nodes) {
            PartitionLog log = node.log(PARTITION);
            assertThat(LogEntry.values(log, log.logEndOffset()).values()).as("broker %d", node.id).containsExactly(values);
        }
    }

    @Test
    void aLossThatIsAcceptedAlthoughAnotherReplicaHasTheRecordIsUndone() throws IOException {
        SimNode node = cluster.node(1);
        stop(node);
        damageSecondRecord(node);

        startAcceptingLoss(node);

        assertAllReplicasHave("first", "second", "third");
    }

    @Test
    void withTheSameDamageEverywhereProducersContinueAndOneAcceptedLossReachesAllReplicas() throws IOException {
        cluster.nodes.forEach(DamagedReplicaTest::damageSecondRecord);
        advance(30);
        topics.write(TOPIC, "fourth");

        SimNode leader = cluster.node(topics.state(TOPIC).leader());
        stop(leader);
        startAcceptingLoss(leader);

        assertAllReplicasHave("first", "third", "fourth");
    }

    /** No follower can get past the damage, so none would ever be in sync again. */
    @Test
    void aLeaderThatIsAloneInTheIsrAndDamagedInItsLastRecordsYieldsToAnEligibleReplica() {
        cluster.node(3).kill();
        advance(60);
        stop(cluster.node(2));
        advance(5);
        assertThat(topics.state(TOPIC).eligible()).containsExactly(2);
        topics.leader(TOPIC).append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8("uncommitted"))).buffer(),
                AppendOrigin.CLIENT, 1, error -> { });
        String content = new String(cluster.node(1).disk().content(SEGMENT), StandardCharsets.ISO_8859_1);
        cluster.node(1).disk().corrupt(SEGMENT, content.replace("uncommitted", "unkommitted").getBytes(StandardCharsets.ISO_8859_1));
        cluster.node(2).start();
        cluster.node(3).start();
        advance(30);
        assertAllReplicasHave("first", "second", "third");
    }

    /** It restarts before the others notice, and may be the controller. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKilledLeaderWhoseDiskHasLostItsUnflushedRecordsIsNotElected(boolean areAllKilled) {
        List<SimNode> killed = areAllKilled ? cluster.nodes : List.of(cluster.node(1));
        killed.forEach(SimNode::kill);
        cluster.node(1).disk().corrupt(SEGMENT, new byte[0]);

        killed.forEach(SimNode::start);
        advance(15);

        assertAllReplicasHave("first", "second", "third");
    }
}
