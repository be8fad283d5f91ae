package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.RECOVERY_POINT;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.group.SimWorld;
import org.milena.broker.log.EpochHistory;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.replication.Partition;

/**
 * What a simulated cluster had committed at each instant. It looks at the leaders after every task of a broker, so it has each high watermark that a
 * client could have seen, and each record before compaction or retention can remove it. It knows nothing of holds, and so can judge them.
 */
final class CommitTimeline {

    /** A partition as the leader with the highest epoch has it. */
    private record State(int leaderEpoch, long logStartOffset, long highWatermark, Set<EpochHistory.Entry> epochs) {
    }

    private record Moment(long timeMs, Map<PartitionId, State> states) {
    }

    /** A hold lasts at most so long. */
    static final long MAX_HOLD_MS = 400;

    private final SimWorld world;
    private final boolean mayLoseRecords;
    private final List<Moment> moments = new ArrayList<>(List.of(new Moment(Long.MIN_VALUE, Map.of())));
    /** By offset. An offset has several records only if committed ones were lost. */
    private final Map<PartitionId, NavigableMap<Long, List<KeyedEntry>>> records = new HashMap<>();
    private final Map<Partition, Long> readUpTo = new IdentityHashMap<>();
    private int highestEpoch = -1;
    private long highestProducerId = -1;

    /** @param mayLoseRecords whether there are unclean elections. No log may be compacted then */
    CommitTimeline(SimWorld world, boolean mayLoseRecords) {
        this.world = world;
        this.mayLoseRecords = mayLoseRecords;
    }

    /** The timeline of a cluster that starts from a point of this one. */
    CommitTimeline restoredTo(Snapshot point, SimWorld itsWorld) {
        CommitTimeline next = new CommitTimeline(itsWorld, mayLoseRecords);
        at(point).forEach((partition, log) -> log.forEach(entry -> next.add(partition, entry)));
        return next;
    }

    void observe(SimNode node) {
        for (Partition leader : node.replicas.partitions()) {
            if (leader.online()) {
                observe(new PartitionId(leader.topicId(), leader.topicPartition().partition()), leader);
            }
        }
    }

    private void observe(PartitionId partition, Partition leader) {
        PartitionLog log = leader.log();
        long highWatermark = leader.highWatermark();
        long from = readUpTo.getOrDefault(leader, 0L);
        if (from < highWatermark) {
            KeyedEntry.read(log, Math.max(from, Math.max(log.localStartOffset(), log.logStartOffset())), highWatermark)
                    .forEach(entry -> add(partition, entry));
            readUpTo.put(leader, highWatermark);
        }
        highestEpoch = Math.max(highestEpoch, leader.leaderEpoch());
        State last = latest().get(partition);
        boolean hasChanged = last == null || leader.leaderEpoch() > last.leaderEpoch || leader.leaderEpoch() == last.leaderEpoch
                && (highWatermark != last.highWatermark || log.logStartOffset() != last.logStartOffset);
        if (hasChanged) {
            Set<EpochHistory.Entry> epochs = new HashSet<>(RemoteTier.of(log).orElseThrow().epochs().entries());
            if (last != null && last.leaderEpoch == leader.leaderEpoch()) {
                epochs.addAll(last.epochs); // A point may have records that were deleted during its hold.
            }
            Map<PartitionId, State> states = new HashMap<>(latest());
            states.put(partition, new State(leader.leaderEpoch(), log.logStartOffset(), highWatermark, epochs));
            moments.add(new Moment(world.millis(), states));
        }
    }

    private Map<PartitionId, State> latest() {
        return moments.get(moments.size() - 1).states;
    }

    private void add(PartitionId partition, KeyedEntry entry) {
        List<KeyedEntry> known = records.computeIfAbsent(partition, none -> new TreeMap<>())
                .computeIfAbsent(entry.offset(), none -> new ArrayList<>());
        if (known.isEmpty() || mayLoseRecords && !known.contains(entry)) {
            known.add(entry);
        }
        highestProducerId = Math.max(highestProducerId, entry.producerId());
    }

    /** False for a point of an earlier generation. */
    boolean covers(PointHeader point) {
        return moments.size() > 1 && moments.get(1).timeMs <= point.timeMs();
    }

