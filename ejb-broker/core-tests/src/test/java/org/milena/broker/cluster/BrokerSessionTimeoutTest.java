package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.milena.broker.config.Proves;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** A cluster whose brokers may be silent for 20 seconds. */
class BrokerSessionTimeoutTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("milena.broker.session.timeout.ms", "20000",
            "replica.lag.time.max.ms", "600000"));
    private final SimTopics topics = new SimTopics(cluster);

    private PartitionImage stateAtBroker2() {
        return cluster.node(2).image().topic("orders").partitions().get(0);
    }

    @Test
    @Proves("milena.broker.session.timeout.ms")
    void aShorterPauseChangesNoLeaderAndALongerOneDoes() {
        topics.create("orders", 1, 2, 3);
        PartitionImage before = stateAtBroker2();
        cluster.node(1).hang();
        cluster.world.advance(18_000);
        cluster.node(1).resume();
        cluster.world.advance(5_000);
        assertThat(stateAtBroker2()).isEqualTo(before);
        topics.write("orders", "Köln");
        assertThat(topics.read("orders")).containsExactly("Köln");

        cluster.node(1).hang();
        cluster.world.advance(23_000);
        assertThat(stateAtBroker2().isr()).containsExactlyInAnyOrder(2, 3);
        assertThat(stateAtBroker2().leader()).isNotEqualTo(1);
    }

    @Test
    void anEndedProcessIsStillDetectedAtOnce() {
        topics.create("orders", 1, 2, 3);
        cluster.node(1).kill();
        cluster.world.advance(2_000);
        assertThat(stateAtBroker2().leader()).isIn(2, 3);
    }

    @Test
    void aBrokerThatReachesNoOtherFencesItselfAfterThreeSessions() {
        topics.create("orders", 1, 2, 3);
        cluster.isolate(1);
        cluster.world.advance(55_000);
        assertThat(stateAtBroker2().leader()).isEqualTo(1);
        cluster.world.advance(10_000);
        assertThat(stateAtBroker2().leader()).isIn(2, 3);
    }
}
