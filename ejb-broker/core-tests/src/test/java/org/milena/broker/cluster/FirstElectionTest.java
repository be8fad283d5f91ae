package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.TopicRow;

/** Brokers fail or return between the assignment of a new partition and its first election. */
class FirstElectionTest {

    private static final String TOPIC = "orders";

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of("min.insync.replicas", "2"));
    private final SimTopics topics = new SimTopics(cluster);

    /** Stores an assignment as a former controller has left it, and runs the cluster until the partition has its first leader. */
    private void resumeCreation(List<Integer> replicas, List<Integer> isr) {
        Uuid id = new Uuid(7, cluster.random.nextLong());
        cluster.store.createTopic(new TopicRow(id, TOPIC, false, false, List.of(new PartitionRow(0, -1, -1, replicas, isr, 0)), Map.of()));
        cluster.nodes.forEach(node -> cluster.store.resign(node.id, node.topics.incarnation()));
        for (int ms = 0; ms < 5_000 && stored().leader() < 0; ms++) {
            cluster.world.advance(1);
        }
    }

    private PartitionRow stored() {
        return cluster.store.load().topics().get(0).partitions().get(0);
    }

    @Test
    void offlineBrokersDoNotKeepTheOnlyReplicaFromLeadingAgain() {
        cluster.world.advance(2_000);
        cluster.node(2).kill();
        cluster.node(3).kill();
        cluster.world.advance(5_000);

        resumeCreation(List.of(2, 3, 1), List.of(2, 3, 1));
        assertThat(stored().isr()).containsExactly(1);

        cluster.node(1).powerCut(cluster.random);
        cluster.nodes.forEach(SimNode::start);
        cluster.world.advance(10_000);
        assertThat(topics.state(TOPIC).leader()).isPositive();
        assertThat(topics.state(TOPIC).isr()).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void aFirstLeaderThatWasOfflineAtTheAssignmentIsInTheIsr() {
        cluster.world.advance(2_000);

        resumeCreation(List.of(2, 3, 1), List.of(3, 1));

        assertThat(stored().leader()).isEqualTo(2);
        assertThat(stored().isr()).containsExactly(2, 3, 1);
    }

    /** The first replica can see the new controller epoch, and report its log, before the controller itself has begun that epoch. */
    @Test
    void aControllerThatIsSlowToBeginItsEpochElectsTheFirstLeader() {
        for (int round = 0; round < 30; round++) {
            cluster.world.advance(2_000 + cluster.random.nextInt(500));
            SimNode controller = topics.controller();
            controller.delayStore(1);
            List<Integer> replicas = List.of(controller.id % 3 + 1);

            resumeCreation(replicas, replicas);
            cluster.world.advance(10_000);

            assertThat(stored().leader()).as("round %d", round).isEqualTo(replicas.get(0));
            controller.delayStore(0);
            cluster.world.advance(10_000);
            topics.delete(TOPIC);
        }
    }
}