    int highestEpoch() {
        return highestEpoch;
    }

    long highestProducerId() {
        return highestProducerId;
    }

    long highWatermark(PartitionId partition) {
        return latest().get(partition).highWatermark;
    }

    /** The records that are committed now, with those that were deleted or compacted away. */
    List<KeyedEntry> committed(PartitionId partition) {
        return latest().containsKey(partition) ? committed(partition, latest().get(partition)) : List.of();
    }

    private List<KeyedEntry> committed(PartitionId partition, State state) {
        return records.getOrDefault(partition, new TreeMap<>()).headMap(state.highWatermark).values().stream()
                .flatMap(known -> known.stream().filter(entry -> !mayLoseRecords || isOf(state, entry, known.size() == 1))).toList();
    }

    /** A crash can take back a deletion of records whose epochs the leader has already forgotten. */
    private static boolean isOf(State state, KeyedEntry entry, boolean isOnlyOne) {
        int epoch = epochAt(state.epochs, entry.offset());
        return epoch < 0 ? isOnlyOne : entry.leaderEpoch() == epoch;
    }

    private static int epochAt(Set<EpochHistory.Entry> epochs, long offset) {
        return epochs.stream().filter(entry -> entry.startOffset() <= offset).mapToInt(EpochHistory.Entry::epoch).max().orElse(-1);
    }

    /** The moments that have lasted into a span of time. */
    private List<Moment> between(long fromMs, long toMs) {
        int end = (int) moments.stream().filter(moment -> moment.timeMs <= toMs).count();
        int first = (int) moments.stream().filter(moment -> moment.timeMs < fromMs).count() - 1;
        return moments.subList(Math.max(0, first), end);
    }

    /** The records that a point must have of its complete partitions. Fails unless their offsets are those of one moment within its millisecond. */
    Map<PartitionId, List<KeyedEntry>> at(Snapshot point) {
        long timeMs = point.header().timeMs();
        List<Moment> candidates = between(timeMs, timeMs);
        Optional<Moment> found = candidates.stream().filter(moment -> differences(point, moment).isEmpty()).findFirst();
        RECOVERY_POINT.check(found.isPresent(), () -> "point " + point.header().describe() + " is not of one instant: "
                + candidates.stream().map(moment -> differences(point, moment)).toList());
        Map<PartitionId, List<KeyedEntry>> logs = new LinkedHashMap<>();
        point.copies().forEach((partition, copy) -> {
            if (!copy.isComplete()) {
                RECOVERY_POINT.check(!point.header().isComplete(), () -> "point " + point.id() + " is called complete, but has " + copy);
                return;
            }
            long lowest = logStarts(between(timeMs - MAX_HOLD_MS, timeMs), partition).min().orElseThrow();
            long highest = logStarts(between(Long.MIN_VALUE, timeMs), partition).max().orElseThrow();
            RECOVERY_POINT.check(copy.logStartOffset() >= Math.min(lowest, copy.endOffset()) && copy.logStartOffset() <= highest,
                    () -> "point " + point.id() + " has " + copy + " of " + partition + ", whose log started at " + lowest + " to " + highest);
            logs.put(partition, committed(partition, found.get().states.get(partition)));
        });
        return logs;
    }

    private static LongStream logStarts(List<Moment> span, PartitionId partition) {
        return span.stream().map(moment -> moment.states.get(partition)).filter(Objects::nonNull).mapToLong(State::logStartOffset);
    }

    private static List<String> differences(Snapshot point, Moment moment) {
        return point.catalog().topics().stream().flatMap(topic -> topic.partitionIds().flatMap(partition -> {
            State state = moment.states.get(partition);
            long end = point.copy(partition).endOffset();
            boolean matches = state != null && state.highWatermark == end;
            return matches || !point.copy(partition).isComplete() ? Stream.empty()
                    : Stream.of(topic.name() + "-" + partition.index() + " ends at " + end + ", but was " + state);
        })).toList();
    }

    /** The partitions that had records before this time. */
    List<PartitionId> writtenBefore(long timeMs) {
        return between(timeMs, timeMs).get(0).states.entrySet().stream().filter(each -> each.getValue().highWatermark > 0).map(Map.Entry::getKey)
                .toList();
    }
}
