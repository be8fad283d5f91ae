package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.BrokerStatus.Check;
import org.milena.broker.api.StopCheck;

/** Whether a broker can be stopped, as broker 1 sees it. */
class StopCheckTest {

    private static final long SETTLED_MS = 8_000;

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("min.insync.replicas", "2"));
    private final SimTopics topics = new SimTopics(cluster);

    @BeforeEach
    void createTopic() {
        topics.create("orders", 1, 2, 3);
        cluster.world.advance(SETTLED_MS);
    }

    /** The reasons by the name of their check. */
    private Map<String, String> objectionsTo(int broker, String... accepted) {
        BrokerStatus status = new BrokerStatus();
        cluster.node(1).broker().report().register(status);
        status.started();
        CompletableFuture<Map<String, Check>> answer = status.stopCheck().orElseThrow().check(OptionalInt.of(broker), Set.of(accepted))
                .toCompletableFuture();
        cluster.world.advance(3_100);
        assertThat(answer).isDone();
        return answer.join().entrySet().stream().filter(check -> !check.getValue().up())
                .collect(Collectors.toMap(Map.Entry::getKey, check -> check.getValue().data().get(Check.REASON)));
    }

    @Test
    void aRollingRestartWaitsUntilTheLastBrokerIsInSyncAgain() {
        assertThat(objectionsTo(2)).isEmpty();
        cluster.node(3).kill();
        cluster.world.advance(SETTLED_MS);
        assertThat(objectionsTo(2)).containsExactly(Map.entry(StopCheck.IN_SYNC_REPLICAS,
                "These partitions would fall below min.insync.replicas: orders-0."));
        assertThat(objectionsTo(3)).isEmpty();

        cluster.node(3).start();
        cluster.world.advance(SETTLED_MS);
        assertThat(objectionsTo(2)).isEmpty();
    }

    @Test
    void aBrokerThatHasJustFailedDoesNotCountAlthoughItIsStillInTheIsr() {
        cluster.node(3).kill();
        assertThat(objectionsTo(2)).containsKey(StopCheck.IN_SYNC_REPLICAS);
    }

    @Test
    void theLastInSyncReplicaCannotBeAccepted() {
        topics.create("pair", Map.of("min.insync.replicas", "1"), 1, 3);
        cluster.node(3).kill();
        cluster.world.advance(SETTLED_MS);
        assertThat(objectionsTo(1, StopCheck.ALL_TOPICS).get(StopCheck.IN_SYNC_REPLICAS)).contains("their last in-sync replica: pair-0");
    }

    @Test
    void nothingIsStoppedWithoutTheDatabase() {
        cluster.nodes.forEach(node -> node.setStoreUnreachable(true));
        assertThat(objectionsTo(2)).as("before a heartbeat has failed").containsOnlyKeys(StopCheck.FAILOVER);
        assertThat(objectionsTo(1).get(StopCheck.FAILOVER)).contains("the database can't be reached");

        cluster.nodes.forEach(node -> node.setStoreUnreachable(false));
        cluster.world.advance(SETTLED_MS);
        assertThat(objectionsTo(2)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBrokerThatTheOthersHaveReplacedCanBeStopped(boolean lacksDatabase) {
        topics.create("single", 1);
        if (lacksDatabase) {
            cluster.node(1).setStoreUnreachable(true);
        } else {
            cluster.isolate(1);
        }
        cluster.world.advance(3 * SETTLED_MS);
        assertThat(objectionsTo(1)).isEmpty();
    }

    @Test
    void topicsWithTooFewReplicasBlockUntilTheyAreAccepted() {
        topics.create("single", 2);
        topics.create("pair", 2, 3);
        assertThat(objectionsTo(1)).isEmpty();
        assertThat(objectionsTo(2).get(StopCheck.REPLICATION_FACTOR)).contains("pair, single.");
        assertThat(objectionsTo(2, "pair").get(StopCheck.REPLICATION_FACTOR)).contains("stopped: single.");
        assertThat(objectionsTo(2, "pair", "single")).isEmpty();
        assertThat(objectionsTo(2, StopCheck.ALL_TOPICS)).isEmpty();
    }

    @Test
    void anUnknownBrokerIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> objectionsTo(7)).withMessageContaining("No broker 7");
    }
}
