package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.registry.SchemaStorage;

/** A broker with stale metadata must not let the registry conclude that a schema does not exist. */
class StaleRegistryTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3);

    @BeforeEach
    void start() {
        cluster.world.advance(2_000);
    }

    @Test
    void aControllerThatWasReplacedDuringAPauseLearnsOfTheTopic() {
        SimNode paused = cluster.node(cluster.controllerId());
        paused.hang();
        cluster.world.advance(3 * Membership.MIN_SESSION_TIMEOUT_MS);
        SchemaStorage other = cluster.node(paused.id % 3 + 1).broker().schemaStorage();
        other.create();
        cluster.world.advance(2_000);
        assertThat(other.topic()).isPresent();

        paused.setStoreUnreachable(true); // It has not read the new metadata yet.
        paused.resume();

        assertThat(exists(paused)).isCompletedWithValue(true);
    }

    @Test
    void aClusterWithoutSchemasSaysSoWithoutTheDatabaseAndOneBroker() {
        cluster.nodes.forEach(node -> node.setStoreUnreachable(true));
        cluster.node(1).kill();

        assertThat(exists(cluster.node(2))).isCompletedWithValue(false);
    }

    @Test
    void aLeaderThatHasMissedItsRemovalDoesNotTellTheEndOfTheTopic() {
        int controller = cluster.controllerId();
        SimNode removed = cluster.node(controller % 3 + 1);
        int third = removed.id % 3 + 1;
        SchemaStorage storage = removed.broker().schemaStorage();
        storage.create();
        cluster.world.advance(2_000);
        SimAdmin admin = new SimAdmin(cluster);
        admin.reassign(SchemaStorage.TOPIC, removed.id);
        admin.reassign(SchemaStorage.TOPIC, removed.id, controller, third);
        cluster.node(third).hang();
        assertThat(latestOffset(removed)).as("one follower is enough").isEqualTo(Errors.NONE);
        cluster.node(third).resume();

        removed.setStoreUnreachable(true);
        admin.reassign(SchemaStorage.TOPIC, controller, third);

        assertThat(latestOffset(removed)).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    private Errors latestOffset(SimNode leader) {
        ListOffsetsRequestData request = new ListOffsetsRequestData().setReplicaId(-1).setTopics(List.of(new ListOffsetsTopic()
                .setName(SchemaStorage.TOPIC).setPartitions(List.of(new ListOffsetsPartition().setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP)))));
        ListOffsetsResponseData response = new SimAdmin(cluster).ask(leader.id, request, ListOffsetsResponseData.class);
        return Errors.forCode(response.topics().get(0).partitions().get(0).errorCode());
    }

    private CompletableFuture<Boolean> exists(SimNode node) {
        CompletableFuture<Boolean> answer = node.broker().schemaStorage().exists().toCompletableFuture();
        cluster.world.advance(1_000);
        return answer;
    }
}
