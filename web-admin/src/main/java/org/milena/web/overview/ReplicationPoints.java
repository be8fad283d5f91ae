package org.milena.web.overview;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.operation.ReplicationStatus;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.web.overview.Attention.Point;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.Format;
import org.milena.web.page.Texts;

/** The overview's entries for offline brokers, degraded partitions, stalled followers and topics without a second replica. */
final class ReplicationPoints {

    private static final int NAMED_TOPICS = 8;

    private ReplicationPoints() {
    }

    /** The most severe come first. */
    static List<ProblemList> of(ReplicationStatus status) {
        return List.of(partitions("offline", status.offline(), true),
                partitions("under.min.isr", status.underMinIsr(), true),
                offlineBrokers(status.offlineBrokers()),
                partitions("under.replicated", status.underReplicated(), false),
                ProblemList.of("stalled-followers", status.stalled().stream().map(ReplicationPoints::stalled)));
    }

    private static ProblemList offlineBrokers(List<Integer> brokers) {
        String ids = brokers.stream().map(String::valueOf).collect(Collectors.joining(", "));
        String text = Texts.of("Overview", brokers.size() == 1 ? "broker.offline" : "brokers.offline", ids);
        return ProblemList.of("offline-brokers", brokers.isEmpty() ? Stream.of() : Stream.of(new Point(text, Pages.brokers(), false)));
    }

    private static Point stalled(StalledFollower follower) {
        return new Point(Texts.of("Overview", "stalled", follower.partition(), follower.broker(), follower.leader(),
                Format.duration(follower.duration().toMillis()), follower.reason()), Pages.topic(follower.partition().topic()), false);
    }

    /** The partitions of internal topics come last: they are many. */
    private static ProblemList partitions(String key, List<Partition> partitions, boolean severe) {
        List<Partition> sorted = partitions.stream().sorted(Comparator.comparing(partition -> partition.topic().startsWith("__"))).toList();
        Map<String, List<Partition>> byTopic = sorted.stream()
                .collect(Collectors.groupingBy(Partition::topic, LinkedHashMap::new, Collectors.toList()));
        String names = byTopic.values().stream().limit(NAMED_TOPICS).map(ReplicationPoints::name).collect(Collectors.joining(", "));
        if (byTopic.size() > NAMED_TOPICS) {
            names = Texts.of("Overview", "topics.more", names, Format.count(byTopic.size() - NAMED_TOPICS));
        }
        return ProblemList.of(key.replace('.', '-'), sorted.stream()
                .map(partition -> new Point(Texts.of("Overview", key + ".entry", partition), Pages.topic(partition.topic()), severe)))
                .withSummary(Texts.of("Overview", key, Format.count(partitions.size()), names));
    }

    private static String name(List<Partition> ofTopic) {
        Partition first = ofTopic.get(0);
        return ofTopic.size() == 1 ? first.toString() : Texts.of("Overview", "topic.partitions", first.topic(), Format.count(ofTopic.size()));
    }

    /** @param mayAddReplicas whether the entries lead to the page that increases the replication factor */
    static ProblemList unreplicated(List<String> topics, boolean mayAddReplicas) {
        return ProblemList.of("single-replica", topics.stream().map(topic -> new Point(Texts.of("Overview", "single.entry", topic),
                mayAddReplicas ? CurrentUrl.ofPath("more-copies") : Pages.topic(topic), false)))
                .withSummary(Texts.of("Overview", "single", Format.count(topics.size()), ProblemList.abbreviate(topics)));
    }
}
