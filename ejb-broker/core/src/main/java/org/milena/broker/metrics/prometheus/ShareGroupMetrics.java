package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.metrics.prometheus.GroupSource.GroupSnapshot;
import org.milena.broker.share.SharePartitionStatistics;

/**
 * Share groups: a group's coordinator reports its members and lag, and each partition's leader reports the deliveries. Counters are per partition,
 * because a sum would fall whenever a partition moves to another leader. There is no series before a share group exists.
 */
record ShareGroupMetrics(Supplier<List<SharePartitionStatistics>> partitions, IntSupplier sessions, IntSupplier maxPartitionSeries)
        implements MultiCollector {

    /** Adds the series of the share groups that this broker coordinates. */
    static void coordinated(List<GroupSnapshot> groups, int maxPartitionSeries, Snapshots out) {
        boolean byPartition = groups.stream().mapToLong(group -> group.committed().size()).sum() <= maxPartitionSeries;
        for (GroupSnapshot group : groups) {
            out.gauge("milena_share_group_members", "Members of the share group", group.members(), "group", group.groupId());
            group.lag().entrySet().stream().collect(Collectors.toMap(lag -> lag.getKey().topic(), lag -> lag.getValue(), Long::sum))
                    .forEach((topic, lag) -> out.gauge("milena_share_group_lag_sum", "Lag of the share group, summed over the topic's partitions",
                            lag, "group", group.groupId(), "topic", topic));
            if (byPartition) {
                group.committed().forEach((partition, offset) -> out.gauge("milena_share_group_start_offset",
                        "Offset of the oldest record that the share group has not finished", offset, labels(group.groupId(), partition)));
                group.lag().forEach((partition, lag) -> out.gauge("milena_share_group_lag",
                        "Records that the share group has not finished, including those in flight", lag, labels(group.groupId(), partition)));
            }
        }
    }

    @Override
    public MetricSnapshots collect() {
        Snapshots out = new Snapshots();
        List<SharePartitionStatistics> loaded = partitions.get();
        int open = sessions.getAsInt();
        if (open > 0 || !loaded.isEmpty()) {
            out.gauge("milena_share_sessions", "Open share sessions", open);
        }
        loaded.stream().collect(Collectors.groupingBy(each -> List.of(each.groupId(), each.partition().topic())))
                .forEach((key, ofTopic) -> gauges(key.get(0), key.get(1), ofTopic, out));
        if (loaded.size() <= maxPartitionSeries.getAsInt()) {
            loaded.forEach(partition -> counters(partition, out));
        }
        return out.build();
    }

    private static void gauges(String group, String topic, List<SharePartitionStatistics> led, Snapshots out) {
        String name = "milena_share_group_records";
        String help = "Records that were delivered and are not finished, by state";
        out.gauge(name, help, sum(led, SharePartitionStatistics::acquired), "group", group, "topic", topic, "state", "acquired")
                .gauge(name, help, sum(led, SharePartitionStatistics::pending), "group", group, "topic", topic, "state", "in_transaction")
                .gauge(name, help, sum(led, SharePartitionStatistics::awaitingRedelivery), "group", group, "topic", topic,
                        "state", "awaiting_redelivery")
                .gauge(name, help, sum(led, SharePartitionStatistics::awaitingDeadLetter), "group", group, "topic", topic,
                        "state", "awaiting_dead_letter");
    }

    private static long sum(List<SharePartitionStatistics> partitions, ToIntFunction<SharePartitionStatistics> value) {
        return partitions.stream().mapToLong(value::applyAsInt).sum();
    }

    private static void counters(SharePartitionStatistics each, Snapshots out) {
        String[] labels = labels(each.groupId(), each.partition());
        String name = "milena_share_group_acknowledgements";
        String help = "Acknowledged records, by type";
        out.counter(name, help, each.accepted(), withType(labels, "accept"))
                .counter(name, help, each.released(), withType(labels, "release"))
                .counter(name, help, each.rejected(), withType(labels, "reject"))
                .counter("milena_share_group_redeliveries", "Deliveries other than the first of a record", each.redeliveries(), labels)
                .counter("milena_share_group_lock_timeouts", "Records whose acquisition lock expired", each.lockTimeouts(), labels)
                .counter("milena_share_group_delivery_limit_reached", "Records archived at the delivery count limit", each.exhausted(), labels)
                .counter("milena_share_group_dead_letters", "Records written to the group's dead-letter topic", each.deadLetters(), labels);
    }

    private static String[] labels(String group, TopicPartition partition) {
        return new String[] {"group", group, "topic", partition.topic(), "partition", Integer.toString(partition.partition())};
    }

    private static String[] withType(String[] labels, String type) {
        return Stream.concat(Stream.of(labels), Stream.of("type", type)).toArray(String[]::new);
    }
}
