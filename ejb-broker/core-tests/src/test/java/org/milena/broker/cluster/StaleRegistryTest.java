package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.OperationException;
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
    void aBrokerThatIsCutOffRefusesToAnswer() {
        cluster.node(1).setStoreUnreachable(true);
        cluster.node(2).kill();
        cluster.node(3).kill();

        assertThatThrownBy(() -> exists(cluster.node(1)).getNow(null)).hasCauseInstanceOf(OperationException.class)
                .hasMessageContaining("2 of them did not answer");
    }

    private CompletableFuture<Boolean> exists(SimNode node) {
        CompletableFuture<Boolean> answer = node.broker().schemaStorage().exists().toCompletableFuture();
        cluster.world.advance(1_000);
        return answer;
    }
}
