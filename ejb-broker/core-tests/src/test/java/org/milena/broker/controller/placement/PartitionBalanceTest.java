package org.milena.broker.controller.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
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

/** Which partitions move when brokers come and go. */
class PartitionBalanceTest {

    private final List<TopicImage> topics = new ArrayList<>();
    private int brokers;
    private int racks = 1;

    private MetadataImage image() {
        return MetadataImages.with(MetadataImages.withBrokers(MetadataImages.empty("cluster"), 1, IntStream.rangeClosed(1, brokers)
                .mapToObj(id -> new BrokerImage(id, "node-" + id, 9092, "rack-" + (id - 1) * racks / brokers)).toList()), topics);
    }

    private void create(int partitions, int factor) {
        topics.add(new TopicImage(Uuid.randomUuid(), "t" + topics.size(), false, new Placement(image()).place(0, partitions, factor).stream()
                .map(row -> new PartitionImage(row.index(), -1, 0, row.replicas(), row.replicas())).toList(), Map.of(), false));
    }

    private Map<TopicPartition, List<Integer>> moves(Integer... leaving) {
        return PartitionBalance.of(image(), topics, Set.of(leaving));
    }

    /** Carries the moves out, and returns how many replicas are copied. */
    private int balance(Integer... leaving) {
        Map<TopicPartition, List<Integer>> moves = moves(leaving);
        int[] copies = {0};
        topics.replaceAll(topic -> new TopicImage(topic.id(), topic.name(), false, topic.partitions().stream().map(partition -> {
            List<Integer> to = moves.getOrDefault(new TopicPartition(topic.name(), partition.index()), partition.replicas());
            assertThat(to).hasSameSizeAs(partition.replicas()).doesNotHaveDuplicates().noneMatch(Set.of(leaving)::contains);
            copies[0] += (int) to.stream().filter(broker -> !partition.replicas().contains(broker)).count();
            return new PartitionImage(partition.index(), -1, 0, to, to);
        }).toList(), Map.of(), false));
        return copies[0];
    }

    private List<List<Integer>> replicas(List<TopicImage> of) {
        return of.stream().flatMap(topic -> topic.partitions().stream()).map(PartitionImage::replicas).toList();
    }

    private void assertEven(List<TopicImage> of, Set<Integer> leaving, long seed) {
        Map<Integer, Integer> led = new HashMap<>();
        replicas(of).forEach(replicas -> led.merge(replicas.get(0), 1, Integer::sum));
        IntSummaryStatistics counts = IntStream.rangeClosed(1, brokers).filter(broker -> !leaving.contains(broker))
                .map(broker -> led.getOrDefault(broker, 0)).summaryStatistics();
        assertThat(counts.getMax() - counts.getMin()).as("seed " + seed + ": " + led).isLessThanOrEqualTo(1);
    }

    @Test
    void fromThreeToFiveNothingIsCopiedButWhatTheNewBrokersGet() {
        brokers = 3;
        create(30, 3);
        create(15, 3);
        brokers = 5;
        assertThat(balance()).isEqualTo(2 * 45 * 3 / 5);
        assertThat(replicas(topics).stream().flatMap(List::stream).collect(Collectors.groupingBy(broker -> broker, Collectors.counting())))
                .isEqualTo(Map.of(1, 27L, 2, 27L, 3, 27L, 4, 27L, 5, 27L));
        assertThat(Set.copyOf(replicas(topics))).as("one group for each broker").hasSize(5);
    }

    @Test
    void replicasComeToLieInDifferentRacks() {
        brokers = 3;
        create(12, 3);
        brokers = 6;
        racks = 3;
        balance();
        assertThat(replicas(topics)).allSatisfy(each -> assertThat(each.stream().map(broker -> (broker - 1) / 2)).doesNotHaveDuplicates());
    }

    @Test
    void whateverComesAndGoesOneRoundMakesAllEvenAndTheNextHasNothingToDo() {
        for (long seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            topics.clear();
            brokers = 3 + random.nextInt(5);
            racks = 1 + random.nextInt(3);
            for (int left = random.nextInt(12); left > 0; left--) {
                create(1 + random.nextInt(random.nextBoolean() ? 2 : 20), 1 + random.nextInt(3));
            }
            assertThat(moves()).as("seed " + seed + ": as they were made").isEmpty();
            brokers += 1 + random.nextInt(4);
            Integer[] leaving = random.nextBoolean() ? new Integer[] {1 + random.nextInt(brokers)} : new Integer[0];
            balance(leaving);
            assertEven(topics, Set.of(leaving), seed);
            for (TopicImage topic : topics) {
                assertEven(List.of(topic), Set.of(leaving), seed);
            }
            assertThat(moves(leaving)).as("seed " + seed + ": afterwards").isEmpty();
        }
    }

    @Test
    void aBrokerThatIsAwayIsEmptiedOnlyWhenItIsNamed() {
        brokers = 4;
        create(8, 3);
        brokers = 3;
        assertThatThrownBy(this::moves).hasMessage("Broker 4 has replicas but is offline. Start it, or reassign its replicas to other brokers");
        assertThat(balance(4)).isEqualTo(6);
    }

    @Test
    void noTopicLosesACopy() {
        brokers = 3;
        create(1, 3);
        assertThatThrownBy(() -> moves(3))
                .hasMessage("Topic t0 has replication factor 3, but only 2 broker(s) would remain. Add a broker first");
    }
}
