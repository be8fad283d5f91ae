package org.milena.web.groups;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.Page;

/** A group in a list, with its lag in records and in time, and its trend. */
public record GroupRow(GroupOverview group, LagSummary lag) {

    /** Completes the groups of one page. The log is read only for those that have a lag. */
    public static CompletionStage<Page<GroupRow>> of(GroupOperations groups, Caller caller, Page<GroupOverview> page) {
        List<GroupOverview> shown = page.entries();
        return groups.lagHistories(caller, shown.stream().map(GroupOverview::name).toList()).thenCompose(histories -> {
            List<CompletableFuture<GroupRow>> rows = IntStream.range(0, shown.size()).mapToObj(i ->
                    lag(groups, caller, shown.get(i), histories.get(i)).thenApply(lag -> new GroupRow(shown.get(i), lag))).toList();
            return CompletableFuture.allOf(rows.toArray(CompletableFuture[]::new))
                    .thenApply(done -> new Page<>(rows.stream().map(CompletableFuture::join).toList(), page.total()));
        });
    }

    /** The row of a group whose coordinator or leaders have not responded in time. Its lag is shown as a lower bound. */
    public static GroupRow withoutAge(GroupOverview group) {
        return new GroupRow(group, LagSummary.atLeast(group, LagHistory.empty(group.name()), Instant.now()));
    }

    private static CompletableFuture<LagSummary> lag(GroupOperations groups, Caller caller, GroupOverview group, LagHistory history) {
        if (group.lag() == 0) {
            return CompletableFuture.completedFuture(group.complete() ? LagSummary.of(0, true, 0, history, Instant.now())
                    : LagSummary.atLeast(group, history, Instant.now()));
        }
        return (group.complete() ? groups.progress(caller, group.name()) : groups.progressOfAllPartitions(caller, group.name()))
                .thenApply(partitions -> LagSummary.of(partitions, history, Instant.now()))
                .exceptionally(unavailable -> LagSummary.atLeast(group, history, Instant.now())).toCompletableFuture();
    }
}
