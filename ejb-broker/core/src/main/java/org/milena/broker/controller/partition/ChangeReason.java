package org.milena.broker.controller.partition;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/** Explains a leader or ISR change for the {@link StateChangeLog}. The text does not name the partition, so that equal reasons can be summarised. */
@FunctionalInterface
interface ChangeReason {

    ChangeReason REASSIGNMENT = (topic, before, after) -> "a reassignment changes the replicas";

    ChangeReason PREFERRED = (topic, before, after) -> "broker " + after.leader() + " is the preferred leader and is in sync";

    /** The leader has requested the change. */
    ChangeReason REPLICATION = (topic, before, after) -> {
        List<String> reasons = new ArrayList<>();
        without(after.isr(), before.isr()).forEach(broker -> reasons.add("broker " + broker + " has caught up"));
        without(before.isr(), after.isr()).stream().filter(after.replicas()::contains).forEach(broker ->
                reasons.add("broker " + broker + " has lagged behind leader " + before.leader() + " for more than replica.lag.time.max.ms"));
        return join(reasons, before, after);
    };

    String of(Uuid topic, PartitionImage before, PartitionImage after);

    /** A broker was lost or has returned, or has reported the state of its logs. */
    static ChangeReason failover(Failover failover) {
        return (topic, before, after) -> {
            if (failover.isOlderThanLogs(topic, before)) {
                return "the metadata or a log was restored, so the replica with the longest log leads once all replicas have reported";
            }
            TreeSet<Integer> failed = new TreeSet<>(without(before.isr(), after.isr()));
            if (before.leader() >= 0 && before.leader() != after.leader()) {
                failed.add(before.leader());
            }
            failed.retainAll(after.replicas());
            List<String> reasons = new ArrayList<>();
            if (before.leader() < 0 && after.leader() >= 0) {
                reasons.add("broker " + after.leader() + " is online and " + (before.isr().contains(after.leader()) ? "in the ISR"
                        : "has all committed records"));
            }
            failed.forEach(broker -> reasons.add("broker " + broker + " " + failover.describeProblem(broker, topic, before.index())));
            if (after.leader() < 0 && after.isr().stream().anyMatch(failover::awaitsReport)) {
                reasons.add("another ISR member is elected as soon as it has reported its logs to this controller");
            }
            return join(reasons, before, after);
        };
    }

    private static List<Integer> without(List<Integer> brokers, List<Integer> others) {
        return brokers.stream().filter(broker -> !others.contains(broker)).toList();
    }

    private static String join(List<String> reasons, PartitionImage before, PartitionImage after) {
        if (before.reassignment().isUnderway() && !after.reassignment().isUnderway()) {
            reasons.add("the reassignment is complete");
        }
        return String.join("; ", reasons);
    }
}
