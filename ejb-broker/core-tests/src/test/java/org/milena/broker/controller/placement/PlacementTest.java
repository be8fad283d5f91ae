package org.milena.broker.controller.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;

/** Tests where replicas are added to a topic that is on broker 1, in a cluster of six brokers in three racks. */
class PlacementTest {

    private static final List<String> RACKS = List.of("a", "a", "b", "b", "c", "c");

    private static final TopicImage TOPIC = new TopicImage(Uuid.randomUuid(), "orders", false, IntStream.range(0, 12)
            .mapToObj(index -> new PartitionImage(index, 1, 0, List.of(1), List.of(1))).toList(), Map.of(), false);

    private final MetadataImage image = MetadataImages.with(MetadataImages.withBrokers(MetadataImages.empty("cluster"), 1,
            IntStream.rangeClosed(1, 6).mapToObj(id -> new BrokerImage(id, "node-" + id, 9092, RACKS.get(id - 1))).toList()), List.of(TOPIC));

    private static String rack(int broker) {
        return RACKS.get(broker - 1);
    }

    @Test
    void addedReplicasAreInOtherRacksAndExistingReplicasAreKept() {
        Map<Integer, List<Integer>> assignments = planner(image).plan(TOPIC, 3);
        assertThat(assignments).hasSize(12);
        assertThat(assignments.values()).allSatisfy(replicas -> {
            assertThat(replicas).hasSize(3).doesNotHaveDuplicates().contains(1);
            assertThat(replicas.stream().map(PlacementTest::rack)).doesNotHaveDuplicates();
        });
        Map<Integer, Integer> preferredLeaders = new HashMap<>();
        assignments.values().forEach(replicas -> preferredLeaders.merge(replicas.get(0), 1, Integer::sum));
        assertThat(preferredLeaders.values()).as("partitions by preferred leader: %s", preferredLeaders).containsExactly(4, 4, 4);
    }

    @Test
    void onlyMissingReplicasAreAdded() {
        // Both replicas are in one rack, which the placement of a new partition would avoid.
        PartitionImage partition = new PartitionImage(0, 2, 0, List.of(2, 1), List.of(2, 1));
        TopicImage pairs = MetadataImages.withPartitions(TOPIC, List.of(partition, new PartitionImage(1, 1, 0, List.of(1, 3, 5), List.of(1, 3, 5))));
        assertThat(planner(image).plan(pairs, 3)).containsOnlyKeys(0).hasEntrySatisfying(0, replicas ->
                assertThat(replicas).hasSize(3).startsWith(2, 1));
        assertThat(planner(image).plan(pairs, 2)).isEmpty();
        assertThatThrownBy(() -> planner(image).plan(pairs, 7)).isInstanceOf(InvalidReplicationFactorException.class);
    }

    private static ReplicationFactorPlanner planner(MetadataImage image) {
        return new ReplicationFactorPlanner(image, List.of(), Set.of());
    }
}
