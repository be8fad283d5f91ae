package org.milena.broker.backup;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.Restore;
import org.milena.broker.remote.StoreProbe;
import org.milena.broker.time.BrokerClock;
import org.milena.common.retry.Backoff;

/**
 * Takes the cluster's recovery points while this broker is the controller. It continues one chain, and two while a new base is uploaded. The new
 * chain's points stay partial until a round has completed both; that round's point ends the old chain, and names its twin in the new one.
 *
 * <p>Everything runs on the backup's scheduler, and nothing blocks. After any failure the chains are loaded again.
 */
public final class BackupController {

    private static final Logger LOG = System.getLogger(BackupController.class.getName());

    private static final long TICK_MS = 1_000;
    private static final long REVIEW_MS = 60_000;
    /** The limit of a hold doubles while holds expire although all brokers respond, as on a slow network. */
    private static final Backoff HOLD_LIMIT = new Backoff(50, 400);
    private static final Backoff RETRY = new Backoff(250, 30_000);
    /** A failed attempt is logged only if so many follow each other, because each election causes one. */
    private static final int FAILURES_TO_LOG = 3;

    private final BackupEnvironment environment;
    private final BackupMetadata metadata;
    private final BackupRequests requests;
    private final BrokerClock clock;
    private final StoreProbe probe;
    /** Null while this broker is not the controller. */
    private Term term;
    private volatile boolean isClosed;

    public BackupController(BackupEnvironment environment, BackupMetadata metadata, BackupRequests requests) {
        this.environment = environment;
        this.metadata = metadata;
        this.requests = requests;
        this.clock = environment.clock();
        this.probe = new StoreProbe(environment.bucket().store(), environment.bucket().clusterId());
    }

    public void start() {
        environment.scheduler().execute(this::tick);
    }

    /** No round starts afterwards. The caller stops the threads and the store. */
    public void close() {
        isClosed = true;
    }

    private void tick() {
        if (isClosed) {
            return;
        }
        environment.scheduler().schedule(Math.min(TICK_MS, environment.intervalMs()), this::tick);
        if (!metadata.isController()) {
            term = null;
            return;
        }
        term = term == null ? new Term() : term;
        term.watch();
    }

    /** What one controller knows. The callbacks of an earlier term find it replaced, and start nothing. */
    private final class Term {
        private final FenceWatch fence = new FenceWatch(environment, metadata);
        private final ChainLoader loader = new ChainLoader(environment, metadata);
        private final ChainExpiry expiry = new ChainExpiry(environment);
        private final PeriodicVerification verification = new PeriodicVerification(environment, metadata, this::isOver);
        /** The chain that has the complete points, and perhaps its successor. Null until they are loaded. */
        private List<ChainWriter> chains;
        private boolean isWatching;
        /** No round begins while the bucket fails, so commits are not held in vain. */
        private boolean bucketResponds;
        /** Whether the chains are being loaded or begun, or a hold is under way. */
        private boolean isStarting;
        private boolean isReviewing;
        private int runningRounds;
        private long dueMs = clock.monotonicMillis();
        private long reviewDueMs = dueMs;
        private int failures;
        private int expiredHolds;

        private boolean isOver() {
            return term != this || isClosed;
        }

        private <T> void then(CompletableFuture<T> step, BiConsumer<T, Throwable> next) {
            step.whenCompleteAsync((result, error) -> {
                if (!isOver()) {
                    next.accept(result, error);
                    proceed();
                }
            }, environment.scheduler());
        }

        void watch() {
            if (isWatching) {
                return;
            }
            isWatching = true;
            boolean wasFenced = metadata.status().isFenced();
            then(fence.check(), (done, error) -> {
                isWatching = false;
                bucketResponds = error == null;
                if (wasFenced != metadata.status().isFenced()) {
                    dueMs = clock.monotonicMillis();
                }
                if (error != null && clock.monotonicMillis() >= dueMs) {
                    failed(BackupEnvironment.describe(error));
                }
            });
        }

        private void proceed() {
            if (isOver() || isStarting || !bucketResponds || fence.hasFinalPoint()) {
                return;
            }
            boolean isDue = clock.monotonicMillis() >= dueMs;
            boolean isFenced = metadata.status().isFenced();
            if (chains == null) {
                if (isDue && runningRounds == 0) {
                    start(probe.verify().thenComposeAsync(fit -> loader.load(), environment.scheduler()), loaded -> chains = new ArrayList<>(loaded));
                }
            } else if (!isFenced && isDue && (chains.isEmpty() || chains.size() == 1 && !chains.get(0).isBusy() && chains.get(0).needsSuccessor())) {
                begin();
            } else if (!chains.isEmpty()) {
                round(isDue && !chains.get(0).isBusy(), isFenced);
                review(isFenced);
                verification.startIfDue();
            }
        }

