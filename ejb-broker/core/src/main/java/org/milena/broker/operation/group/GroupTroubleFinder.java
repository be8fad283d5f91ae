package org.milena.broker.operation.group;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.MissedRecords;
import org.milena.broker.api.operation.GroupOperations.StuckGroup;
import org.milena.broker.api.operation.GroupOperations.Troubles;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.group.GroupLag;
import org.milena.broker.operation.lag.LagHistories;
import org.milena.broker.operation.routing.FutureUtils;

/**
 * Finds the groups whose committed offset has stalled, according to the periodic lag samples in {@link LagHistories}, and the groups whose unread
 * records were deleted.
 */
final class GroupTroubleFinder {

    private final GroupOffsets offsets;
    private final LagHistories histories;

    GroupTroubleFinder(GroupOffsets offsets, LagHistories histories) {
        this.offsets = offsets;
        this.histories = histories;
    }

    /**
     * Returns the stalled groups, longest stall first, and the groups with deleted unread records, most records first. Each list has at most
     * {@link Troubles#MOST} entries, and covers only what {@code limits} lets the caller see.
     *
     * @param groups the lag of all groups, which is searched for deleted unread records
     */
    CompletableFuture<Troubles> find(List<GroupLag> groups, Caller caller, NameLimits limits) {
        List<GroupLag> visible = groups.stream().filter(group -> limits.groups().test(group.groupId())).toList();
        Comparator<LagHistory> byDuration = Comparator.comparing(history -> history.stalls().get(0).duration());
        return histories.stalled(limits).thenCompose(stalled -> FutureUtils.mapAll(
                stalled.stream().sorted(byDuration.reversed().thenComparing(LagHistory::group)).limit(Troubles.MOST).toList(),
                history -> confirmStall(caller, history)))
                .thenApply(confirmed -> new Troubles(confirmed.stream().flatMap(Optional::stream).toList(), missedRecords(visible, limits)));
    }

    /**
     * Returns the group if one of its sampled stalls still matches the current offsets, and empty otherwise or if the offsets cannot be read. The
     * group may have advanced or been deleted since the last sample.
     */
    private CompletableFuture<Optional<StuckGroup>> confirmStall(Caller caller, LagHistory history) {
        return offsets.progress(caller, history.group()).toCompletableFuture().exceptionally(unavailable -> List.of()).thenApply(partitions ->
                history.stalls().stream().filter(stall -> partitions.stream().anyMatch(stall::matches)).findFirst()
                        .map(stall -> new StuckGroup(history.group(), stall.duration())));
    }

    /**
     * Counts, by group and topic, the records that were deleted before the group read them. Skips groups that never had a member ({@code absentMs} is
     * {@code NEVER}): an application stores such offsets for its own purposes, and manages them itself.
     */
    private static List<MissedRecords> missedRecords(List<GroupLag> groups, NameLimits limits) {
        Stream<MissedRecords> all = groups.stream().filter(group -> group.absentMs() != GroupLag.NEVER).flatMap(group ->
                group.unread().missedByTopic().entrySet().stream().filter(topic -> limits.topics().test(topic.getKey()))
                        .map(topic -> new MissedRecords(group.groupId(), topic.getKey(), topic.getValue())));
        return all.sorted(Comparator.comparingLong(MissedRecords::records).reversed().thenComparing(MissedRecords::group)
                .thenComparing(MissedRecords::topic)).limit(Troubles.MOST).toList();
    }
}
