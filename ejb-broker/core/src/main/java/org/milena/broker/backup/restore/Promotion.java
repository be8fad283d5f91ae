package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.Point;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Run;
import org.milena.broker.backup.format.Snapshot;

/**
 * Ends a cluster's generation in the bucket. A cluster that still reaches the bucket refuses writes within a second, and writes a final point with
 * all that it has acknowledged. The standby nodes then stop at the promoted point. It can be repeated after a failure.
 */
public final class Promotion {

    /** @param isFinal the old cluster was fenced before the point, so nothing is lost */
    public record Result(PointHeader point, boolean isFenced, boolean isFinal) {
    }

    private static final long POLL_MS = 200;
    /** The controller looks once a second. */
    private static final long RESPONSE_MS = 3_000;
    private static final long FINAL_POINT_MS = 30_000;
    private static final long PLANNED_MS = 120_000;
    /** A replicated bucket may show so many points before their packs. */
    private static final int CHECKED_POINTS = 30;

    private final RestoreContext context;
    private final PointFinder finder;
    private final BackupBucket bucket;
    private final Generations generations;

    public Promotion(RestoreContext context, PointFinder finder) {
        this.context = context;
        this.finder = finder;
        this.bucket = finder.bucket();
        this.generations = bucket.generations();
    }

    /** @param isPlanned fails rather than lose anything; the selection must be the newest point then */
    public Result promote(Selection selection, boolean isPlanned) {
        if (isPlanned && !selection.isNewest()) {
            throw new BackupException("A planned switch promotes the cluster's final point, so it takes no other");
        }
        Snapshot selected = finder.find(selection, context.listener()); // Before the fence, so that a wrong request changes nothing.
        Generations.Generation latest = await(generations.latest());
        long number = latest.isPending() ? latest.number() : latest.number() + 1;
        if (!latest.isPending()) {
            await(generations.cancel(number)); // What a cluster has written while an earlier promotion was being cancelled.
            await(generations.create(number, Generations.Mark.FENCE));
        }
        boolean isDecided = latest.isPending() && latest.has(Generations.Mark.PROMOTION);
        PointId wanted = selection.isNewest() && !isDecided ? newest(number, selection, isPlanned) : selected.id();
        PointId promoted = await(generations.create(number, Generations.Mark.PROMOTION, Generations.Origin.of(wanted, context.clock().millis())))
                .point();
        if (!promoted.equals(wanted)) {
            throw new BackupException("Recovery point " + promoted + " has been promoted already. To choose another, first run promote --cancel");
        }
        if (!selection.isNewest()) {
            waitFor(number, Generations.Mark.FENCED, RESPONSE_MS);
        }
        Generations.Generation after = await(generations.latest());
        boolean isFinal = after.has(Generations.Mark.FINAL) && await(generations.origin(number, Generations.Mark.FINAL)).point().equals(promoted);
        if (isPlanned && !isFinal) {
            throw new BackupException("Recovery point " + promoted + " has been promoted already, and is not the cluster's final one. First run "
                    + "promote --cancel");
        }
        return new Result(finder.header(promoted), after.has(Generations.Mark.FENCED), isFinal);
    }

    private PointId newest(long number, Selection selection, boolean isPlanned) {
        if (waitFor(number, Generations.Mark.FENCED, isPlanned ? PLANNED_MS : RESPONSE_MS)) {
            context.listener().message("The old cluster refuses writes. Waiting for its final recovery point");
            if (waitFor(number, Generations.Mark.FINAL, isPlanned ? PLANNED_MS : FINAL_POINT_MS)) {
                return await(generations.origin(number, Generations.Mark.FINAL)).point();
            }
        }
        if (isPlanned) {
            throw new BackupException("The old cluster has not written a final recovery point, so nothing is promoted. It refuses writes as soon as "
                    + "it reaches the bucket. See its backup's status, and repeat this command; or run promote --cancel");
        }
        PointId newest = finder.find(selection).id();
        return selection.allowsPartial() ? newest : lastWithPacks(newest);
    }

    private boolean waitFor(long number, Generations.Mark mark, long timeoutMs) {
        long deadlineMs = context.clock().monotonicMillis() + timeoutMs;
        while (!await(generations.has(number, mark))) {
            if (context.clock().monotonicMillis() >= deadlineMs) {
                return false;
            }
            context.sleep(POLL_MS);
        }
        return true;
    }

    private PointId lastWithPacks(PointId newest) {
        List<CompletableFuture<PointHeader>> checks = LongStream.rangeClosed(Math.max(1, newest.number() - CHECKED_POINTS), newest.number())
                .mapToObj(number -> bucket.point(newest.chain().point(number)).thenCompose(this::withPacks)).toList();
        PointId intact = null;
        for (CompletableFuture<PointHeader> check : checks) {
            try {
                PointHeader header = await(check);
                intact = header.isComplete() ? header.id() : intact;
            } catch (BackupException.Damaged e) {
                if (intact == null) {
                    throw new BackupException.Damaged(e.getMessage() + ". Run backup verify, and promote one point with --point");
                }
                context.listener().message(e.getMessage() + ", so the points after " + intact + " lack records");
                break;
            }
        }
        return intact;
    }

    /** Reads the shortest run of each pack. */
    private CompletableFuture<PointHeader> withPacks(Point point) {
        Collection<Extent> samples = point.runs().stream().map(Run::extent)
                .collect(Collectors.toMap(Extent::pack, extent -> extent, (one, other) -> one.length() <= other.length() ? one : other)).values();
        return CompletableFuture.allOf(samples.stream().map(extent -> bucket.read(point.header().id().chain(), extent).thenRun(() -> { }))
                .toArray(CompletableFuture<?>[]::new)).thenApply(done -> point.header());
    }

    /** Lets the old cluster accept writes again. Standby nodes that have stopped are refused by their servers from then on. */
    public void cancel() {
        await(generations.cancel(pendingGeneration()));
    }

    /** @throws BackupException if there is no promotion to cancel */
    public long pendingGeneration() {
        Generations.Generation latest = await(generations.latest());
        if (!latest.isPending()) {
            throw new BackupException(latest.number() == 0 ? "There is no promotion to cancel"
                    : "There is no promotion to cancel: a server of generation " + latest.number() + " has started");
        }
        return latest.number();
    }
}
