package org.milena.broker.controller.partition;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.metadata.MetadataImage.PartitionImage;

/**
 * The controller's log of leader and ISR changes, each with its reason. Stored changes are collected until the end of the controller's next turn, at
 * most one heartbeat interval. If many of them have the same kind and reason, they become one summary line, and the single changes go to DEBUG.
 *
 * <p>Used on the serial executor only.
 */
public final class StateChangeLog {

    private static final System.Logger LOG = System.getLogger(StateChangeLog.class.getName());

    /** So many changes of one kind and reason get a line each, and so many partitions are named in a summary. */
    private static final int LISTED = 10;

    /** A change of one partition. */
    record Change(TopicPartition partition, PartitionImage before, PartitionImage after, Level level, String reason) {
    }

    /** What a change does, with the start of its summary line. */
    private enum Kind {
        ELECTION("Electing leaders for"), NO_LEADER("Removing the leader of"), SHRINK("Shrinking ISR of"), EXPANSION("Expanding ISR of");

        private final String summary;

        Kind(String summary) {
            this.summary = summary;
        }
    }

    private record Batch(Kind kind, Level level, String reason) {
    }

    private final Map<Batch, List<Change>> pending = new LinkedHashMap<>();
    private Set<TopicPartition> offline = Set.of();
    private Set<TopicPartition> warned = Set.of();
    private Set<TopicPartition> lost = Set.of();
    private Set<TopicPartition> warnedLost = Set.of();

    /** Ignores a change that leaves the leader and the ISR as they are. */
    void add(Change change) {
        Kind kind = kind(change.before, change.after);
        if (kind != null) {
            pending.computeIfAbsent(new Batch(kind, change.level, change.reason), batch -> new ArrayList<>()).add(change);
        }
    }

    private static Kind kind(PartitionImage before, PartitionImage after) {
        if (before.leader() != after.leader()) {
            return after.leader() < 0 ? Kind.NO_LEADER : Kind.ELECTION;
        }
        if (!after.isr().containsAll(before.isr())) {
            return Kind.SHRINK;
        }
        return before.isr().containsAll(after.isr()) ? null : Kind.EXPANSION;
    }

    /**
     * All partitions that no live broker can lead without losing records. Each is warned of once per outage and cause.
     *
     * @param waiting those with an electable replica on an offline broker
     * @param lacking those whose electable replicas are all on live brokers that do not have the log
     */
    void offline(Set<TopicPartition> waiting, Set<TopicPartition> lacking) {
        offline = waiting;
        lost = lacking;
    }

    public void flush() {
        pending.forEach((batch, changes) -> {
            boolean isSummarised = changes.size() > LISTED;
            if (isSummarised) {
                LOG.log(batch.level, batch.kind.summary + " " + changes.size() + " partitions ("
                        + listed(changes.stream().map(Change::partition).toList()) + "): " + batch.reason);
            }
            changes.forEach(change -> LOG.log(isSummarised ? Level.DEBUG : batch.level, () -> describe(batch.kind, change) + ": " + batch.reason));
        });
        pending.clear();
        if (offline != warned) {
            warn(offline.stream().filter(partition -> !warned.contains(partition)).toList());
            warned = offline;
        }
        if (lost != warnedLost) {
            warnOfLost(lost.stream().filter(partition -> !warnedLost.contains(partition)).toList());
            warnedLost = lost;
        }
    }

    private static void warnOfLost(List<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            LOG.log(Level.WARNING, "{0} partition(s) are offline ({1}): the broker of their last in-sync replica is online but does not have the "
                    + "log. Put the directory back and restart that broker, or run kafka-leader-election --election-type unclean, which elects "
                    + "another replica and loses the records that it lacks", String.valueOf(partitions.size()), listed(partitions));
        }
    }

    private static void warn(List<TopicPartition> partitions) {
        if (!partitions.isEmpty()) {
            LOG.log(Level.WARNING, "{0} partition(s) are offline ({1}): no live broker has all their committed records, so clients cannot read or "
                    + "write them. Start the missing brokers. If the records are lost for good, run kafka-leader-election --election-type unclean",
                    String.valueOf(partitions.size()), listed(partitions));
        }
    }

    private static String describe(Kind kind, Change change) {
        PartitionImage before = change.before;
        PartitionImage after = change.after;
        if (kind == Kind.SHRINK || kind == Kind.EXPANSION) {
            return kind.summary + " " + change.partition + " from " + ids(before.isr()) + " to " + ids(after.isr());
        }
        return "Changing leader of " + change.partition + " from " + leader(before) + " to " + leader(after) + " (epoch " + after.leaderEpoch()
                + ", ISR " + (before.isr().equals(after.isr()) ? "" : "from " + ids(before.isr()) + " to ") + ids(after.isr()) + ")";
    }

    private static String leader(PartitionImage partition) {
        return partition.leader() < 0 ? "none" : String.valueOf(partition.leader());
    }

    private static String ids(List<Integer> brokers) {
        return brokers.stream().map(String::valueOf).collect(Collectors.joining(",", "[", "]"));
    }

    public static String listed(Collection<TopicPartition> partitions) {
        return partitions.stream().limit(LISTED).map(TopicPartition::toString).collect(Collectors.joining(", "))
                + (partitions.size() > LISTED ? " and " + (partitions.size() - LISTED) + " more" : "");
    }
}