        private <T> void start(CompletableFuture<T> step, Consumer<T> next) {
            isStarting = true;
            then(step, (result, error) -> {
                isStarting = false;
                if (error == null) {
                    next.accept(result);
                } else {
                    chains = null;
                    failed(BackupEnvironment.describe(error));
                }
            });
        }

        /** The database learns of the chain first, so that the next controller does not take it for another cluster's. */
        private void begin() {
            List<ChainWriter> continued = chains;
            long generation = Restore.generationOf(metadata.image());
            start(environment.bucket().chains().thenComposeAsync(listed -> {
                long lastMs = listed.stream().map(BackupBucket.Chain::id).filter(id -> id.generation() == generation).mapToLong(ChainId::startMs)
                        .max().orElse(0);
                ChainWriter next = new ChainWriter(environment, new ChainId(generation, Math.max(clock.millis(), lastMs + 1)), null, false);
                Map<String, Long> written = lastNumbers(Stream.concat(continued.stream(), Stream.of(next)).toList());
                return metadata.write(status -> status.withWritten(written)).thenCompose(image -> environment.bucket().begin(next.id()))
                        .thenApply(done -> next);
            }, environment.scheduler()), next -> {
                LOG.log(Level.INFO, "The backup uploads a new base as chain {0}", next.id());
                continued.add(next);
            });
        }

        private void round(boolean isDue, boolean isFenced) {
            ChainWriter current = isDue ? chains.get(0) : null;
            ChainWriter next = chains.stream().skip(1).filter(chain -> !isFenced && !chain.isBusy() && (isDue || chain.isBehind())).findAny()
                    .orElse(null);
            List<ChainWriter> taking = Stream.of(current, next).filter(Objects::nonNull).toList();
            if (taking.isEmpty()) {
                return;
            }
            if (isDue) {
                dueMs = clock.monotonicMillis() + environment.intervalMs();
                environment.scheduler().schedule(environment.intervalMs(), this::proceed);
            }
            List<ChainWriter> loaded = chains;
            PointRound round = new PointRound(environment, metadata, requests);
            isStarting = true;
            then(round.cut(taking, chains.stream().map(ChainWriter::id).toList(), HOLD_LIMIT.delayMs(expiredHolds)), (done, error) -> {
                isStarting = false;
                loader.held(round.timeMs());
                expiredHolds = error == null ? 0 : expiredHolds + 1;
                if (error != null) {
                    taking.forEach(ChainWriter::pause);
                    failed(BackupEnvironment.describe(error));
                } else if (current != null && next != null && next.hasCaughtUp()) {
                    finish(loaded, taking, handOver(round, current, next));
                } else {
                    taking.forEach(chain -> finish(loaded, List.of(chain), write(round, chain, chain == current)));
                }
            });
        }

        /** Completes with why the point is partial, and with null if that does not matter. */
        private CompletableFuture<String> write(PointRound round, ChainWriter chain, boolean isCurrent) {
            return round.upload(chain).thenCompose(result -> chain.write(result, isCurrent ? kindOf(result) : PointHeader.Kind.PARTIAL, null)
                    .thenApply(done -> isCurrent ? result.problem() : null));
        }

        private PointHeader.Kind kindOf(PointRound.Result result) {
            if (!result.problem().isEmpty()) {
                return PointHeader.Kind.PARTIAL;
            }
            return result.isSettled() && metadata.status().isFenced() ? PointHeader.Kind.FINAL : PointHeader.Kind.COMPLETE;
        }

        private CompletableFuture<String> handOver(PointRound round, ChainWriter old, ChainWriter next) {
            CompletableFuture<PointRound.Result> first = round.upload(old);
            CompletableFuture<PointRound.Result> second = round.upload(next);
            return CompletableFuture.allOf(first, second).thenCompose(done -> {
                PointRound.Result last = first.join();
                boolean isComplete = last.problem().isEmpty() && second.join().problem().isEmpty();
                return next.write(second.join(), isComplete ? PointHeader.Kind.COMPLETE : PointHeader.Kind.PARTIAL, null).thenCompose(written ->
                        old.write(last, kindOf(last), isComplete && next.last().continues(last.copies()) ? next.last().id() : null))
                        .thenApply(written -> last.problem());
            });
        }

