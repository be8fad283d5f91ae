package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.BackupReport;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.HealthWarning;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.GrowingTopic;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicOperations.ReplicaPlan;
import org.milena.broker.health.ClusterHealth;
import org.milena.broker.health.TieredStorageAlerts;
import org.milena.broker.housekeeping.Pulse;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.SingleReplicaTopics;
import org.milena.broker.operation.BrokerReport;
import org.milena.broker.testing.Logged;
import org.milena.broker.time.BrokerClock;

/** Tests the operation that raises the replication factor of topics, such as those created while the cluster had one broker. */
class AddReplicasTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7");

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private TopicOperations topics;

    private <T> T get(CompletionStage<T> operation) {
        cluster.world.advance(2_000);
        return operation.toCompletableFuture().getNow(null);
    }

    private List<PartitionImage> partitions(String topic) {
        return cluster.node(1).image().topic(topic).partitions();
    }

    /** Appends a record to the partition and returns the size of its log. */
    private long fill(String topic, int index) {
        SimNode leader = cluster.node(partitions(topic).get(index).leader());
        leader.replicas.partition(topic, index).append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[100 * (index + 1)]))
                .buffer(), AppendOrigin.CLIENT, -1, error -> { });
        return leader.replicas.partition(topic, index).log().size();
    }

    @Test
    void topicsAreRaisedToTheDefaultReplicationFactor() {
        cluster.world.advance(2_000);
        topics = cluster.node(1).operations().topics();
        get(topics.create(ANNA, new NewTopic("bills", 2, 1, Map.of())));
        get(topics.create(ANNA, new NewTopic("orders", 3, 1, Map.of())));
        get(topics.create(ANNA, new NewTopic("pairs", 1, 2, Map.of())));
        get(topics.create(ANNA, new NewTopic("wide", 1, -1, Map.of())));
        long bills = IntStream.range(0, 2).mapToLong(index -> fill("bills", index)).sum();
        long orders = IntStream.range(0, 3).mapToLong(index -> fill("orders", index)).sum();
        long pairs = fill("pairs", 0);

        ReplicaPlan plan = get(topics.planReplicas(ANNA, List.of()));
        assertThat(plan).isEqualTo(new ReplicaPlan(3, List.of(new GrowingTopic("bills", 2, 2 * bills), new GrowingTopic("orders", 3, 2 * orders),
                new GrowingTopic("pairs", 1, pairs))));
        assertThat(List.of(plan.partitions(), plan.bytes())).isEqualTo(List.of(6, 2 * bills + 2 * orders + pairs));
        assertThat(partitions("orders")).as("a preview adds no replicas").allSatisfy(each -> assertThat(each.replicas()).hasSize(1));

        assertThat(get(topics.addReplicas(ANNA, List.of("bills")))).isEqualTo(new ReplicaPlan(3, List.of(new GrowingTopic("bills", 2, 2 * bills))));
        assertThat(get(topics.addReplicas(ANNA, List.of())).topics()).extracting(GrowingTopic::name).containsExactly("orders", "pairs");
        cluster.world.advance(5_000);
        for (String topic : List.of("bills", "orders", "pairs")) {
            assertThat(partitions(topic)).as(topic).allSatisfy(each -> assertThat(each.isr()).containsExactlyInAnyOrder(1, 2, 3));
        }
        assertThat(partitions("orders")).as("each broker leads some").extracting(PartitionImage::leader).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(get(topics.planReplicas(ANNA, List.of()))).isEqualTo(new ReplicaPlan(3, List.of()));
        assertThatThrownBy(() -> get(topics.planReplicas(ANNA, List.of("gone"))))
                .hasRootCauseMessage("The increase of the replication factor can't be previewed: There is no topic gone");
    }

    @Test
    void theLogAndTheReadinessCheckNameTopicsWithOneReplica() {
        BrokerStatus status = new BrokerStatus();
        try (Logged log = new Logged("org.milena.broker.controller.role.PeriodicChecks")) {
            cluster.world.advance(2_000);
            topics = cluster.node(1).operations().topics();
            get(topics.create(ANNA, new NewTopic("bills", 1, 1, Map.of())));
            get(topics.create(ANNA, new NewTopic("pairs", 1, 2, Map.of())));
            new BrokerReport(cluster.node(1).metadata(), null, null, null, new Pulse(BrokerClock.SYSTEM), List.of(), ClusterHealth.STANDALONE,
                    () -> TieredStorageAlerts.NONE, () -> BackupReport.OFF, () -> BrokerStatus.Check.up(Map.of())).register(status);
            assertThat(status.readiness().get("topics")).isEqualTo(new BrokerStatus.Check(true, Map.of(
                    "replication factor 1, so one disk failure loses their records", "bills. " + SingleReplicaTopics.ADVICE)));
            assertThat(status.readiness().get("topics").warnings()).containsExactly(new HealthWarning(HealthWarning.Code.SINGLE_REPLICA, "bills"));
            cluster.world.advance(40_000);
            SimNode other = cluster.node(cluster.node(1).image().controllerId() % 3 + 1);
            other.kill();
            cluster.world.advance(40_000);
            other.start();
            cluster.world.advance(40_000);
            assertThat(log.messages()).filteredOn(message -> message.contains("replication factor 1"))
                    .containsExactly("These topics have replication factor 1 "
                            + "although the cluster has 3 brokers, so one disk failure loses their records: bills. " + SingleReplicaTopics.ADVICE);
        }
        get(cluster.node(1).operations().topics().addReplicas(ANNA, List.of()));
        assertThat(status.readiness().get("topics")).isEqualTo(BrokerStatus.Check.up(Map.of()));
    }

    @Test
    void aLongListOfTopicsIsTruncated() {
        assertThat(SingleReplicaTopics.summarize(List.of("a", "b"))).isEqualTo("a, b");
        assertThat(SingleReplicaTopics.summarize(IntStream.range(0, 50).mapToObj(String::valueOf).toList())).startsWith("0, 1, ")
                .endsWith(", 19 and 30 more");
    }
}
