package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfigCollection;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.config.Proves;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** Tests that new and lagging replicas stay within the replication throttles that {@code kafka-reassign-partitions} sets. */
class ReplicationQuotaTest {

    private static final int BATCH_BYTES = 10_000;

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("replica.fetch.max.bytes", "20000"));

    private SimNode controller() {
        return cluster.nodes.stream().filter(node -> node.isResponsive() && node.image().controllerId() == node.id).findAny().orElseThrow();
    }

    private PartitionImage partition(String topic) {
        return controller().image().topic(topic).partitions().get(0);
    }

    @SuppressWarnings("unchecked")
    private <T extends ApiMessage> T sendToController(ApiMessage request) {
        CompletableFuture<ApiMessage> response = controller().sendRequest(request);
        cluster.world.advance(100);
        return (T) response.join();
    }

    private void create(String topic, Integer... replicas) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        CreatableTopic creatable = new CreatableTopic().setName(topic).setNumPartitions(-1).setReplicationFactor((short) -1);
        creatable.assignments().add(new CreateTopicsRequestData.CreatableReplicaAssignment().setPartitionIndex(0).setBrokerIds(List.of(replicas)));
        request.topics().add(creatable);
        CreateTopicsResponseData response = sendToController(request);
        assertThat(response.topics()).allSatisfy(each -> assertThat(each.errorCode()).isZero());
        cluster.world.advance(1_000);
    }

    /** Appends the batches. The future completes once all in-sync replicas have them. */
    private CompletableFuture<Void> fill(String topic, int batches) {
        CompletableFuture<Void> last = new CompletableFuture<>();
        for (int i = 0; i < batches; i++) {
            boolean isLast = i == batches - 1;
            cluster.node(partition(topic).leader()).replicas.partition(topic, 0).append(MemoryRecords.withRecords(Compression.NONE,
                    new SimpleRecord(new byte[BATCH_BYTES])).buffer(), AppendOrigin.CLIENT, -1, error -> {
                        if (isLast && error == null) {
                            last.complete(null);
                        }
                    });
        }
        return last;
    }

    private void alterConfig(ConfigResource.Type type, String name, String key, String value) {
        AlterableConfigCollection configs = new AlterableConfigCollection();
        configs.add(new AlterableConfig().setName(key).setValue(value).setConfigOperation((byte) 0));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(new AlterConfigsResource().setResourceType(type.id()).setResourceName(name).setConfigs(configs));
        IncrementalAlterConfigsResponseData response = sendToController(request);
        assertThat(response.responses()).allSatisfy(each -> assertThat(each.errorMessage()).isNull());
    }

    private void reassign(String topic, Integer... replicas) {
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData().setTimeoutMs(10_000);
        request.topics().add(new ReassignableTopic().setName(topic).setPartitions(List.of(new ReassignablePartition().setPartitionIndex(0)
                .setReplicas(Arrays.asList(replicas)))));
        AlterPartitionReassignmentsResponseData response = sendToController(request);
        assertThat(response.responses().get(0).partitions().get(0).errorCode()).isZero();
    }

    private long logSize(int node) {
        return cluster.node(node).log(new TopicPartition("orders", 0)).size();
    }

    @ParameterizedTest
    @CsvSource({"leader, 1", "follower, 3"})
    @Proves({"leader.replication.throttled.rate", "leader.replication.throttled.replicas", "follower.replication.throttled.rate",
            "follower.replication.throttled.replicas"})
    void aNewReplicaFetchesNoFasterThanTheThrottle(String side, int broker) {
        cluster.world.advance(2_000);
        create("orders", 1, 2);
        create("bills", 1, 2);
        fill("orders", 100);
        fill("bills", 100);
        cluster.world.advance(2_000);
        alterConfig(ConfigResource.Type.BROKER, String.valueOf(broker), side + ".replication.throttled.rate", "100000");
        alterConfig(ConfigResource.Type.TOPIC, "orders", side + ".replication.throttled.replicas", "7:" + broker + ",0:" + broker);
        reassign("orders", 1, 2, 3);
        reassign("bills", 1, 2, 3);
        cluster.world.advance(1_000);
        assertThat(partition("bills").isr()).as("an unthrottled topic is not delayed").contains(3);
        assertThat(logSize(3)).as("one second's quota, plus what was left of the previous second").isBetween(100_000L, 250_000L);
        CompletableFuture<Void> sent = fill("orders", 1);
        cluster.world.advance(100);
        assertThat(sent).as("committed without the new replica").isCompleted();
        cluster.world.advance(4_900);
        assertThat(logSize(3)).isBetween(550_000L, 750_000L);
        assertThat(partition("orders").isr()).containsExactlyInAnyOrder(1, 2);
        alterConfig(ConfigResource.Type.BROKER, String.valueOf(broker), side + ".replication.throttled.rate", "10000000");
        cluster.world.advance(1_000);
        assertThat(partition("orders").isr()).as("a higher rate takes effect at once").contains(3);
    }

    @Test
    void earlierTrafficOfInSyncReplicasDelaysAThrottledReplicaOnlyBriefly() {
        cluster.world.advance(2_000);
        create("orders", 1, 2);
        alterConfig(ConfigResource.Type.BROKER, "1", "leader.replication.throttled.rate", "100000");
        alterConfig(ConfigResource.Type.TOPIC, "orders", "leader.replication.throttled.replicas", "*");
        fill("orders", 500);
        cluster.world.advance(2_000);
        reassign("orders", 1, 2, 3);
        cluster.world.advance(4_000); // At this rate, the bytes that broker 2 has fetched would use up the quota of 50 seconds.
        assertThat(logSize(3)).isGreaterThan(150_000);
    }

    @Test
    void anInSyncReplicaIsNeverThrottled() {
        cluster.world.advance(2_000);
        create("orders", 1, 2, 3);
        for (String side : List.of("leader", "follower")) {
            alterConfig(ConfigResource.Type.BROKER, "", side + ".replication.throttled.rate", "1000");
            alterConfig(ConfigResource.Type.TOPIC, "orders", side + ".replication.throttled.replicas", "*");
        }
        for (int i = 0; i < 10; i++) {
            CompletableFuture<Void> sent = fill("orders", 10);
            cluster.world.advance(500);
            assertThat(sent).isCompleted();
        }
        assertThat(partition("orders").isr()).hasSize(3);
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        fill("orders", 10);
        cluster.world.advance(500);
        cluster.node(3).start();
        cluster.world.advance(10_000);
        assertThat(partition("orders").isr()).as("a replica that has left the ISR is throttled").doesNotContain(3);
        alterConfig(ConfigResource.Type.TOPIC, "orders", "leader.replication.throttled.replicas", "");
        alterConfig(ConfigResource.Type.TOPIC, "orders", "follower.replication.throttled.replicas", "0:1,0:2");
        cluster.world.advance(1_000);
        assertThat(partition("orders").isr()).contains(3);
    }
}