        private void finish(List<ChainWriter> loaded, List<ChainWriter> taking, CompletableFuture<String> writing) {
            runningRounds++;
            taking.forEach(chain -> chain.setBusy(true));
            CompletableFuture<String> recorded = writing.thenComposeAsync(problem -> record(loaded, problem).thenApply(done -> problem),
                    environment.scheduler());
            then(recorded, (problem, error) -> {
                runningRounds--;
                taking.forEach(chain -> chain.setBusy(false));
                if (error != null) {
                    chains = null;
                    failed(BackupEnvironment.describe(error));
                } else if (problem != null) {
                    written(taking.get(0), problem);
                }
            });
        }

        private CompletableFuture<?> record(List<ChainWriter> loaded, String problem) {
            if (loaded.size() > 1 && loaded.get(1).hasCompletePoint() && problem != null) {
                loaded.remove(0);
            }
            Snapshot last = loaded.get(0).last();
            boolean isComplete = problem != null && last.header().isComplete();
            Map<String, Long> written = lastNumbers(loaded);
            CompletableFuture<MetadataImage> recorded = metadata.write(status -> {
                BackupStatus next = status.withWritten(written).withProblem(problem == null ? status.problem() : problem);
                return !isComplete ? next : next.withNewest(new BackupStatus.Newest(last.id().toString(), last.header().timeMs(),
                        last.catalog().topics().size(), last.copies().size(), last.header().totals().bytes()));
            });
            return isComplete && last.header().kind() == PointHeader.Kind.FINAL ? recorded.thenCompose(image -> fence.announce(last.header()))
                    : recorded;
        }

        private void written(ChainWriter chain, String problem) {
            if (chain.isBehind()) {
                dueMs = clock.monotonicMillis();
            } else if (!problem.isEmpty()) {
                failed(problem);
            } else {
                if (failures >= FAILURES_TO_LOG) {
                    LOG.log(Level.INFO, "The backup writes complete recovery points again");
                }
                failures = 0;
                if (metadata.status().kept().oldestMs() == 0) {
                    reviewDueMs = clock.monotonicMillis();
                }
                if (metadata.status().isFenced()) {
                    retryAfter(RETRY.initialMs());
                }
            }
        }

        private void failed(String problem) {
            retryAfter(Math.min(environment.intervalMs(), RETRY.delayMs(metadata.status().isFenced() ? Math.min(failures, 2) : failures)));
            if (++failures >= FAILURES_TO_LOG) {
                metadata.writeIfChanged(status -> status.withProblem(problem));
            }
            if (failures == FAILURES_TO_LOG) {
                LOG.log(Level.WARNING, "The backup writes no complete recovery points, so a restore would lose more. It keeps trying. {0}", problem);
            }
        }

        private void retryAfter(long delayMs) {
            dueMs = clock.monotonicMillis() + delayMs;
            environment.scheduler().schedule(delayMs, this::proceed);
        }

        /** Also notices a bucket that has been emptied, and another cluster's chain. */
        private void review(boolean isFenced) {
            if (isReviewing || isFenced || clock.monotonicMillis() < reviewDueMs) {
                return;
            }
            isReviewing = true;
            reviewDueMs = clock.monotonicMillis() + Math.min(REVIEW_MS, 6 * environment.intervalMs());
            long generation = Restore.generationOf(metadata.image());
            List<ChainWriter> writers = List.copyOf(chains);
            List<ChainId> own = writers.stream().map(ChainWriter::id).toList();
            then(environment.bucket().chains().thenComposeAsync(listed -> {
                List<ChainId> ids = listed.stream().map(BackupBucket.Chain::id).filter(id -> id.generation() == generation).toList();
                if (!ids.containsAll(own) || !metadata.status().written().containsKey(ids.get(ids.size() - 1).toString())) {
                    chains = null;
                    return metadata.write(status -> ids.containsAll(own) ? status
                            : status.withNewest(BackupStatus.Newest.NONE).withKept(BackupStatus.Kept.NONE));
                }
                writers.forEach(writer -> writer.review(listed));
                List<BackupBucket.Chain> expired = expiry.expired(listed, generation);
                List<BackupBucket.Chain> remaining = listed.stream().filter(chain -> !expired.contains(chain)).toList();
                return expiry.kept(remaining, generation, metadata.status())
                        .thenCompose(kept -> metadata.writeIfChanged(status -> status.withKept(kept)))
                        .thenCompose(image -> expiry.delete(expired).thenApply(done -> image));
            }, environment.scheduler()), (done, error) -> {
                isReviewing = false;
                if (error != null) {
                    LOG.log(failures > 0 ? Level.DEBUG : Level.WARNING, "Expired recovery points could not be found or deleted. This is retried. {0}",
                            BackupEnvironment.describe(error));
                }
            });
        }
    }

    private static Map<String, Long> lastNumbers(List<ChainWriter> chains) {
        return chains.stream().collect(Collectors.toMap(chain -> chain.id().toString(), ChainWriter::lastNumber));
    }
}
