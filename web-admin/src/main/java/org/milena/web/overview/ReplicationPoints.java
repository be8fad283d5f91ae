package org.milena.web.overview;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.ReplicationStatus;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/**
 * The overview's entries for offline brokers, degraded partitions and stalled followers, the most severe first.
 *
 * @param brokersPage the address of the list of brokers
 * @param topicPage   the address of a topic's page, by the topic's name
 */
record ReplicationPoints(String brokersPage, Function<String, String> topicPage) {

    private static final int NAMED_PARTITIONS = 20;
    private static final int NAMED_FOLLOWERS = 5;

    List<Point> of(ReplicationStatus status) {
        List<Point> points = new ArrayList<>();
        addPartitions(points, "offline", status.offline(), true);
        addPartitions(points, "under.min.isr", status.underMinIsr(), true);
        if (!status.offlineBrokers().isEmpty()) {
            String ids = status.offlineBrokers().stream().map(String::valueOf).collect(Collectors.joining(", "));
            points.add(new Point(Texts.of("Overview", "brokers.offline", ids), brokersPage, false));
        }
        addPartitions(points, "under.replicated", status.underReplicated(), false);
        List<StalledFollower> stalled = status.stalled();
        stalled.stream().limit(NAMED_FOLLOWERS).forEach(follower -> points.add(new Point(Texts.of("Overview", "stalled", follower.partition(),
                follower.broker(), follower.leader(), Format.duration(follower.duration().toMillis()), follower.reason()),
                topicPage.apply(follower.partition().topic()), false)));
        if (stalled.size() > NAMED_FOLLOWERS) {
            points.add(new Point(Texts.of("Overview", "stalled.more", stalled.size() - NAMED_FOLLOWERS), brokersPage, false));
        }
        return points;
    }

    /** The link leads to the topic of the first partition that is named. The partitions of internal topics come last: they are many. */
    private void addPartitions(List<Point> points, String key, List<Partition> partitions, boolean severe) {
        if (partitions.isEmpty()) {
            return;
        }
        List<Partition> named = partitions.stream().sorted(Comparator.comparing(partition -> partition.topic().startsWith("__")))
                .limit(NAMED_PARTITIONS).toList();
        String names = named.stream().map(Partition::toString).collect(Collectors.joining(", ")) + (partitions.size() > named.size() ? ", …" : "");
        points.add(new Point(Texts.of("Overview", key, Format.count(partitions.size()), names), topicPage.apply(named.get(0).topic()), severe));
    }
}
