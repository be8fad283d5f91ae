package org.milena.web.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.milena.broker.api.operation.ReplicationStatus;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.web.FacesRequest;
import org.milena.web.overview.Attention.Point;

/** What the overview lists of a cluster's faults. */
@ExtendWith(FacesRequest.Extension.class)
class ReplicationPointsTest {

    private static final Partition ORDERS = new Partition("orders", 1);
    private static final StalledFollower STALLED = new StalledFollower(ORDERS, 2, 1, "/données is full", Duration.ofSeconds(45));

    private static List<Point> lines(ReplicationStatus status) {
        return ReplicationPoints.of(status).stream().flatMap(list -> list.lines().stream()).toList();
    }

    @Test
    void aHealthyClusterHasNoEntries() {
        assertThat(lines(new ReplicationStatus(List.of(), List.of(), List.of(), List.of(), List.of()))).isEmpty();
    }

    @Test
    void faultsThatClientsNoticeComeFirst() {
        assertThat(lines(new ReplicationStatus(List.of(3, 4), List.of(new Partition("single", 0)), List.of(ORDERS), List.of(ORDERS),
                List.of(STALLED)))).containsExactly(
                new Point("Offline partitions (1), which have no leader and cannot be read or written: single-0.",
                        "/milena/topic?name=single", true),
                new Point("Partitions (1) whose ISR is below min.insync.replicas, so that they refuse writes with acks=all: orders-1.",
                        "/milena/topic?name=orders", true),
                new Point("Brokers 3, 4 are offline. Start them, or remove them from the cluster if they are permanently lost.",
                        "/milena/brokers", false),
                new Point("Under-replicated partitions (1): orders-1.", "/milena/topic?name=orders", false),
                new Point("The follower of orders-1 on broker 2 has made no progress for 45 s (leader: broker 1): /données is full",
                        "/milena/topic?name=orders", false));
    }

    @Test
    void longListsAreShortenedAndInternalTopicsDoNotHideOthers() {
        List<Partition> many = Stream.concat(IntStream.range(0, 50).mapToObj(i -> new Partition("__consumer_offsets", i)), Stream.of(ORDERS))
                .toList();
        List<Point> found = lines(new ReplicationStatus(List.of(), List.of(), List.of(), many, Stream.generate(() -> STALLED).limit(7).toList()));
        assertThat(found).hasSize(5);
        assertThat(found.get(0).text()).isEqualTo("Under-replicated partitions (51): orders-1, __consumer_offsets (50 partitions).");
        assertThat(found.get(0).page()).isEqualTo("/milena/overview?list=under-replicated");
        assertThat(found.get(4)).isEqualTo(new Point("Stalled followers: 7 in total.", "/milena/overview?list=stalled-followers", false));

        List<Partition> topics = IntStream.range(0, 10).mapToObj(i -> new Partition("t" + i, 0)).toList();
        found = lines(new ReplicationStatus(List.of(3), topics, List.of(), List.of(), List.of()));
        assertThat(found.get(0).text()).endsWith("t7-0 and 2 more.");
        assertThat(found.get(1).text()).startsWith("Broker 3 is offline.");
    }
}
