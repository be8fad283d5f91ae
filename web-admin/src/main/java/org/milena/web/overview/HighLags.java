package org.milena.web.overview;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.web.groups.GroupRow;

/**
 * The groups that are far behind, both in records and in time. A busy consumer that keeps up may exceed the number of records between two commits.
 *
 * @param partial whether more groups exceed the number of records than were examined
 */
record HighLags(List<Lag> groups, boolean partial) {

    private static final long MIN_RECORDS = 10_000;
    private static final long MIN_AGE_MS = Duration.ofMinutes(5).toMillis();
    /** The age takes a request for each group, so only as many are examined as a page of the group list shows. */
    private static final GroupQuery LARGEST = new GroupQuery(new ListQuery("", 0, 50), "", GroupQuery.Order.LAG, /* descending */ true);

    /**
     * One group.
     *
     * @param records without the records of a share group that are not due
     * @param ageMs   -1 if it is unknown
     */
    record Lag(String group, long records, long ageMs) {
    }

    static CompletionStage<HighLags> find(GroupOperations groups, ShareGroupOperations shares, Caller caller, NameLimits limits) {
        return groups.overview(caller, LARGEST, limits).thenCompose(page -> {
            List<GroupOverview> large = page.entries().stream().filter(group -> group.lag() > MIN_RECORDS).toList();
            if (large.isEmpty()) {
                return CompletableFuture.completedStage(new HighLags(List.of(), false));
            }
            boolean partial = large.size() == page.entries().size() && page.total() > large.size();
            return GroupRow.of(groups, caller, new Page<>(large, large.size())).thenCompose(rows -> {
                List<CompletableFuture<Lag>> lags = rows.entries().stream().filter(row -> row.lag().ageMs() < 0 || row.lag().ageMs() >= MIN_AGE_MS)
                        .map(row -> due(row, shares, caller)).toList();
                return CompletableFuture.allOf(lags.toArray(CompletableFuture[]::new)).thenApply(done ->
                        new HighLags(lags.stream().map(CompletableFuture::join).filter(lag -> lag.records() > MIN_RECORDS).toList(), partial));
            });
        });
    }

    /** If the waiting records are unknown, the whole lag counts. */
    private static CompletableFuture<Lag> due(GroupRow row, ShareGroupOperations shares, Caller caller) {
        String name = row.group().name();
        CompletionStage<Long> notDue = !row.group().type().equals(ShareGroupOperations.TYPE) ? CompletableFuture.completedStage(0L)
                : shares.queueStatus(caller, name).thenApply(status -> status.waiting().forTime()).exceptionally(unknown -> 0L);
        return notDue.thenApply(waiting -> new Lag(name, row.lag().records() - waiting, row.lag().ageMs())).toCompletableFuture();
    }
}
