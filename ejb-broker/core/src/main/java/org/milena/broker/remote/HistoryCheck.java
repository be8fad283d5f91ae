package org.milena.broker.remote;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.RemoteLogConfig;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.remote.HistoryComparison.Behind;
import org.milena.broker.remote.HistoryComparison.Continues;
import org.milena.broker.remote.HistoryComparison.Contradicts;
import org.milena.broker.remote.HistoryComparison.Prevails;
import org.milena.broker.remote.HistoryComparison.Verdict;
import org.milena.broker.replication.Partition;

/**
 * Acts on the {@link HistoryComparison} of a leader's log and the manifest: before the leader serves, if it has to wait, and before it changes the
 * bucket. Every decision is stored in the partition's {@link Reconciliation} before it has an effect, so a crash only repeats a step.
 */
final class HistoryCheck {

    /** The partition's manifest was written in a later leader epoch than this leader's. */
    static final class FencedException extends ObjectStoreException {

        private static final long serialVersionUID = 1L;

        FencedException(Partition partition, Manifest manifest) {
            super("The remote log of " + partition.topicPartition() + " was last written in leader epoch " + manifest.writer().leaderEpoch()
                    + ", which fences this leader in epoch " + partition.leaderEpoch() + ". Check that this broker reaches the metadata database");
        }
    }

    private static final Logger LOG = System.getLogger(HistoryCheck.class.getName());

    /** How long a restarted leader waits for a bucket that fails, unless a reconciliation is due. */
    static final long PATIENCE_MS = 10_000;
    /** The same for one that does not respond. The first request of a busy server is slow. */
    private static final long SILENCE_MS = 30_000;
    private static final long WATCH_MS = 500;
    /** A leader that has not seen the manifest skips this many epochs, which the original of a restored cluster may have used. */
    private static final int UNSEEN_EPOCHS = 1_000;

    private record Finding(Manifest manifest, Verdict verdict) {

        /** Followers would reject records of a lower epoch than those before them, and consumers would ignore its metadata as outdated. */
        int usedEpoch() {
            return Math.max(manifest.writer().leaderEpoch(), manifest.epochs().latestEpoch());
        }
    }

    private final RemoteEnvironment environment;
    private final BucketOwnership ownership;
    private final Partition partition;
    private final RemoteLog remote;
    private final LeaderManifest leader;

    HistoryCheck(RemoteEnvironment environment, BucketOwnership ownership, Partition partition, RemoteLog remote, LeaderManifest leader) {
        this.environment = environment;
        this.ownership = ownership;
        this.partition = partition;
        this.remote = remote;
        this.leader = leader;
    }

    /** An empty bucket would look like a partition without remote records. */
    private CompletableFuture<Manifest> load() {
        return loadManifest().thenCompose(manifest -> manifest.number() > 0 ? CompletableFuture.completedFuture(manifest)
                : ownership.verifyBucket().thenApply(verified -> manifest));
    }

    /** The manifest of this cluster's own restore continues its logs. The backup may use it at once, long before the ownership is confirmed. */
    private CompletableFuture<Manifest> loadManifest() {
        return remote.loadManifest().thenApply(manifest -> {
            boolean isRestored = manifest.number() > 0 && manifest.writer().equals(RemoteTakeover.writer(ownership.generation()));
            if (isRestored && !ownership.hasOtherOwner() && partition.online()) {
                remote.verified(partition, manifest);
            }
            return manifest;
        });
    }

    private CompletableFuture<Finding> compare(Manifest manifest, long generation) {
        return environment.onDisk(() -> new HistoryComparison(environment, partition, remote, manifest, generation).run())
                .thenApplyAsync(verdict -> {
                    if (verdict instanceof Continues) { // Otherwise the earliest offset would be out of range. No local record goes.
                        remote.tier().advanceLogStart(Math.min(manifest.logStartOffset(), remote.log().localStartOffset()));
                    }
                    remote.compared(verdict);
                    return new Finding(manifest, verdict);
                }, environment.disk());
    }

    // ---- a leader that waits

