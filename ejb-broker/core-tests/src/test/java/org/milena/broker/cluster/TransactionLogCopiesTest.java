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

/** A decision that only one broker has is lost with its disk, after some of the markers are written. So in a cluster of three it takes two. */
class TransactionLogCopiesTest {

    private static SimCluster cluster(Map<String, String> settings, int joinLater) {
        SimCluster cluster = new SimCluster(new Random(1), 3, settings);
        for (SimNode node : cluster.nodes.subList(3 - joinLater, 3)) {
            node.kill();
            assertThat(cluster.store.unregister(node.id, node.topics.incarnation())).isTrue();
        }
        cluster.world.advance(5_000);
        cluster.node(1).topics.internalTopic(TransactionTopic.NAME);
        cluster.world.advance(1_000);
        return cluster;
    }

    private static int minInSync(SimCluster cluster) {
        return new SimTopics(cluster).leader(TransactionTopic.NAME).log().config().minInsyncReplicas();
    }

    private static void join(SimCluster cluster, int broker) {
        cluster.node(broker).start();
        cluster.world.advance(35_000);
    }

    @Test
    void aNewClusterNeedsTwo() {
        assertThat(minInSync(cluster(Map.of(), 0))).isEqualTo(2);
    }

    @Test
    void aGrowingClusterNeedsTwoFromItsThirdBrokerOn() {
        SimCluster cluster = cluster(Map.of(), 2);
        join(cluster, 2);
        assertThat(minInSync(cluster)).isEqualTo(1);
        join(cluster, 3);
        assertThat(minInSync(cluster)).isEqualTo(2);
        assertThat(cluster.isInSync()).isTrue();
    }

    @Test
    void copiesThatAnOperatorHasMadeCountToo() {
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
        assertThat(minInSync(cluster)).isEqualTo(2);
    }

    @Test
    void whatTheOperatorHasSetHolds() {
        SimCluster cluster = cluster(Map.of("transaction.state.log.min.isr", "1"), 1);
        join(cluster, 3);
        assertThat(minInSync(cluster)).isEqualTo(1);
    }
}
