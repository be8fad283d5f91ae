package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Map;
import java.util.Random;
import java.util.logging.Level;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.log.Disk;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.testing.Logged;

/** A follower catches up without a restart of its broker, or reports why it does not. */
class FollowerProgressTest {

    private static final String TOPIC = "orders";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of());
    private final SimTopics topics = new SimTopics(cluster);
    private final SimNode follower = cluster.node(3);

    private void writeBatchOfTen() {
        topics.write(TOPIC, IntStream.range(0, 10).mapToObj(i -> new SimpleRecord(Utils.utf8("größe-" + i))).toArray(SimpleRecord[]::new));
    }

    @ParameterizedTest(name = "the replica was offline rather than new: {0}")
    @ValueSource(booleans = {false, true})
    void theLogStartOffsetIsInsideABatch(boolean wasOffline) {
        topics.create(TOPIC, 1, 2);
        if (wasOffline) {
            topics.reassign(TOPIC, 1, 2, 3);
            cluster.world.advance(2_000);
            writeBatchOfTen();
            follower.kill();
            cluster.world.advance(5_000);
        } else {
            writeBatchOfTen();
        }
        writeBatchOfTen();
        writeBatchOfTen();
        topics.leader(TOPIC).log().advanceLogStart(17);

        if (wasOffline) {
            follower.start();
        } else {
            topics.reassign(TOPIC, 1, 2, 3);
        }
        cluster.world.advance(5_000);

        assertThat(topics.state(TOPIC).isr()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(follower.log(PARTITION)).extracting(PartitionLog::logStartOffset, PartitionLog::logEndOffset).containsExactly(17L, 30L);
        follower.kill();
        follower.start();
        cluster.world.advance(5_000);
        assertThat(follower.log(PARTITION)).extracting(PartitionLog::logStartOffset, PartitionLog::logEndOffset).containsExactly(17L, 30L);
    }

    @Test
    void aTopicIsRecreatedWhileTheBrokerIsPaused() {
        topics.create(TOPIC, 3, 1, 2);
        topics.write(TOPIC, "alt");
        follower.hang();
        cluster.world.advance(5_000);
        topics.delete(TOPIC);
        topics.create(TOPIC, 3, 1, 2);
        topics.write(TOPIC, "neu");

        follower.resume();
        cluster.world.advance(5_000);

        assertThat(topics.state(TOPIC).isr()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(LogEntry.values(follower.log(PARTITION), 1).values()).containsExactly("neu");
        assertThat(follower.deletedTopicIds()).isEmpty();
    }

    @Test
    void aLogThatCannotBeCreatedIsReportedAndRetried() {
        topics.create(TOPIC, 1, 2);
        follower.disk().fault((operation, file) -> {
            if (operation == SimulatedDisk.Operation.WRITE && file.startsWith("/logs/orders-0")) {
                throw full();
            }
        });
        topics.reassign(TOPIC, 1, 2, 3);
        cluster.world.advance(15_000);
        assertThat(follower.replicas.stalledReplicas()).singleElement().satisfies(stalled ->
                assertThat(stalled.reason()).contains("its log cannot be opened", "is full"));

        follower.disk().fault((operation, file) -> { });
        follower.setSpace(SimNode.Space.AMPLE);
        cluster.world.advance(5_000);

        assertThat(topics.state(TOPIC).isr()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(follower.replicas.stalledReplicas()).isEmpty();
    }

    private static IOException full() {
        return new Disk.FullException("No space left on device", null);
    }

    @Test
    void followersThatCannotReachTheirLeaderWarnOnceAndReportWhenTheyResume() {
        topics.create(TOPIC, 2, 3);
        topics.create("payments", 2, 3);
        try (Logged log = new Logged("org.milena.broker.replication.StalledReplicas")) {
            cluster.world.advance(20_000);
            assertThat(log.messages()).as("of idle followers").isEmpty();

            cluster.cut(3, 2);
            cluster.world.advance(30_000);
            assertThat(follower.replicas.stalledReplicas()).extracting(stalled -> stalled.partition().topic()).containsExactly(TOPIC, "payments");
            assertThat(log.messages()).singleElement().asString().contains("orders-0", "payments-0", "from leader 2", "the leader cannot be reached");

            cluster.heal();
            cluster.world.advance(5_000);
            assertThat(follower.replicas.stalledReplicas()).isEmpty();
            assertThat(log.levels()).containsExactly(Level.WARNING, Level.INFO);
        }
    }
}
