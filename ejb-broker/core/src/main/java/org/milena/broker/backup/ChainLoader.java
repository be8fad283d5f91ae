package org.milena.broker.backup;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Generations;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.metadata.Restore;
import org.milena.broker.transaction.ProducerIds;

/**
 * Finds the chains that a new controller continues. The database has the number of each one's last point. If the bucket has later points, the
 * database was restored from a backup, or this cluster is a clone of one that still runs. The loader then watches them, and lets a new chain begin
 * only once they have stopped. Used on the backup's scheduler.
 */
final class ChainLoader {

    private static final Logger LOG = System.getLogger(ChainLoader.class.getName());

    private static final long QUIET_INTERVALS = 3;
    private static final long QUIET_SLACK_MS = 30_000;
    /** A point whose upload has failed may still arrive, some rounds later. */
    private static final int REMEMBERED_HOLDS = 256;

    private final BackupEnvironment environment;
    private final BackupBucket bucket;
    private final BackupMetadata metadata;
    /** The last hold of any earlier controller. */
    private final long inheritedHoldMs;
    private final Queue<Long> ownHoldsMs = new ArrayDeque<>();
    /** The last foreign point, and since when it has been the last. */
    private PointId watched;
    private long watchedSinceMs;

    ChainLoader(BackupEnvironment environment, BackupMetadata metadata) {
        this.environment = environment;
        this.bucket = environment.bucket();
        this.metadata = metadata;
        this.inheritedHoldMs = metadata.status().heldMs();
    }

    /** The oldest first; none if a chain has to begin. */
    CompletableFuture<List<ChainWriter>> load() {
        return registerGeneration().thenCompose(registered -> bucket.chains()).thenComposeAsync(listed -> {
            long generation = Restore.generationOf(metadata.image());
            List<BackupBucket.Chain> own = listed.stream().filter(chain -> chain.id().generation() == generation && !chain.isExpired()).toList();
            Map<String, Long> written = metadata.status().written();
            if (own.isEmpty()) {
                return CompletableFuture.completedFuture(List.of());
            }
            ChainId newest = own.get(own.size() - 1).id();
            return bucket.lastNumber(newest).thenCompose(number -> isOwn(newest.point(number), written).thenComposeAsync(isOwn -> {
                if (!isOwn) {
                    ensureQuiet(newest.point(number));
                    return CompletableFuture.completedFuture(List.of());
                }
                return open(own.stream().filter(chain -> written.containsKey(chain.id().toString())).toList(), written);
            }, environment.scheduler()));
        }, environment.scheduler());
    }

    /** This controller has taken a cut, and may write a point with its time. */
    void held(long timeMs) {
        ownHoldsMs.add(timeMs);
        if (ownHoldsMs.size() > REMEMBERED_HOLDS) {
            ownHoldsMs.remove();
        }
    }

    /**
     * A controller may have failed between a point and its record. But a clone that has started at the same moment writes the same number, and two
     * clusters must not take turns in one chain. The point's time distinguishes them.
     */
    private CompletableFuture<Boolean> isOwn(PointId last, Map<String, Long> written) {
        Long known = written.get(last.chain().toString());
        if (known == null || last.number() != known + 1) {
            return CompletableFuture.completedFuture(known != null && last.number() <= known);
        }
        return bucket.point(last).thenApply(point -> point.header().timeMs())
                .thenApplyAsync(timeMs -> timeMs <= inheritedHoldMs || ownHoldsMs.contains(timeMs), environment.scheduler())
                .exceptionallyCompose(error -> Errors.maybeUnwrapException(error) instanceof BackupException.Damaged
                        ? CompletableFuture.completedFuture(false) : CompletableFuture.failedFuture(error));
    }

