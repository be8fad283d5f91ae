package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.FollowedPartition;
import org.milena.broker.replication.Partition;

/** Tests when a follower serves consumers (KIP-392), and when it redirects them to the leader. */
class ReadableFollowerTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private Partition leader;
    private int follower;
    private int other;

    @BeforeEach
    void create() {
        cluster.world.advance(5_000);
        cluster.node(1).operations().topics().create(new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7"), new NewTopic("orders", 1, 3, Map.of()));
        cluster.world.advance(2_000);
        List<Integer> replicas = cluster.node(1).image().topic("orders").partitions().get(0).replicas();
        leader = cluster.node(replicas.get(0)).replicas.partition("orders", 0);
        follower = replicas.get(1);
        other = replicas.get(2);
        append();
        cluster.world.advance(2_000);
    }

    private void append() {
        leader.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, -1, error -> { });
    }

    private FollowedPartition readable(long offset) {
        return cluster.node(follower).replicas.readableFollower(cluster.node(follower).image().topic("orders"), 0, offset);
    }

    @Test
    void aWaitingConsumerIsWokenExactlyWhenTheHighWatermarkAdvances() {
        AtomicInteger woken = new AtomicInteger();
        readable(1).addWaiter(woken::incrementAndGet);
        cluster.node(other).threads().hang();
        append();
        cluster.world.advance(200);
        assertThat(readable(1).log().logEndOffset()).isEqualTo(2);
        assertThat(readable(1).highWatermark()).isOne();
        assertThat(woken).hasValue(0);

        cluster.node(other).threads().resume();
        cluster.world.advance(50);
        assertThat(readable(1).highWatermark()).isEqualTo(2);
        assertThat(woken).hasValue(1);
    }

    @Test
    void aFollowerLeavesOffsetsBeyondItsLogToTheLeader() {
        assertThat(readable(0)).isNotNull();
        assertThat(readable(2)).isNull();
        assertThat(leader.followersAt(1)).containsExactlyInAnyOrder(follower, other);
        assertThat(leader.followersAt(2)).isEmpty();
    }

    @Test
    void anIsolatedFollowerStopsServingConsumers() {
        cluster.isolate(follower);
        append();
        cluster.world.advance(11_000);
        assertThat(readable(1)).isNull();
        assertThat(leader.followersAt(1)).containsExactly(other);
    }
}
