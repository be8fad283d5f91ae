package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.SingleReplicaTopics;

/** Tests replication and leader failover with three simulated brokers that share a metadata store. */
class ReplicationTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    private PartitionImage partition() {
        return controller().image().topic("orders").partitions().get(0);
    }

    private void create() {
        create(3);
    }

    private void create(int replicas) {
        cluster.world.advance(2_000);
        create("orders", replicas);
    }

    private void create(String topic, int replicas) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(new CreatableTopic().setName(topic).setNumPartitions(1).setReplicationFactor((short) replicas));
        CompletableFuture<CreateTopicsResponseData> response = controller().topics.createTopics(request);
        cluster.world.advance(1_000);
        assertThat(response.join().topics().find(topic).errorCode()).isZero();
    }

    /** Appends with acks=all. The future completes once the record is committed. */
    private CompletableFuture<Void> send(String value) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        SimNode leader = cluster.node(partition().leader());
        leader.replicas.partition("orders", 0)
                .append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(value.getBytes(StandardCharsets.UTF_8)))
                .buffer(), AppendOrigin.CLIENT, -1, error -> {
                    if (error == null) {
                        sent.complete(null);
                    } else {
                        sent.completeExceptionally(error);
                    }
                });
        return sent;
    }

    @Test
    void aRecordIsCommittedWhenAllInSyncReplicasHaveIt() {
        create();
        assertThat(partition().replicas()).hasSize(3);
        CompletableFuture<Void> sent = send("a");
        assertThat(sent).isNotDone();
        cluster.world.advance(200);
        assertThat(sent).isCompleted();
        cluster.nodes.forEach(node -> assertThat(node.replicas.held()).as("node " + node.id).hasSize(1));
    }

    @Test
    void anotherInSyncReplicaIsElectedWhenTheLeaderDies() {
        create();
        CompletableFuture<Void> before = send("a");
        cluster.world.advance(200);
        assertThat(before).isCompleted();
        PartitionImage first = partition();
        cluster.node(first.leader()).kill();
        cluster.world.advance(5_000);
        assertThat(partition().leader()).isNotEqualTo(first.leader()).isNotNegative();
        assertThat(partition().leaderEpoch()).isGreaterThan(first.leaderEpoch());
        CompletableFuture<Void> after = send("b");
        cluster.world.advance(200);
        assertThat(after).isCompleted();
        cluster.node(first.leader()).start();
        cluster.world.advance(5_000);
        assertThat(partition().isr()).as("the old leader has caught up").hasSize(3);
    }

    @Test
    void aReplacedLeaderDoesNotResumeWhenItsSuccessorDies() {
        create(2);
        SimNode oldLeader = cluster.node(partition().leader());
        oldLeader.setStoreUnreachable(true);
        cluster.world.advance(10_000);
        int successor = cluster.nodes.stream().filter(node -> node != oldLeader).findAny().orElseThrow().image().topic("orders").partitions().get(0)
                .leader();
        assertThat(successor).isNotEqualTo(oldLeader.id).isNotNegative();
        cluster.node(successor).kill();
        cluster.world.advance(10_000);
        oldLeader.setStoreUnreachable(false);
        cluster.world.advance(5_000);
        assertThat(oldLeader.image().topic("orders").partitions().get(0).leader()).isNegative();
        assertThatThrownBy(() -> oldLeader.replicas.partition("orders", 0)).isInstanceOf(NotLeaderOrFollowerException.class);
    }

    @Test
    void anotherReplicaIsElectedWhenTheLeadersDiskFails() {
        create();
        PartitionImage first = partition();
        SimNode oldLeader = cluster.node(first.leader());
        oldLeader.breakDisk();
        assertThatThrownBy(() -> send("a")).isInstanceOf(KafkaStorageException.class);
        cluster.world.advance(1_200); // housekeeping checks the directories every second
        assertThat(partition().leader()).isNotEqualTo(oldLeader.id).isNotNegative();
        assertThat(partition().isr()).as("without waiting for replica.lag.time.max.ms").hasSize(2).doesNotContain(oldLeader.id);
        CompletableFuture<Void> sent = send("b");
        cluster.world.advance(40_000);
        assertThat(sent).isCompleted();
        assertThat(partition().leader()).as("the broker is alive, but its replica is offline").isNotEqualTo(oldLeader.id);
    }

    /** By its last fetch the follower is caught up. If it rejoined the ISR, every flush would fail, and with it every recovery of XA branches. */
    @Test
    void aFollowerWithAFailedDiskStaysOutOfTheIsrOfAnIdlePartition() {
        create();
        SimNode follower = cluster.node(partition().replicas().get(1));
        follower.breakDisk();
        assertThatThrownBy(() -> follower.log(new TopicPartition("orders", 0)).append(MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, partition().leaderEpoch(), null))
                .isInstanceOf(KafkaStorageException.class);
        cluster.world.advance(5_000);
        assertThat(partition().isr()).hasSize(2).doesNotContain(follower.id);
    }

    @Test
    void leadershipLeavesABrokerWithLowDiskSpaceAndReturnsWhenSpaceIsFreed() {
        create();
        SimNode first = cluster.node(partition().leader());
        first.setSpace(SimNode.Space.LOW);
        cluster.world.advance(40_000);
        assertThat(partition().leader()).isNotEqualTo(first.id).isNotNegative();
        assertThat(partition().isr()).as("replication continues").hasSize(3);
        first.setSpace(SimNode.Space.SUFFICIENT);
        cluster.world.advance(40_000);
        assertThat(partition().leader()).isEqualTo(first.id);
    }

    @Test
    void aFollowerWithAFullDiskLeavesTheIsrButThePartitionKeepsALeader() {
        create();
        SimNode full = cluster.node(partition().replicas().get(1));
        full.setSpace(SimNode.Space.CRITICAL);
        cluster.world.advance(5_000);
        assertThat(partition().isr()).as("although it is caught up").hasSize(2).doesNotContain(full.id);
        full.setSpace(SimNode.Space.SUFFICIENT);
        cluster.world.advance(5_000);
        assertThat(partition().isr()).hasSize(3);

        cluster.nodes.forEach(node -> node.setSpace(SimNode.Space.CRITICAL));
        cluster.world.advance(3_000);
        assertThat(partition().leader()).as("if all disks are full, records can still be read and deleted").isNotNegative();
    }

    private void append(String value) {
        cluster.node(partition().leader()).replicas.partition("orders", 0).append(
                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(value.getBytes(StandardCharsets.UTF_8))).buffer(), AppendOrigin.CLIENT,
                        1,
                error -> { });
    }

    private Map<Long, String> records(int node) {
        PartitionLog log = cluster.node(node).log(new TopicPartition("orders", 0));
        return LogEntry.values(log, log.logEndOffset());
    }

    @Test
    void aFollowerTruncatesItsLogBeforeItFetchesFromANewLeader() {
        // The controller is not the leader here, because a new controller would elect whichever replica reports first.
        new SimTopics(cluster).create("orders", 2, 3, 1);
        PartitionImage first = partition();
        int shorter = first.replicas().get(1);
        int longer = first.replicas().get(2);
        append("both");
        cluster.world.advance(200);
        cluster.cut(first.leader(), shorter);
        append("one");
        append("two");
        cluster.world.advance(200);
        assertThat(records(longer)).hasSize(3);
        assertThat(records(shorter)).hasSize(1);
        cluster.node(first.leader()).kill();
        cluster.heal();
        cluster.world.advance(5_000);
        assertThat(partition().leader()).as("the first remaining replica in the ISR").isEqualTo(shorter);
        append("three");
        cluster.world.advance(500);
        assertThat(records(longer)).isEqualTo(Map.of(0L, "both", 1L, "three")).isEqualTo(records(shorter));
    }

    @Test
    void afterAPowerCutABrokerIsNotElectedIfAnotherHasAllRecords() {
        create();
        CompletableFuture<Void> sent = send("a");
        cluster.world.advance(200);
        assertThat(sent).isCompleted();
        int first = partition().leader();
        cluster.node(first).powerCut(new Random(1));
        cluster.node(first).start();
        cluster.world.advance(5_000);
        assertThat(partition().leader()).isNotEqualTo(first);
        cluster.nodes.forEach(node -> assertThat(records(node.id)).as("node " + node.id).isEqualTo(Map.of(0L, "a")));
    }

    /** The broker restarts before its session expires, and its partition is reassigned at the same moment. */
    @Test
    void afterAPowerCutABrokerDoesNotLeadBeforeTheControllerKnowsOfIt() {
        cluster.world.advance(2_000);
        int controller = controller().id;
        int first = controller % 3 + 1;
        CreateTopicsRequestData creation = new CreateTopicsRequestData().setTimeoutMs(10_000);
        CreatableTopic topic = new CreatableTopic().setName("orders").setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setPartitionIndex(0).setBrokerIds(List.of(first, controller, first % 3 + 1)));
        creation.topics().add(topic);
        controller().topics.createTopics(creation);
        cluster.world.advance(1_000);
        CompletableFuture<Void> sent = send("a");
        cluster.world.advance(200);
        assertThat(sent).isCompleted();
        // Advances to just after a heartbeat.
        cluster.world.advance(Membership.HEARTBEAT_INTERVAL_MS - cluster.world.nanoTime() / 1_000_000 % Membership.HEARTBEAT_INTERVAL_MS + 10);
        cluster.node(first).powerCut(new Random(1));
        cluster.node(first).start();
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData()
                .setTopics(List.of(new ReassignableTopic().setName("orders")
                .setPartitions(List.of(new ReassignablePartition().setPartitionIndex(0).setReplicas(List.of(first, controller))))));
        controller().topics.alterPartitionReassignments(request);
        cluster.world.advance(5_000);
        assertThat(partition().replicas()).containsExactlyInAnyOrder(first, controller);
        assertThat(records(controller)).isEqualTo(Map.of(0L, "a"));
        assertThat(records(first)).isEqualTo(Map.of(0L, "a"));
    }

    @Test
    void anIsolatedLeaderCommitsNoRecords() {
        create();
        int first = partition().leader();
        int other = first % 3 + 1;
        cluster.nodes.stream().filter(node -> node.id != first).forEach(node -> {
            cluster.cut(node.id, first);
            cluster.cut(first, node.id);
        });
        cluster.node(first).setStoreUnreachable(true);
        CompletableFuture<Void> pending = send("lost");
        cluster.world.advance(10_000);
        assertThat(pending.isDone() && !pending.isCompletedExceptionally()).isFalse();
        assertThat(cluster.node(other).image().topic("orders").partitions().get(0).leader()).isNotEqualTo(first);
        cluster.heal();
        cluster.node(first).setStoreUnreachable(false);
        cluster.world.advance(5_000);
        assertThat(pending).isCompletedExceptionally();
        assertThat(records(first)).isEmpty();
    }

    @Test
    void aReassignmentAddsAReplicaToAnUnreplicatedTopic() {
        cluster.world.advance(2_000);
        create(1);
        CompletableFuture<Void> sent = send("a");
        cluster.world.advance(100);
        assertThat(sent).isCompleted();
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData()
                .setTopics(List.of(new ReassignableTopic().setName("orders")
                .setPartitions(List.of(new ReassignablePartition().setPartitionIndex(0)
                        .setReplicas(List.of(partition().leader(), partition().leader() % 3 + 1))))));
        controller().topics.alterPartitionReassignments(request);
        cluster.world.advance(2_000);
        assertThat(partition().isr()).hasSize(2);
        assertThat(records(partition().replicas().get(1))).isEqualTo(Map.of(0L, "a"));
    }

    @Test
    void aPreferredElectionRestoresThePreferredLeader() {
        create();
        int preferred = partition().replicas().get(0);
        cluster.node(preferred).kill();
        cluster.world.advance(5_000);
        cluster.node(preferred).start();
        cluster.world.advance(5_000);
        assertThat(partition().leader()).isNotEqualTo(preferred);
        CompletableFuture<ElectLeadersResponseData> response = controller().topics.electLeaders(new ElectLeadersRequestData()
                .setElectionType((byte) 0).setTopicPartitions(null));
        cluster.world.advance(1_000);
        assertThat(response.join().replicaElectionResults()).hasSize(1);
        assertThat(partition().leader()).isEqualTo(preferred);
        assertThat(send("a")).satisfies(sent -> {
            cluster.world.advance(500);
            assertThat(sent).isCompleted();
        });
    }

    @Test
    void preferredLeadersAreRestoredAndInternalTopicsGainReplicasAutomatically() {
        cluster.world.advance(2_000);
        create("__consumer_offsets", 1);
        create("orders", 3);
        assertThat(SingleReplicaTopics.internalTopics(controller().image())).containsExactly("__consumer_offsets");
        int preferred = partition().replicas().get(0);
        cluster.node(preferred).kill();
        cluster.world.advance(5_000);
        cluster.node(preferred).start();
        cluster.world.advance(5_000);
        assertThat(partition().leader()).isNotEqualTo(preferred);
        cluster.world.advance(40_000);
        assertThat(partition().leader()).isEqualTo(preferred);
        assertThat(controller().image().topic("__consumer_offsets").partitions().get(0).isr()).hasSize(3);
        assertThat(SingleReplicaTopics.internalTopics(controller().image())).isEmpty();
    }
}
