package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.Partition;

/** Tests that followers of idle partitions send few fetch requests, and that these long polls delay no other partition. */
class IdleFollowersTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("replica.lag.time.max.ms", "2000"));

    private void create(String name, Integer... replicas) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        CreatableTopic topic = new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setPartitionIndex(0).setBrokerIds(List.of(replicas)));
        request.topics().add(topic);
        cluster.node(1).sendRequest(request);
    }

    @Test
    void anIdleFollowerFetchesAtMostTwicePerSecondFromEachLeader() {
        cluster.world.advance(2_000);
        create("a", 1, 2, 3);
        create("b", 2, 3, 1);
        create("c", 3, 1, 2);
        cluster.world.advance(5_000);
        List<FetchRequestData> fetches = new ArrayList<>();
        cluster.requestObserver = request -> {
            if (request instanceof FetchRequestData fetch) {
                fetches.add(fetch);
            }
        };
        cluster.world.advance(10_000);
        assertThat(fetches).as("fetches of two followers from each of three leaders in ten seconds").hasSizeBetween(60, 120);
    }

    @Test
    void theFirstRecordOfANewPartitionDoesNotWaitForAnIdleFetch() {
        cluster.world.advance(2_000);
        create("idle", 1, 2, 3);
        for (int i = 0; i < 20; i++) {
            cluster.world.advance(2_000 + 37 * i);
            String topic = "new-" + i;
            create(topic, 1, 2, 3);
            Partition led = null;
            while (led == null) {
                cluster.world.advance(1);
                led = cluster.node(1).replicas.led(topic, 0);
            }
            CompletableFuture<Void> sent = new CompletableFuture<>();
            led.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord("a".getBytes(StandardCharsets.UTF_8))).buffer(),
                    AppendOrigin.CLIENT, -1, error -> sent.complete(null));
            cluster.world.advance(100); // An idle fetch waits for 500 ms.
            assertThat(sent).as("the record in " + topic).isCompleted();
        }
    }

    /** Creates 20 partitions that broker 1 leads, and lets them become idle. */
    private void createIdlePartitions() {
        cluster.world.advance(2_000);
        for (int i = 0; i < 20; i++) {
            create("idle-" + i, 1, 2, 3);
        }
        cluster.world.advance(8_000);
    }

    private CompletableFuture<Void> append(String topic) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        cluster.node(1).replicas.led(topic, 0).append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(),
                AppendOrigin.CLIENT, -1, error -> sent.complete(error == null ? null : fail(error)));
        return sent;
    }

    @Test
    void aWriteToAnIdlePartitionIsReplicatedAtOnceAndKeepsTheIsr() {
        createIdlePartitions();
        long version = cluster.node(1).image().topic("idle-7").partitions().get(0).version();
        for (int i = 0; i < 10; i++) {
            cluster.world.advance(3_000 + 437 * i);
            CompletableFuture<Void> sent = append("idle-7");
            cluster.node(1).replicas.led("idle-7", 0).reviewFollowers();
            cluster.world.advance(50);
            assertThat(sent).isCompleted();
        }
        assertThat(cluster.node(1).image().topic("idle-7").partitions().get(0).version()).as("the ISR never changed").isEqualTo(version);
    }

    @Test
    void idlePartitionsKeepTheirLeaseOnlyWhileFollowersFetch() {
        createIdlePartitions();
        List<Partition> led = IntStream.range(0, 20).mapToObj(i -> cluster.node(1).replicas.led("idle-" + i, 0)).toList();
        cluster.nodes.forEach(node -> node.setStoreUnreachable(true));
        for (int i = 0; i < 100; i++) {
            cluster.world.advance(200);
            assertThat(led).allMatch(Partition::isLeading);
        }
        cluster.isolate(1);
        cluster.world.advance(Membership.MIN_SESSION_TIMEOUT_MS + 1_000);

        assertThat(led).noneMatch(Partition::isLeading);
    }

    @Test
    void followersOfIdlePartitionsAdvanceTheirLogStartOffset() {
        createIdlePartitions();
        append("idle-3");
        cluster.world.advance(3_000);
        TopicPartition partition = new TopicPartition("idle-3", 0);
        cluster.node(1).log(partition).advanceLogStart(1);
        cluster.world.advance(7_000);

        assertThat(cluster.nodes).allSatisfy(node -> assertThat(node.log(partition).logStartOffset()).isEqualTo(1));
    }

    @Test
    void anIdlePartitionIsReviewedAgainWhenItsFollowersFallBehind() {
        createIdlePartitions();
        Partition led = cluster.node(1).replicas.led("idle-7", 0);
        assertThat(led.needsReview()).isFalse();
        append("idle-7");
        assertThat(led.needsReview()).as("while the append waits").isTrue();
        cluster.world.advance(100);
        assertThat(led.needsReview()).isFalse();
        led.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, 1, error -> { });
        assertThat(led.needsReview()).as("after an append that waits for no follower").isTrue();
    }
}