    /** A cluster that was promoted without its bucket does so with the first one that it reaches. */
    private CompletableFuture<?> registerGeneration() {
        Restore restore = Restore.of(metadata.image()).filter(each -> each.mode() == Restore.Mode.WITHOUT_BUCKET).orElse(null);
        if (restore == null) {
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.supplyAsync(metadata::importToken, environment.blocking())
                .thenCompose(token -> bucket.generations().list().thenCompose(all -> registeredAs(all, token)
                        .thenCompose(found -> found.map(CompletableFuture::completedFuture).orElseGet(() -> register(restore, all.get(0), token)))))
                .thenCompose(number -> metadata.write(restore.takenOverAs(number)));
    }

    /** The generation that an earlier attempt has started. */
    private CompletableFuture<Optional<Long>> registeredAs(List<Generations.Generation> all, long token) {
        List<CompletableFuture<Optional<Long>>> matches = all.stream().filter(each -> each.has(Generations.Mark.START))
                .map(each -> bucket.generations().origin(each.number(), Generations.Mark.START)
                        .thenApply(origin -> Optional.of(each.number()).filter(number -> origin.token() == token))).toList();
        return BackupEnvironment.all(matches).thenApply(done -> matches.stream().flatMap(match -> match.join().stream()).findFirst());
    }

    /** Every attempt chooses the same number, because the late fence of a higher one would stop this very cluster. */
    private CompletableFuture<Long> register(Restore restore, Generations.Generation latest, long token) {
        Generations generations = bucket.generations();
        long number = Math.max(restore.generation(), latest.isPending() ? latest.number() : latest.number() + 1);
        Generations.Origin origin = new Generations.Origin(PointId.parse(restore.point()), environment.clock().millis(), token,
                restore.epochFloor(), ProducerIds.latest(environment.clock()));
        List<CompletableFuture<Void>> fences = LongStream.rangeClosed(latest.number() + 1, number)
                .mapToObj(each -> generations.create(each, Generations.Mark.FENCE)).toList();
        return BackupEnvironment.all(fences).thenCompose(done -> generations.create(number, Generations.Mark.START, origin)).thenApply(started -> {
            if (started.token() != token) {
                throw new BackupException("Another restored cluster has just started as generation " + number);
            }
            return number;
        });
    }

    private void ensureQuiet(PointId foreign) {
        long nowMs = environment.clock().monotonicMillis();
        if (!foreign.equals(watched)) {
            watched = foreign;
            watchedSinceMs = nowMs;
        }
        if (nowMs - watchedSinceMs < QUIET_INTERVALS * environment.intervalMs() + QUIET_SLACK_MS) {
            throw new BackupException("The bucket has recovery points that the metadata database does not know. If the database was restored, the "
                    + "backup resumes by itself. If this is a copy of a running cluster, give it another milena.remote.url");
        }
    }

    private CompletableFuture<List<ChainWriter>> open(List<BackupBucket.Chain> chains, Map<String, Long> written) {
        List<CompletableFuture<Optional<ChainWriter>>> opened = chains.stream()
                .map(chain -> open(chain, written.get(chain.id().toString()))).toList();
        return BackupEnvironment.all(opened).thenApplyAsync(done -> {
            List<ChainWriter> writers = opened.stream().flatMap(each -> each.join().stream()).toList();
            boolean hasHandedOver = writers.size() > 1 && writers.get(writers.size() - 1).hasCompletePoint();
            return hasHandedOver ? writers.subList(writers.size() - 1, writers.size()) : writers;
        }, environment.scheduler());
    }

    /** Empty if the bucket has lost or damaged points of the chain. */
    private CompletableFuture<Optional<ChainWriter>> open(BackupBucket.Chain chain, long written) {
        return bucket.lastNumber(chain.id()).thenCompose(number -> {
            if (number < written) {
                throw new BackupException.Damaged("The bucket has lost point " + chain.id().point(written));
            }
            return number == 0 ? CompletableFuture.<Snapshot>completedFuture(null) : bucket.snapshot(chain.id().point(number));
        }).thenApply(last -> Optional.of(new ChainWriter(environment, chain.id(), last, chain.completeMs() > 0))
                .filter(writer -> last == null || last.header().twin() == null)).exceptionallyCompose(error -> {
                    if (!(Errors.maybeUnwrapException(error) instanceof BackupException.Damaged damage)) {
                        return CompletableFuture.failedFuture(error);
                    }
                    LOG.log(Level.ERROR, "{0}. The backup begins again with a new base", damage.getMessage());
                    return CompletableFuture.completedFuture(Optional.empty());
                });
    }
}
