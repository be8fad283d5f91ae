package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.RemoteStorageKeys;

/** Broker 3 lacks the configs of tiered storage. It may follow a tiered partition, but leads one only as the last resort. */
class BrokerWithoutTieredStorageTest {

    private final SimCluster cluster = SimTieredTopic.start(3, Map.of());
    private final SimTieredTopic topic = new SimTieredTopic(cluster, "t");

    BrokerWithoutTieredStorageTest() {
        cluster.node(3).kill();
        cluster.node(3).configOverrides = Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "false");
        cluster.node(3).start();
        cluster.world.advance(2_000);
    }

    private void assertNeverLeadsFor(long ms) {
        for (long waited = 0; waited < ms; waited += 100) {
            topic.advance(100);
            assertThat(cluster.node(3).replicas.led("t", 0)).isNull();
        }
    }

    @Test
    void neitherAReassignmentNorItsPlaceAsPreferredReplicaNorAFailoverMakesItTheLeader() {
        topic.create(Map.of(), List.of(1, 2)).archive("a");
        new SimAdmin(cluster).reassign("t", 3, 2, 1);
        assertNeverLeadsFor(45_000);
        assertThat(cluster.isInSync()).isTrue();
        topic.leaderNode().kill();
        assertNeverLeadsFor(5_000);
        assertThat(topic.consume()).containsExactly("a");
    }

    @Test
    void itLeadsWhileNoOtherBrokerCanAndThenHandsOver() {
        topic.create(Map.of(), List.of(2, 3)).write("a");
        cluster.node(2).kill();
        topic.awaitLeader(3);
        topic.write("b");
        cluster.node(2).start();
        topic.awaitLeader(2);
        assertThat(topic.consume()).containsExactly("a", "b");
    }

    @Test
    void itHandsOverAPartitionWhoseTopicBecomesTiered() {
        topic.create(Map.of("remote.storage.enable", "false"), List.of(3, 2)).write("a");
        topic.awaitLeader(3);
        topic.set("remote.storage.enable", "true");
        topic.awaitLeader(2);
        topic.awaitUploaded(1);
    }
}
