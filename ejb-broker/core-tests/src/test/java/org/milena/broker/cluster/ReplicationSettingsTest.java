package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.Proves;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** Tests the effect of the replication configs in a cluster of three brokers. */
class ReplicationSettingsTest {

    private SimCluster cluster;

    private void create(Map<String, String> configs) {
        cluster = new SimCluster(new Random(1), 3, configs);
        cluster.world.advance(2_000);
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(new CreatableTopic().setName("orders").setNumPartitions(1).setReplicationFactor((short) 3));
        cluster.nodes.stream().filter(node -> node.image().controllerId() == node.id).findAny().orElseThrow().topics.createTopics(request);
        cluster.world.advance(1_000);
        assertThat(state().isr()).hasSize(3);
    }

    private PartitionImage state() {
        return cluster.nodes.stream().filter(SimNode::isResponsive).findAny().orElseThrow().image().topic("orders").partitions().get(0);
    }

    @Test
    @Proves("replica.lag.time.max.ms")
    void aFollowerLeavesTheIsrAfterTheMaximumLagTime() {
        create(Map.of("replica.lag.time.max.ms", "20000"));
        int leader = state().leader();
        int unreachable = leader % 3 + 1;
        cluster.cut(unreachable, leader);
        cluster.node(leader).replicas.partition("orders", 0).append(
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, 1, error -> { });
        cluster.world.advance(19_000);
        assertThat(state().isr()).hasSize(3);
        cluster.world.advance(3_000);
        assertThat(state().isr()).hasSize(2).doesNotContain(unreachable);
    }

    @Test
    @Proves({"replica.fetch.max.bytes", "replica.fetch.response.max.bytes"})
    void followersFetchWithTheConfiguredMaxBytes() {
        create(Map.of("replica.fetch.max.bytes", "2000", "replica.fetch.response.max.bytes", "5000"));
        Set<Integer> maxBytes = new TreeSet<>();
        cluster.requestObserver = request -> {
            if (request instanceof FetchRequestData fetch) {
                maxBytes.add(fetch.maxBytes());
                fetch.topics().forEach(topic -> topic.partitions().forEach(partition -> maxBytes.add(partition.partitionMaxBytes())));
            }
        };
        cluster.node(state().leader()).kill(); // The followers start new fetch sessions, which list their partitions.
        cluster.world.advance(5_000);
        assertThat(maxBytes).containsExactly(2_000, 5_000);
    }

    @Test
    void aFollowerWithZeroMaxBytesStillReceivesBatches() {
        create(Map.of("replica.fetch.max.bytes", "0"));
        cluster.node(state().leader()).replicas.partition("orders", 0).append(
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, 1, error -> { });
        cluster.world.advance(1_000);
        assertThat(cluster.nodes).allSatisfy(node -> assertThat(node.log(new TopicPartition("orders", 0)).logEndOffset()).isEqualTo(1));
    }

    @Test
    @Proves("auto.leader.rebalance.enable")
    void leadershipDoesNotReturnWithoutAutoLeaderRebalance() {
        create(Map.of("auto.leader.rebalance.enable", "false"));
        int preferred = state().replicas().get(0);
        cluster.node(preferred).kill();
        cluster.world.advance(5_000);
        int next = state().leader();
        cluster.node(preferred).start();
        cluster.world.advance(60_000);
        assertThat(state().isr()).hasSize(3);
        assertThat(state().leader()).isEqualTo(next).isNotEqualTo(preferred);
    }
}
