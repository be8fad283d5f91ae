package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.junit.jupiter.api.Test;

/** Tests how a running cluster places the replicas of new topics. */
class BalanceTest {

    private final SimCluster cluster = new SimCluster(new Random(1), 5);
    private final SimTopics topics = new SimTopics(cluster);

    private static CreatableTopic topic(String name) {
        return new CreatableTopic().setName(name).setNumPartitions(1).setReplicationFactor((short) 3);
    }

    @Test
    void theTopicsOfOneRequestAreSpreadEvenlyOverOneReplicaListPerBroker() {
        List<String> names = IntStream.range(0, 20).mapToObj(number -> "t" + number).toList();
        topics.create(names.stream().map(BalanceTest::topic).toList());
        assertThat(names.stream().collect(Collectors.groupingBy(name -> topics.state(name).replicas(), Collectors.counting())).values())
                .containsExactly(4L, 4L, 4L, 4L, 4L);
    }

    @Test
    void brokersWithTheFewestBytesArePreferredWhenLeaderCountsAreEqual() {
        cluster.nodes.forEach(node -> topics.create("on" + node.id, node.id));
        topics.write("on1", "x".repeat(10_000));
        topics.write("on2", "x".repeat(10_000));
        cluster.world.advance(15_000);
        topics.create(List.of(topic("next")));
        assertThat(topics.state("next").replicas()).containsExactly(3, 4, 5);
    }
}
