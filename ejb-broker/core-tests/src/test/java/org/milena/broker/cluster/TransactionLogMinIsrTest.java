package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.junit.jupiter.api.Test;
import org.milena.broker.transaction.TransactionTopic;

/**
 * Tests that the transaction log requires two in-sync replicas once the cluster has three brokers. A commit or abort decision on a single broker
 * could be lost with its disk after some of the markers have been written.
 */
class TransactionLogMinIsrTest {

    private static SimCluster cluster(Map<String, String> configs, int absentBrokers) {
        SimCluster cluster = new SimCluster(new Random(1), 3, configs);
        for (SimNode node : cluster.nodes.subList(3 - absentBrokers, 3)) {
            node.kill();
            assertThat(cluster.store.unregister(node.id, node.topics.incarnation())).isTrue();
        }
        cluster.world.advance(5_000);
        cluster.node(1).topics.internalTopic(TransactionTopic.NAME);
        cluster.world.advance(1_000);
        return cluster;
    }

    private static int minIsr(SimCluster cluster) {
        return new SimTopics(cluster).leader(TransactionTopic.NAME).log().config().minInsyncReplicas();
    }

    private static void join(SimCluster cluster, int broker) {
        cluster.node(broker).start();
        cluster.world.advance(35_000);
    }

    @Test
    void aNewClusterOfThreeHasMinIsrTwo() {
        assertThat(minIsr(cluster(Map.of(), 0))).isEqualTo(2);
    }

    @Test
    void minIsrRisesToTwoWhenTheThirdBrokerJoins() {
        SimCluster cluster = cluster(Map.of(), 2);
        join(cluster, 2);
        assertThat(minIsr(cluster)).isEqualTo(1);
        join(cluster, 3);
        assertThat(minIsr(cluster)).isEqualTo(2);
        assertThat(cluster.isInSync()).isTrue();
    }

    @Test
    void minIsrAlsoRisesAfterAManualReassignment() {
        SimCluster cluster = cluster(Map.of(), 2);
        cluster.node(2).start();
        cluster.node(3).start();
        cluster.world.advance(5_000);
        SimNode controller = new SimTopics(cluster).controller();
        List<ReassignablePartition> all = controller.image().topic(TransactionTopic.NAME).partitions().stream()
                .map(partition -> new ReassignablePartition().setPartitionIndex(partition.index()).setReplicas(List.of(1, 2, 3))).toList();
        controller.topics.alterPartitionReassignments(new AlterPartitionReassignmentsRequestData().setAllowReplicationFactorChange(true)
                .setTopics(List.of(new ReassignableTopic().setName(TransactionTopic.NAME).setPartitions(all))));
        cluster.world.advance(5_000);
        assertThat(new SimTopics(cluster).state(TransactionTopic.NAME).isr()).hasSize(3);
        cluster.world.advance(30_000);
        assertThat(minIsr(cluster)).isEqualTo(2);
    }

    @Test
    void aConfiguredMinIsrIsNotChanged() {
        SimCluster cluster = cluster(Map.of("transaction.state.log.min.isr", "1"), 1);
        join(cluster, 3);
        assertThat(minIsr(cluster)).isEqualTo(1);
    }
}
