package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.ReplicationStatus;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.web.overview.Attention.Point;

/** What the overview lists of a cluster's faults. */
class ReplicationPointsTest {

    private static final Partition ORDERS = new Partition("orders", 1);
    private static final StalledFollower STALLED = new StalledFollower(ORDERS, 2, 1, "/données is full", Duration.ofSeconds(45));

    private final ReplicationPoints points = new ReplicationPoints("/brokers", topic -> "/topic/" + topic);

    @Test
    void aHealthyClusterHasNoEntries() {
        assertThat(points.of(new ReplicationStatus(List.of(), List.of(), List.of(), List.of(), List.of()))).isEmpty();
    }

    @Test
    void faultsThatClientsNoticeComeFirst() {
        assertThat(points.of(new ReplicationStatus(List.of(3, 4), List.of(new Partition("single", 0)), List.of(ORDERS), List.of(ORDERS),
                List.of(STALLED)))).containsExactly(
                new Point("Offline partitions (1), which have no leader and cannot be read or written: single-0.", "/topic/single", true),
                new Point("Partitions (1) whose ISR is below min.insync.replicas, so that they refuse writes with acks=all: orders-1.",
                        "/topic/orders", true),
                new Point("Brokers 3, 4 are offline. Start them, or remove them from the cluster if they are permanently lost.", "/brokers", false),
                new Point("Under-replicated partitions (1): orders-1.", "/topic/orders", false),
                new Point("The follower of orders-1 on broker 2 has made no progress for 45 s (leader: broker 1): /données is full",
                        "/topic/orders", false));
    }

    @Test
    void longListsAreShortenedAndInternalTopicsDoNotHideOthers() {
        List<Partition> many = Stream.concat(IntStream.range(0, 50).mapToObj(i -> new Partition("__consumer_offsets", i)), Stream.of(ORDERS))
                .toList();
        List<Point> found = points.of(new ReplicationStatus(List.of(), List.of(), List.of(), many, Stream.generate(() -> STALLED).limit(7).toList()));
        assertThat(found).hasSize(7);
        assertThat(found.get(0).text()).isEqualTo("Under-replicated partitions (51): orders-1, __consumer_offsets (50 partitions).");
        assertThat(found.get(6).text()).startsWith("Other stalled followers: 2.");

        List<Partition> topics = IntStream.range(0, 10).mapToObj(i -> new Partition("t" + i, 0)).toList();
        found = points.of(new ReplicationStatus(List.of(3), topics, List.of(), List.of(), List.of()));
        assertThat(found.get(0).text()).endsWith("t7-0 and 2 more.");
        assertThat(found.get(1).text()).startsWith("Broker 3 is offline.");
    }
}
