package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** Tests partition reassignment through Kafka's AlterPartitionReassignments and ListPartitionReassignments requests. */
class ReassignmentTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final SimCluster cluster = new SimCluster(new Random(1), 4);

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    private PartitionImage partition() {
        return controller().image().topic("orders").partitions().get(0);
    }

    private void create(int minIsr, Integer... replicas) {
        cluster.world.advance(2_000);
        CreatableTopic topic = new CreatableTopic().setName("orders").setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreateTopicsRequestData.CreatableReplicaAssignment().setPartitionIndex(0).setBrokerIds(List.of(replicas)));
        topic.configs().add(new CreatableTopicConfig().setName("min.insync.replicas").setValue(String.valueOf(minIsr)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(topic);
        CompletableFuture<CreateTopicsResponseData> response = controller().topics.createTopics(request);
        cluster.world.advance(1_000);
        assertThat(response.join().topics().find("orders").errorCode()).isZero();
        assertThat(partition().isr()).containsExactlyInAnyOrder(replicas);
    }

    /** Appends each value and asserts that all in-sync replicas acknowledge it. */
    private void send(String... values) {
        for (String value : values) {
            CompletableFuture<Void> sent = new CompletableFuture<>();
            cluster.node(partition().leader()).replicas.partition("orders", 0).append(MemoryRecords.withRecords(Compression.NONE,
                    new SimpleRecord(value.getBytes(StandardCharsets.UTF_8))).buffer(), AppendOrigin.CLIENT, -1, error -> {
                        if (error == null) {
                            sent.complete(null);
                        } else {
                            sent.completeExceptionally(error);
                        }
                    });
            cluster.world.advance(200);
            assertThat(sent).as(value).isCompleted();
        }
    }

    private Map<Long, String> records(int node) {
        PartitionLog log = cluster.node(node).log(ORDERS);
        return LogEntry.values(log, log.logEndOffset());
    }

    private List<Integer> brokersWithLog() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.replicas.held().size() > 0).map(node -> node.id).toList();
    }

    /** Sends a reassignment request. Null {@code replicas} cancel the ongoing reassignment. */
    private ReassignablePartitionResponse reassign(boolean mayChangeFactor, Integer... replicas) {
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData()
                .setAllowReplicationFactorChange(mayChangeFactor);
        request.topics().add(new ReassignableTopic().setName("orders").setPartitions(List.of(new ReassignablePartition().setPartitionIndex(0)
                .setReplicas(replicas == null ? null : Arrays.asList(replicas)))));
        CompletableFuture<AlterPartitionReassignmentsResponseData> response = controller().topics.alterPartitionReassignments(request);
        cluster.world.advance(0);
        return response.join().responses().get(0).partitions().get(0);
    }

    private void reassignTo(Integer... replicas) {
        ReassignablePartitionResponse result = reassign(true, replicas);
        assertThat(result.errorCode()).as(result.errorMessage()).isZero();
    }

    private List<OngoingPartitionReassignment> ongoing() {
        ListPartitionReassignmentsResponseData all = controller().topics.listPartitionReassignments(new ListPartitionReassignmentsRequestData()
                .setTopics(null));
        ListPartitionReassignmentsResponseData named = controller().topics.listPartitionReassignments(new ListPartitionReassignmentsRequestData()
                .setTopics(List.of(new ListPartitionReassignmentsTopics().setName("orders").setPartitionIndexes(List.of(0, 7)),
                        new ListPartitionReassignmentsTopics().setName("gone").setPartitionIndexes(List.of(0)))));
        assertThat(named).isEqualTo(all);
        return all.topics().isEmpty() ? List.of() : all.topics().get(0).partitions();
    }

    @Test
    void aReassignmentCopiesTheRecordsAndDeletesTheOldReplicas() {
        create(1, 1, 2);
        send("a", "b");
        cluster.cut(1, 3); // The new replicas cannot fetch yet.
        cluster.cut(1, 4);
        reassignTo(3, 4);
        cluster.world.advance(3_000);
        assertThat(ongoing()).containsExactly(new OngoingPartitionReassignment().setPartitionIndex(0).setReplicas(List.of(3, 4, 1, 2))
                .setAddingReplicas(List.of(3, 4)).setRemovingReplicas(List.of(1, 2)));
        send("c");
        cluster.heal();
        cluster.world.advance(5_000);
        assertThat(ongoing()).isEmpty();
        assertThat(partition().replicas()).containsExactly(3, 4);
        assertThat(partition().isr()).containsExactlyInAnyOrder(3, 4);
        assertThat(partition().leader()).isEqualTo(3);
        assertThat(brokersWithLog()).containsExactly(3, 4);
        send("d");
        assertThat(records(3)).isEqualTo(Map.of(0L, "a", 1L, "b", 2L, "c", 3L, "d")).isEqualTo(records(4));
    }

    @Test
    void anOfflineBrokerDeletesItsRemovedReplicaWhenItRestarts() {
        create(1, 1, 2, 3);
        send("a");
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        reassignTo(1, 2);
        cluster.world.advance(1_000);
        assertThat(partition().replicas()).containsExactly(1, 2);
        cluster.node(3).start();
        cluster.world.advance(5_000);
        assertThat(brokersWithLog()).containsExactly(1, 2);
    }

    @Test
    void removingTheLeadersReplicaElectsAnInSyncReplica() {
        create(1, 1, 2, 3);
        send("a");
        reassignTo(2);
        cluster.world.advance(1_000);
        assertThat(partition()).satisfies(state -> assertThat(List.of(state.leader(), state.replicas(), state.isr()))
                .containsExactly(2, List.of(2), List.of(2)));
        assertThat(brokersWithLog()).containsExactly(2);
        send("b");
        assertThat(records(2)).isEqualTo(Map.of(0L, "a", 1L, "b"));
        reassignTo(1, 2);
        cluster.world.advance(3_000);
        assertThat(partition().isr()).as("a removed replica can be added again").containsExactlyInAnyOrder(1, 2);
        assertThat(records(1)).isEqualTo(records(2));
    }

    @Test
    void aCancelledReassignmentRestoresTheOriginalReplicas() {
        create(1, 1, 2);
        send("a");
        assertThat(reassign(true, (Integer[]) null).errorCode()).isEqualTo(Errors.NO_REASSIGNMENT_IN_PROGRESS.code());
        cluster.cut(1, 4);
        reassignTo(3, 4);
        cluster.world.advance(3_000);
        assertThat(partition().isr()).as("one of the two new replicas has caught up").containsExactlyInAnyOrder(1, 2, 3);
        assertThat(reassign(true, (Integer[]) null).errorCode()).isZero();
        cluster.heal();
        cluster.world.advance(3_000);
        assertThat(ongoing()).isEmpty();
        assertThat(partition().replicas()).containsExactly(1, 2);
        assertThat(partition().isr()).containsExactlyInAnyOrder(1, 2);
        assertThat(brokersWithLog()).containsExactly(1, 2);
        send("b");
    }

    @Test
    void aNewTargetReplacesTheOngoingReassignment() {
        create(1, 1);
        send("a");
        cluster.cut(1, 4);
        reassignTo(4);
        cluster.world.advance(2_000);
        reassignTo(2);
        assertThat(ongoing().get(0).replicas()).as("broker 4 is dropped, as it is not in the ISR").containsExactly(2, 1);
        cluster.heal();
        cluster.world.advance(3_000);
        assertThat(partition().replicas()).containsExactly(2);
        assertThat(brokersWithLog()).containsExactly(2);
    }

    /** With min.insync.replicas=2, an acknowledged record is on two brokers. A reassignment must not leave it on only one. */
    @Test
    void oldReplicasStayUntilEnoughTargetReplicasAreInSync() {
        create(2, 1, 2, 3);
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        send("a");
        reassignTo(4, 3);
        cluster.world.advance(5_000);
        assertThat(partition().isr()).containsExactlyInAnyOrder(1, 2, 4);
        assertThat(ongoing()).hasSize(1);
        cluster.node(3).start();
        cluster.world.advance(5_000);
        assertThat(ongoing()).isEmpty();
        assertThat(partition().isr()).containsExactlyInAnyOrder(3, 4);
    }

    @Test
    void newReplicasStayAfterACancellationUntilEnoughOthersAreInSync() {
        create(2, 1, 2);
        cluster.node(2).kill();
        cluster.world.advance(5_000);
        reassignTo(3, 2);
        cluster.world.advance(5_000);
        send("a");
        assertThat(reassign(true, (Integer[]) null).errorCode()).isZero();
        cluster.world.advance(1_000);
        assertThat(partition().isr()).as("both replicas that have the record").containsExactlyInAnyOrder(1, 3);
        cluster.node(2).start();
        cluster.world.advance(5_000);
        assertThat(ongoing()).isEmpty();
        assertThat(partition().replicas()).containsExactlyInAnyOrder(1, 2);
        assertThat(records(2)).isEqualTo(Map.of(0L, "a"));
    }

    @Test
    void aNewControllerCompletesTheReassignment() {
        create(1, 1);
        send("a");
        cluster.cut(1, 2);
        reassignTo(2);
        cluster.world.advance(1_000);
        SimNode oldController = controller();
        oldController.beginShutdown();
        cluster.world.advance(2_000);
        oldController.kill();
        oldController.start();
        cluster.heal();
        cluster.world.advance(10_000);
        assertThat(controller()).isNotSameAs(oldController);
        assertThat(ongoing()).isEmpty();
        assertThat(partition().replicas()).containsExactly(2);
        assertThat(records(2)).isEqualTo(Map.of(0L, "a"));
    }

    @Test
    void invalidReassignmentsAreRejectedWithKafkasMessages() {
        create(1, 1, 2);
        List<List<Object>> errors = new ArrayList<>();
        for (ReassignablePartitionResponse rejected : List.of(reassign(true, 1, 9), reassign(true, 1, 1), reassign(true), reassign(false, 1, 2, 3))) {
            errors.add(List.of(Errors.forCode(rejected.errorCode()), rejected.errorMessage()));
        }
        assertThat(errors).containsExactly(
                List.of(Errors.INVALID_REPLICA_ASSIGNMENT, "The manual partition assignment includes broker 9, but no such broker is registered."),
                List.of(Errors.INVALID_REPLICA_ASSIGNMENT, "The manual partition assignment includes the broker 1 more than once."),
                List.of(Errors.INVALID_REPLICA_ASSIGNMENT, "The manual partition assignment includes an empty replica list."),
                List.of(Errors.INVALID_REPLICATION_FACTOR, "The replication factor is changed from 2 to 3"));
        assertThat(ongoing()).isEmpty();
        assertThat(reassign(false, 1, 3).errorCode()).isZero();
    }
}
