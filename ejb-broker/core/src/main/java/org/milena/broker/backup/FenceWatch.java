package org.milena.broker.backup;

import java.util.concurrent.CompletableFuture;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.Restore;

/**
 * The controller's look for a later generation. If there is one, the metadata makes all brokers refuse writes, and a mark in the bucket confirms
 * that to the promotion. Used on the backup's scheduler.
 */
public final class FenceWatch {

    private final Generations generations;
    private final BackupEnvironment environment;
    private final BackupMetadata metadata;
    private boolean hasFinalPoint;

    FenceWatch(BackupEnvironment environment, BackupMetadata metadata) {
        this.environment = environment;
        this.generations = environment.bucket().generations();
        this.metadata = metadata;
    }

    private long successor() {
        return Restore.generationOf(metadata.image()) + 1;
    }

    /** Whether the cluster is fenced and has nothing more to write. */
    boolean hasFinalPoint() {
        return hasFinalPoint;
    }

    /** A cluster that was promoted without its bucket has no generation there yet. */
    public static CompletableFuture<Boolean> isFenced(BackupBucket bucket, MetadataImage image) {
        boolean hasLeftItsBucket = Restore.of(image).filter(restore -> restore.mode() == Restore.Mode.WITHOUT_BUCKET).isPresent();
        return hasLeftItsBucket ? CompletableFuture.completedFuture(false)
                : bucket.generations().fencesPredecessor(Restore.generationOf(image) + 1);
    }

    CompletableFuture<?> check() {
        long successor = successor();
        return isFenced(environment.bucket(), metadata.image()).thenComposeAsync(isFenced -> isFenced ? fence(successor) : lift(),
                environment.scheduler());
    }

    /** The marks are read each time, because a promotion may have been cancelled and begun again since the last look. */
    private CompletableFuture<Void> fence(long successor) {
        return metadata.writeIfChanged(status -> status.withFencedBy(successor))
                .thenCompose(image -> generations.has(successor, Generations.Mark.FINAL))
                .thenComposeAsync(isFinal -> {
                    hasFinalPoint = isFinal;
                    return isFinal ? CompletableFuture.completedFuture(null) : acknowledge(successor);
                }, environment.scheduler());
    }

    private CompletableFuture<Void> acknowledge(long successor) {
        return generations.has(successor, Generations.Mark.FENCED)
                .thenCompose(exists -> exists ? CompletableFuture.completedFuture(null) : generations.create(successor, Generations.Mark.FENCED));
    }

    /** A bucket without this cluster's chains is the wrong one, and says nothing about a cancellation. */
    private CompletableFuture<Void> lift() {
        if (!metadata.status().isFenced()) {
            return CompletableFuture.completedFuture(null);
        }
        return environment.bucket().chains().thenComposeAsync(chains -> {
            if (chains.stream().noneMatch(chain -> metadata.status().written().containsKey(chain.id().toString()))) {
                return CompletableFuture.completedFuture(null);
            }
            hasFinalPoint = false;
            return metadata.write(status -> status.withFencedBy(0)).thenRun(() -> { });
        }, environment.scheduler());
    }

    /** Names the point after which nothing was acknowledged, unless the promotion has been cancelled meanwhile. */
    CompletableFuture<Void> announce(PointHeader last) {
        long successor = successor();
        return generations.has(successor, Generations.Mark.FENCE).thenCompose(exists -> !exists ? CompletableFuture.completedFuture(null)
                : generations.create(successor, Generations.Mark.FINAL, Generations.Origin.of(last.id(), last.timeMs()))
                        .thenRunAsync(() -> hasFinalPoint = true, environment.scheduler()));
    }
}
