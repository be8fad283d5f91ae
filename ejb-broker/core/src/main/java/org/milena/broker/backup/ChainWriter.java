package org.milena.broker.backup;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.BackupSizes;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Point;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.config.BackupKeys;

/** The controller's end of one chain: its last point, and the writing of the next. Used on the backup's scheduler. */
final class ChainWriter {

    private static final long MAX_AGE_MS = TimeUnit.DAYS.toMillis(7);
    /** A restore reads each point and its packs. So a point counts as this fraction of {@link BackupSizes#chainBytes}, however small it is. */
    private static final long POINTS_PER_CHAIN_BYTES = 4_096;

    private final BackupEnvironment environment;
    private final ChainId id;
    /** Null before the first point. */
    private Snapshot last;
    /** The same as it is stored; null until this writer has written one. */
    private Point lastStored;
    /** Whether the bucket's list of chains shows that this one has a complete point. */
    private boolean isListedAsComplete;
    private boolean isBusy;
    private boolean isBehind;
    private boolean hasCaughtUp;
    private boolean isDamaged;

    ChainWriter(BackupEnvironment environment, ChainId id, Snapshot last, boolean isListedAsComplete) {
        this.environment = environment;
        this.id = id;
        this.last = last;
        this.isListedAsComplete = isListedAsComplete;
    }

    ChainId id() {
        return id;
    }

    Snapshot last() {
        return last;
    }

    long lastNumber() {
        return last == null ? 0 : last.id().number();
    }

    boolean hasCompletePoint() {
        return last != null && last.header().totals().lastComplete() > 0;
    }

    /** Whether it takes part in a round that has not ended. */
    boolean isBusy() {
        return isBusy;
    }

    void setBusy(boolean busy) {
        isBusy = busy;
    }

    /** Whether its last round has left records for the next. */
    boolean isBehind() {
        return isBehind;
    }

    /** After a round that has failed, it waits for the next regular one. */
    void pause() {
        isBehind = false;
    }

    /** Whether its last round has copied everything, so that the next will be short. */
    boolean hasCaughtUp() {
        return hasCaughtUp;
    }

    Copy copy(PartitionId partition) {
        return last == null ? Copy.NONE : last.copy(partition);
    }

    Plan plan(List<PartitionId> partitions) {
        Map<PartitionId, Copy> copies = new HashMap<>();
        partitions.forEach(partition -> copies.put(partition, copy(partition)));
        return new Plan(id.point(lastNumber() + 1), copies);
    }

    /** @param listed all chains of the bucket */
    void review(List<BackupBucket.Chain> listed) {
        isDamaged = listed.stream().anyMatch(chain -> chain.id().equals(id) && chain.isDamaged());
    }

    /** Whether a new base would make a restore possible or shorter, or is needed so that this chain can expire. */
    boolean needsSuccessor() {
        if (last == null || !last.header().isComplete()) {
            return false;
        }
        PointHeader.Totals totals = last.header().totals();
        long minBytes = environment.sizes().chainBytes();
        long later = totals.bytes() - totals.baseBytes() + lastNumber() * (minBytes / POINTS_PER_CHAIN_BYTES);
        return isDamaged || later > Math.max(totals.baseBytes(), minBytes)
                || last.header().timeMs() - id.startMs() > Math.min(MAX_AGE_MS, BackupKeys.retentionMs(environment.config()));
    }

    /** Fails if another controller has written that point, or if it is unknown whether this one has. */
    CompletableFuture<Void> write(PointRound.Result result, PointHeader.Kind kind, PointId twin) {
        PointHeader.Totals before = last == null ? new PointHeader.Totals(0, 0, 0) : last.header().totals();
        long number = lastNumber() + 1;
        long bytes = before.bytes() + result.runs().stream().mapToLong(run -> run.extent().length()).sum();
        PointHeader.Totals totals = new PointHeader.Totals(bytes, before.lastComplete() > 0 ? before.baseBytes() : bytes,
                kind == PointHeader.Kind.PARTIAL ? before.lastComplete() : number);
        Snapshot next = new Snapshot(new PointHeader(id.point(number), kind, result.timeMs(), result.outcomesMs(), environment.intervalMs(),
                result.maxEpoch(), totals, twin), result.catalog(), result.copies(), result.outcomes());
        Point stored = next.toPoint(last, result.runs());
        return markIfSetBack(next.header()).thenCompose(marked -> previous()).thenCompose(previous -> environment.bucket().create(stored, previous))
                .thenComposeAsync(isOwn -> written(isOwn, next, stored, result), environment.scheduler());
    }

    /** Within the points between two marks, a search by time can rely on their order. */
    private CompletableFuture<Void> markIfSetBack(PointHeader next) {
        return last != null && next.outcomesMs() < last.header().outcomesMs() ? environment.bucket().markSetBack(next.id())
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Point> previous() {
        return last == null || lastStored != null ? CompletableFuture.completedFuture(lastStored) : environment.bucket().point(last.id());
    }

    private CompletableFuture<Void> written(boolean isOwn, Snapshot next, Point stored, PointRound.Result result) {
        if (!isOwn) {
            throw new BackupException("Another controller has written point " + next.id());
        }
        last = next;
        lastStored = stored;
        isBehind = result.isBehind();
        hasCaughtUp = result.problem().isEmpty();
        return isListedAsComplete || !next.header().isComplete() ? CompletableFuture.completedFuture(null)
                : environment.bucket().markComplete(id, result.timeMs()).thenRunAsync(() -> isListedAsComplete = true, environment.scheduler());
    }
}
