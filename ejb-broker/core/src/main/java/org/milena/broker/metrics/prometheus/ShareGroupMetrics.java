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
import org.milena.broker.group.share.state.ShareStateFigures;
import org.milena.broker.metrics.GroupSource.GroupSnapshot;
import org.milena.broker.metrics.GroupSource.SharePosition;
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
            group.states().keySet().stream().collect(Collectors.groupingBy(TopicPartition::topic))
                    .forEach((topic, ofTopic) -> dueAndSkipped(group, topic, ofTopic, out));
            if (byPartition) {
                group.states().forEach((partition, position) -> out.gauge("milena_share_group_oldest_not_due",
                        "1 if the record at the start offset waits for a time, so that the offset cannot advance",
                        isOldestNotDue(position) ? 1 : 0, labels(group.groupId(), partition)));
                group.committed().forEach((partition, offset) -> out.gauge("milena_share_group_start_offset",
                        "Offset of the oldest record that the share group has not finished", offset, labels(group.groupId(), partition)));
                group.lag().forEach((partition, lag) -> out.gauge("milena_share_group_lag",
                        "Records that the share group has not finished, including those in flight", lag, labels(group.groupId(), partition)));
            }
        }
    }

    private static boolean isOldestNotDue(SharePosition position) {
        return ShareStateFigures.isOldestNotDue(position.state(), position.delayed(), position.wallMs());
    }

    /** The skipped records are left out while a leader does not respond, because a partial sum would fall and then seem to grow. */
    private static void dueAndSkipped(GroupSnapshot group, String topic, List<TopicPartition> partitions, Snapshots out) {
        List<TopicPartition> known = partitions.stream().filter(group.lag()::containsKey).toList();
        long due = 0;
        long skipped = 0;
        for (TopicPartition partition : known) {
            SharePosition position = group.states().get(partition);
            long notDue = ShareStateFigures.notDue(position.state(), position.delayed(), position.logStartOffset(), position.wallMs());
            due += Math.max(0, group.lag().get(partition) - notDue);
            skipped += ShareStateFigures.skipped(position.state(), position.logStartOffset());
        }
        if (!known.isEmpty()) {
            out.gauge("milena_share_group_due_lag_sum", "Lag of the share group on the topic, without the records that wait for a time", due,
                    "group", group.groupId(), "topic", topic);
        }
        if (known.size() == partitions.size()) {
            out.gauge("milena_share_group_skipped_records", "Offsets that were deleted before the share group finished them, since its last reset",
                    skipped, "group", group.groupId(), "topic", topic);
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
        waiting(group, topic, led, out);
    }

    private static void waiting(String group, String topic, List<SharePartitionStatistics> led, Snapshots out) {
        String name = "milena_share_group_waiting_records";
        String help = "Records that wait without a lock: for their time, for an earlier record of their key, or for a member";
        out.gauge(name, help, sum(led, each -> each.waiting().forTime()), "group", group, "topic", topic, "reason", "time")
                .gauge(name, help, sum(led, each -> each.waiting().forKey()), "group", group, "topic", topic, "reason", "key")
                .gauge(name, help, sum(led, each -> each.waiting().forMember()), "group", group, "topic", topic, "reason", "member")
                .gauge("milena_share_group_invalid_time_records", "Waiting records whose delivery time is not a time",
                        sum(led, each -> each.waiting().withoutValidTime()), "group", group, "topic", topic)
                .gauge("milena_share_group_waiting_limit_partitions", "Partitions in which the limit of waiting records slows or stops delivery",
                        sum(led, each -> each.waiting().limitReached() ? 1 : 0), "group", group, "topic", topic);
        led.stream().mapToLong(each -> each.waiting().nextDueMs()).filter(dueMs -> dueMs >= 0).min().ifPresent(dueMs ->
                out.gauge("milena_share_group_next_due_timestamp_seconds", "When the next record that waits for its time is due", dueMs / 1000.0,
                        "group", group, "topic", topic));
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
                .counter("milena_share_group_dead_letters", "Records written to the group's dead-letter topic", each.deadLetters(), labels)
                .counter("milena_share_group_selector_failures", "Times that a selector exceeded its limits on a record",
                        each.waiting().selectorFailures(), labels);
    }

    private static String[] labels(String group, TopicPartition partition) {
        return new String[] {"group", group, "topic", partition.topic(), "partition", Integer.toString(partition.partition())};
    }

    private static String[] withType(String[] labels, String type) {
        return Stream.concat(Stream.of(labels), Stream.of("type", type)).toArray(String[]::new);
    }
}