    /** One step towards serving. It only reads the bucket, so it needs no ownership. Completes with whether the next should follow at once. */
    CompletableFuture<Boolean> reconcile() {
        long sinceMs = remote.waitingSinceMs();
        CompletableFuture<Finding> look = load().thenCompose(manifest -> compare(manifest, ownership.generation()));
        if (partition.reconciliation().isDue()) {
            return look.thenCompose(this::resolve);
        }
        watch(look, sinceMs);
        return look.handle((finding, error) -> error == null ? resolve(finding) : serveUnseen(error, sinceMs)).thenCompose(step -> step);
    }

    /** Other partitions' responses show that the request is only waiting for its turn. */
    private void watch(CompletableFuture<Finding> look, long sinceMs) {
        if (look.isDone() || environment.isClosed()) {
            return;
        }
        if (environment.clock().monotonicMillis() - Math.max(sinceMs, environment.lastManifestLoadMs()) >= SILENCE_MS) {
            look.completeExceptionally(new ObjectStoreException("The bucket does not respond"));
        } else {
            environment.scheduler().schedule(WATCH_MS, () -> watch(look, sinceMs));
        }
    }

    private CompletableFuture<Boolean> serveUnseen(Throwable error, long sinceMs) {
        if (environment.isEnabled() && environment.clock().monotonicMillis() - sinceMs < PATIENCE_MS) {
            return CompletableFuture.failedFuture(error);
        }
        return serve(environment.reconciliations().isSupported() ? partition.leaderEpoch() + UNSEEN_EPOCHS : -1).whenComplete((done, failure) -> {
            if (failure == null) {
                LOG.log(Level.WARNING, "Partition {0} is served although its log could not be compared with remote storage: {1}",
                        partition.topicPartition(), Errors.maybeUnwrapException(error).getMessage());
            }
        });
    }

    private CompletableFuture<Boolean> resolve(Finding finding) {
        if (!(finding.verdict() instanceof Behind behind)) {
            return serve(finding.usedEpoch());
        }
        if (!partition.reconciliation().isDue() || finding.usedEpoch() >= partition.leaderEpoch()) {
            return makeDue(finding);
        }
        boolean mayBeRestored = partition.reconciliation().isUnconfirmed() || ownership.hasOtherOwner()
                || finding.manifest().writer().generation() != ownership.generation();
        return environment.deletions().confirmOpen().thenCompose(isOpen -> {
            if (!isOpen) {
                throw new ObjectStoreException("The bucket has other records than this log, and this cluster may be fenced, so the log stays as it "
                        + "is. Export its last records with milena backup tail");
            }
            return new HistoryAdoption(partition, remote, finding.manifest()).run(behind, mayBeRestored).thenApply(done -> true);
        });
    }

    private CompletableFuture<Boolean> makeDue(Finding finding) {
        int next = Math.max(partition.leaderEpoch(), finding.usedEpoch()) + 1;
        return environment.reconciliations().request(partition, next, partition.reconciliation().withDue(true).unconfirmedFrom(next))
                .thenApply(done -> false);
    }

    /** Records that are accepted from now on are unconfirmed, until {@link #confirm} has compared them as the owner of the bucket. */
    private CompletableFuture<Boolean> serve(int usedEpoch) {
        Reconciliation state = partition.reconciliation();
        boolean isSupported = environment.reconciliations().isSupported();
        if (!state.isDue() && (state.isUnconfirmed() || !isSupported) && usedEpoch < partition.leaderEpoch()) {
            remote.tier().trustFrom(partition.leaderEpoch());
            return CompletableFuture.completedFuture(true);
        }
        int next = Math.max(partition.leaderEpoch(), usedEpoch) + 1;
        return environment.reconciliations().request(partition, next, (isSupported ? state.unconfirmedFrom(next) : state).withDue(false))
                .thenApply(done -> {
                    remote.tier().trustFrom(next);
                    return false;
                });
    }

    // ---- a leader that serves

    /** Whether the topic has become tiered again, or the controller's image of a confirmation is still to come. */
    boolean isUnconfirmed() {
        return partition.reconciliation().isUnconfirmed() && partition.log().config().remote().isEnabled();
    }

    /** Another cluster may upload other records at the offsets that this leader assigns. */
    boolean mustBecomeUnconfirmed() {
        return ownership.hasOtherOwner() && !partition.reconciliation().isUnconfirmed() && environment.reconciliations().isSupported()
                && partition.log().config().remote().isEnabled();
    }

