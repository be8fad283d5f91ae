package org.milena.broker.controller.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.BrokerImage;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore.PartitionRow;

/** Every way to choose replicas spans min(racks, replication factor) racks, whatever the sizes of the racks. */
class RackPlacementTest {

    private static final int SEEDS = 300;
    private static final List<String> RACKS = List.of("Köln", "서울", "Łódź", "São Paulo");

    private List<BrokerImage> brokers;
    private List<BrokerImage> live;

    private void cluster(List<String> racks) {
        brokers = IntStream.range(0, racks.size()).mapToObj(id -> new BrokerImage(id, "node-" + id, 9092, racks.get(id))).toList();
        live = brokers;
    }

    private Random randomCluster(long seed, boolean withOfflineBrokers) {
        Random random = new Random(seed * 7919);
        int racks = 1 + random.nextInt(RACKS.size());
        cluster(IntStream.range(0, 2 + random.nextInt(8)).mapToObj(id -> RACKS.get(random.nextInt(racks))).toList());
        live = brokers.stream().filter(broker -> broker.id() == 0 || !withOfflineBrokers || random.nextInt(4) > 0).toList();
        return random;
    }

    private MetadataImage image() {
        return MetadataImages.withBrokers(MetadataImages.empty("cluster"), 0, live);
    }

    private Placement placement() {
        return new Placement(image(), brokers, broker -> 0);
    }

    private static TopicImage topic(List<List<Integer>> replicas) {
        return new TopicImage(Uuid.randomUuid(), "orders", false, IntStream.range(0, replicas.size())
                .mapToObj(index -> new PartitionImage(index, -1, 0, replicas.get(index), replicas.get(index))).toList(), Map.of(), false);
    }

    private void assertSpans(List<Integer> replicas, int factor, List<BrokerImage> usable, long seed) {
        String description = "seed " + seed + ": " + replicas + " in " + brokers.stream().map(BrokerImage::rack).toList();
        assertThat(replicas).as(description).hasSize(factor).doesNotHaveDuplicates();
        assertThat(replicas.stream().map(id -> brokers.get(id).rack()).distinct().count()).as(description)
                .isEqualTo(Math.min(factor, usable.stream().map(BrokerImage::rack).distinct().count()));
    }

    @Test
    void fourBrokersInThreeRacksShareTheLoadOfTheLargerRack() {
        cluster(List.of("Köln", "Köln", "Łódź", "서울"));
        assertThat(placement().place(0, 12, 3).stream().flatMap(row -> row.replicas().stream())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))).isEqualTo(Map.of(0, 6L, 1, 6L, 2, 12L, 3, 12L));
    }

    @Test
    void newAndAddedPartitions() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = randomCluster(seed, true);
            int factor = 1 + random.nextInt(brokers.size());
            List<Integer> liveIds = live.stream().map(BrokerImage::id).toList();
            List<PartitionRow> rows = placement().place(random.nextInt(5), live.size(), factor);
            for (PartitionRow row : rows) {
                assertSpans(row.replicas(), factor, brokers, seed);
                assertThat(row.isr()).as("seed " + seed).isSubsetOf(liveIds);
            }
            assertThat(rows.stream().map(row -> row.replicas().get(0))).as("seed " + seed).containsExactlyInAnyOrderElementsOf(liveIds);
        }
    }

    @Test
    void theRackOfAReplicaOnACordonedBrokerCounts() {
        cluster(List.of("Köln", "Köln", "Łódź", "서울"));
        assertThat(new ReplicationFactorPlanner(image(), brokers, Set.of(0)).plan(topic(List.of(List.of(0))), 3).get(0))
                .containsExactlyInAnyOrder(0, 2, 3);
    }

    @Test
    void moreReplicas() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = randomCluster(seed, true);
            int factor = 2 + random.nextInt(brokers.size() - 1);
            Map<Integer, List<Integer>> more = new ReplicationFactorPlanner(image(), brokers, Set.of())
                    .plan(topic(brokers.stream().map(broker -> List.of(broker.id())).toList()), factor);
            for (BrokerImage broker : brokers) {
                assertSpans(more.get(broker.id()), factor, brokers, seed);
                assertThat(more.get(broker.id())).as("seed " + seed).contains(broker.id());
            }
        }
    }

    @Test
    void reassignmentPlans() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = randomCluster(seed, false);
            Set<Integer> leaving = random.nextBoolean() ? Set.of(random.nextInt(brokers.size())) : Set.of();
            List<BrokerImage> staying = brokers.stream().filter(broker -> !leaving.contains(broker.id())).toList();
            int factor = 1 + random.nextInt(staying.size());
            TopicImage topic = topic(IntStream.range(0, 10)
                    .mapToObj(index -> random.ints(0, brokers.size()).distinct().limit(factor).boxed().toList()).toList());
            Map<TopicPartition, List<Integer>> moves = PartitionBalance.plan(image(), List.of(topic), leaving,
                    partition -> (long) partition.partition() << 30);
            for (PartitionImage partition : topic.partitions()) {
                assertSpans(moves.getOrDefault(new TopicPartition("orders", partition.index()), partition.replicas()), factor, staying, seed);
            }
        }
    }
}
