package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests brokers that restart with fewer records than their ISR membership implies. */
class LostRecordsTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("min.insync.replicas", "2"));
    private final SimTopics topics = new SimTopics(cluster);

    @Test
    void aReplicaThatCaughtUpAfterAPowerCutCanBeElectedByTheNextController() {
        topics.create("orders", 1, 2);
        cluster.node(2).powerCut(cluster.random);
        cluster.node(2).start();
        cluster.world.advance(5_000);
        topics.write("orders", "kept");

        cluster.node(1).loseDisk();
        cluster.world.advance(5_000);
        assertThat(topics.state("orders").leader()).isEqualTo(2);
        cluster.node(1).start();
        cluster.world.advance(5_000);
        assertThat(topics.read("orders")).containsExactly("kept");
    }

    @Test
    void aReplicaWithAnEmptyDiskIsNotElectedEvenIfItStartsFirst() {
        topics.create("orders", 1, 2, 3);
        topics.write("orders", "kept");
        cluster.node(1).kill();
        cluster.node(2).loseDisk();
        cluster.node(3).kill();

        cluster.node(2).start();
        cluster.world.advance(10_000);
        assertThat(topics.state("orders").leader()).isNegative();

        cluster.node(3).start();
        cluster.world.advance(5_000);
        assertThat(topics.state("orders").isr()).containsExactlyInAnyOrder(2, 3);
        cluster.node(3).kill();
        cluster.world.advance(5_000);
        assertThat(topics.read("orders")).containsExactly("kept");
    }
}
