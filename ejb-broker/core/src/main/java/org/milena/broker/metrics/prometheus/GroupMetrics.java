package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.milena.broker.metrics.GroupSource;
import org.milena.broker.metrics.GroupSource.GroupSnapshot;

/**
 * Consumer groups: how many in which state, and how far they are behind. Their series are kafka_exporter's, and carry the group's name
 * twice: as {@code consumergroup}, which its dashboards ask for, and as {@code group}.
 */
final class GroupMetrics implements MultiCollector {

    private static final String MANAGER = "kafka_coordinator_group_groupmetadatamanager_";
    private static final String[] KNOWN_STATES = {"preparingrebalance", "completingrebalance", "stable", "dead", "empty", "assigning", "reconciling"};

    private final GroupSource source;
    private final IntSupplier maxPartitionSeries;

    GroupMetrics(GroupSource source, IntSupplier maxPartitionSeries) {
        this.source = source;
        this.maxPartitionSeries = maxPartitionSeries;
    }

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        Map<Boolean, List<GroupSnapshot>> byKind = source.groups().stream().collect(Collectors.partitioningBy(GroupSnapshot::share));
        ShareGroupMetrics.coordinated(byKind.get(true), maxPartitionSeries.getAsInt(), out);
        Collection<GroupSnapshot> groups = byKind.get(false);
        Map<String, Integer> states = new TreeMap<>();
        for (String state : KNOWN_STATES) {
            states.put(state, 0);
        }
        long series = 0;
        for (GroupSnapshot group : groups) {
            states.merge(group.state().toLowerCase(Locale.ROOT).replaceAll("[^a-z]", ""), 1, Integer::sum);
            out.gauge("kafka_consumergroup_members", "Members of the group", group.members(),
                    "consumergroup", group.groupId(), "group", group.groupId());
            series += group.committed().size();
        }
        out.gauge(MANAGER + "numgroups", "Groups this broker coordinates", groups.size());
        states.forEach((state, count) -> out.gauge(MANAGER + "numgroups" + state, "Groups in this state", count));
        if (series <= maxPartitionSeries.getAsInt()) {
            lags(groups, out);
        }
        groups.forEach(group -> lagByTopic(group, out));
        return out.build();
    }

    /** Not subject to {@code milena.metrics.partitions}, so that an alert on lag keeps working when a cluster grows beyond that limit. */
    private static void lagByTopic(GroupSnapshot group, Snapshots out) {
        Map<String, Long> sums = new TreeMap<>();
        group.lag().forEach((partition, lag) -> sums.merge(partition.topic(), lag, Long::sum));
        sums.forEach((topic, lag) -> out.gauge("kafka_consumergroup_lag_sum", "Lag of the group, summed over the topic's partitions", lag,
                "consumergroup", group.groupId(), "group", group.groupId(), "topic", topic));
        group.uncommitted().entrySet().stream().filter(each -> each.getValue() >= 0)
                .collect(Collectors.toMap(each -> each.getKey().topic(), Map.Entry::getValue, Long::sum))
                .forEach((topic, records) -> out.gauge("milena_consumer_group_uncommitted_records",
                        "Records in the partitions that the group consumes without a committed offset, which the lag does not cover", records,
                        "consumergroup", group.groupId(), "group", group.groupId(), "topic", topic));
    }

    private static void lags(Collection<GroupSnapshot> groups, Snapshots out) {
        for (GroupSnapshot group : groups) {
            group.lag().forEach((tp, lag) -> {
                String[] labels = {"consumergroup", group.groupId(), "group", group.groupId(), "topic", tp.topic(),
                    "partition", Integer.toString(tp.partition())};
                out.gauge("kafka_consumergroup_current_offset", "Committed offset", group.committed().get(tp), labels);
                out.gauge("kafka_consumergroup_lag", "Consumer lag: the high watermark minus the committed offset, or 0 if nothing is readable",
                        lag, labels);
            });
        }
    }
}
