package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.replication.Partition;
import org.milena.testing.Seeds;

/**
 * Tests that a flush reaches the disks of all electable replicas, so that the records behind an XA vote or a transaction's decision survive a power
 * failure of all brokers.
 */
class DurableReplicasTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private SimCluster cluster;

    private void create(Random random) {
        cluster = new SimCluster(random, 3);
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) 3));
        SimNode controller = cluster.nodes.stream().filter(node -> node.image().controllerId() == node.id).findAny().orElseThrow();
        CompletableFuture<CreateTopicsResponseData> response = controller.topics.createTopics(request);
        cluster.world.advance(1_000);
        assertThat(response.join().topics().find("orders").errorCode()).isZero();
    }

    private PartitionImage state() {
        return cluster.nodes.stream().filter(SimNode::isResponsive).findAny().orElseThrow().image().topic("orders").partitions().get(0);
    }

    private Partition leader() {
        return cluster.node(state().leader()).replicas.partition("orders", 0);
    }

    private void send(String value) {
        leader().append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(value.getBytes(StandardCharsets.UTF_8))).buffer(),
                AppendOrigin.CLIENT, -1,
                error -> { });
        cluster.world.advance(200);
    }

    private CompletableFuture<Void> flush() {
        SimNode node = cluster.node(state().leader());
        CompletableFuture<Void> flushed = leader().flush();
        node.serveFlushes();
        cluster.world.advance(200);
        return flushed;
    }

    private void cutPowerEverywhere(Random random) {
        cluster.nodes.forEach(node -> node.powerCut(random));
        cluster.nodes.forEach(SimNode::start);
        cluster.world.advance(10_000);
    }

    @Test
    void flushedRecordsSurviveAPowerCutOfAllBrokers() throws Exception {
        Seeds.forEach(10, 100, random -> {
            create(random);
            send("a");
            assertThat(flush()).isCompleted();
            cutPowerEverywhere(random);
            assertThat(LogEntry.values(leader().log(), leader().highWatermark())).containsValue("a");
        });
    }

    @Test
    void aRestartedReplicaFlushesBeforeItRejoinsTheIsr() {
        create(new Random(1));
        int restarted = state().leader() % 3 + 1;
        cluster.node(restarted).kill();
        cluster.world.advance(5_000);
        send("a");
        assertThat(flush()).isCompleted();
        cluster.node(restarted).start();
        cluster.world.advance(5_000);
        assertThat(state().isr()).contains(restarted);
        assertThat(cluster.node(restarted).log(ORDERS).recoveryPoint()).isEqualTo(1);
    }

    @Test
    void aFlushFailsOnALeaderThatWasReplaced() {
        create(new Random(1));
        SimNode oldLeader = cluster.node(state().leader());
        Partition stale = leader();
        cluster.nodes.stream().filter(node -> node != oldLeader).forEach(node -> {
            cluster.cut(oldLeader.id, node.id);
            cluster.cut(node.id, oldLeader.id);
        });
        oldLeader.setStoreUnreachable(true);
        cluster.world.advance(10_000);
        assertThat(stale.online()).as("the old leader does not know that it was replaced").isTrue();
        CompletableFuture<Void> flushed = stale.flush();
        oldLeader.serveFlushes();
        cluster.world.advance(10_000);
        assertThat(flushed).isCompletedExceptionally();
    }
}