    CompletableFuture<Void> becomeUnconfirmed() {
        return environment.reconciliations().request(partition, partition.leaderEpoch() + 1,
                partition.reconciliation().unconfirmedFrom(partition.leaderEpoch()));
    }

    /**
     * Afterwards the leader's manifest {@linkplain LeaderManifest#isChecked is checked}, unless that has to wait for the ownership or for another
     * step. Completes with whether that step should follow at once.
     */
    CompletableFuture<Boolean> confirm() {
        leader.doubt();
        if (!ownership.mayUpload()) {
            return lookWithoutOwnership();
        }
        long generation = ownership.generation();
        return load().thenCompose(manifest -> {
            if (manifest.writer().isLaterThan(new Manifest.Writer(generation, partition.leaderEpoch()))) {
                return leaveEpochOf(manifest, generation);
            }
            return partition.log().config().remote().mode() == RemoteLogConfig.Mode.DELETE ? checked(manifest, generation)
                    : compare(manifest, generation).thenCompose(finding -> confirm(finding, generation));
        });
    }

    /** Until an operator claims the bucket, a restored leader that has not seen it could give away the offsets of its records. */
    private CompletableFuture<Boolean> lookWithoutOwnership() {
        if (!remote.mayBeBehind() || !partition.log().config().remote().isEnabled()) {
            return remote.isManifestCurrent() ? CompletableFuture.completedFuture(false) : loadManifest().thenApply(loaded -> false);
        }
        return load().thenCompose(manifest -> compare(manifest, ownership.generation()))
                .thenCompose(finding -> finding.verdict() instanceof Behind ? stopServing(finding) : CompletableFuture.completedFuture(false));
    }

    /** Either this leader has been replaced, and the controller refuses; or the metadata was restored. */
    private CompletableFuture<Boolean> leaveEpochOf(Manifest manifest, long generation) {
        CompletableFuture<Boolean> fenced = CompletableFuture.failedFuture(new FencedException(partition, manifest));
        return manifest.writer().generation() != generation ? fenced : environment.reconciliations()
                .request(partition, manifest.writer().leaderEpoch() + 1, partition.reconciliation()).thenApply(done -> false)
                .exceptionallyCompose(error -> fenced);
    }

    private CompletableFuture<Boolean> confirm(Finding finding, long generation) {
        if (finding.verdict() instanceof Continues) {
            return checked(finding.manifest(), generation);
        }
        if (!partition.log().config().remote().isEnabled()) {
            return CompletableFuture.completedFuture(false);
        }
        if (finding.verdict() instanceof Contradicts) {
            throw new DamagedObjectException("A transaction of " + partition.topicPartition() + " is aborted in remote storage, but its records from "
                    + "offset " + finding.manifest().endOffset() + " on are committed. Nothing is uploaded until you delete the records before that "
                    + "offset with kafka-delete-records. Copy those that you need first");
        }
        if (finding.verdict() instanceof Prevails prevails) {
            return !ownership.mayDelete() || !partition.isLeading() ? CompletableFuture.completedFuture(false)
                    : new Displacement(environment, partition, remote, finding.manifest()).from(prevails.divergence())
                            .thenCompose(next -> leader.write(next, generation)).thenApply(written -> {
                                leader.doubt();
                                return true;
                            });
        }
        return stopServing(finding);
    }

    private CompletableFuture<Boolean> stopServing(Finding finding) {
        return CompletableFuture.supplyAsync(() -> stopServingAt(((Behind) finding.verdict()).logEnd()), partition::execute)
                .thenCompose(hasStopped -> hasStopped ? makeDue(finding) : CompletableFuture.completedFuture(true));
    }

    /** On the log's executor, so that no append is in progress. */
    private boolean stopServingAt(long logEnd) {
        boolean isUnchanged = partition.online() && partition.log().logEndOffset() == logEnd;
        if (isUnchanged) {
            remote.tier().distrust();
        }
        return isUnchanged;
    }

    private CompletableFuture<Boolean> checked(Manifest manifest, long generation) {
        return (!isUnconfirmed() ? CompletableFuture.<Void>completedFuture(null)
                : environment.reconciliations().request(partition, partition.leaderEpoch(), Reconciliation.NONE)).thenApply(done -> {
                    leader.checked(manifest, generation);
                    return false;
                });
    }
}
