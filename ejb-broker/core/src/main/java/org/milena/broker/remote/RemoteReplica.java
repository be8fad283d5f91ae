package org.milena.broker.remote;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteLogConfig;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.replication.Partition;
import org.milena.common.retry.Backoff;

/**
 * Runs the periodic steps of one replica's {@link RemoteLog}, one at a time: a {@link RemoteLeader}'s while this broker leads, and otherwise the
 * deletion of the local segments that the leader has uploaded. Only the manager's thread calls {@link #tick}.
 */
final class RemoteReplica {

    private static final Backoff RETRY = new Backoff(500, 30_000);

    private final RemoteEnvironment environment;
    private final BucketOwnership ownership;
    private final RemoteLog remote;
    private final PartitionLog log;
    private final Supplier<Partition> led;
    private volatile RemoteLeader leader;
    private volatile RemoteProblem problem;
    private boolean isRunning;
    private boolean hasTicked;
    private int failures;
    private long nextStepMs;
    private long nextRollMs;

    /** @param led returns the partition if this broker leads it with this log, and otherwise null */
    RemoteReplica(RemoteEnvironment environment, BucketOwnership ownership, RemoteLog remote, Supplier<Partition> led) {
        this.environment = environment;
        this.ownership = ownership;
        this.remote = remote;
        this.log = remote.log();
        this.led = led;
        this.nextRollMs = environment.clock().monotonicMillis();
    }

    RemoteLog remote() {
        return remote;
    }

    /** Starts a step if one is due. */
    void tick() {
        long nowMs = environment.clock().monotonicMillis();
        Partition partition = led.get();
        if (!hasTicked || partition != (leader == null ? null : leader.partition())) {
            hasTicked = true;
            remote.roleChanged();
            leader = partition == null ? null : new RemoteLeader(environment, ownership, partition, remote);
            problem = null;
            failures = 0;
            nextStepMs = nowMs;
        }
        boolean isDue = nowMs >= nextStepMs || leader != null && failures == 0 && remote.hasRetentionPermit();
        if (isRunning || !isDue || !log.directory().online() || environment.isClosed()) {
            return;
        }
        boolean mayRoll = nowMs >= nextRollMs;
        nextRollMs = mayRoll ? after(nowMs, environment.intervalMs()) : nextRollMs;
        isRunning = true;
        RemoteLeader current = leader;
        CompletableFuture.runAsync(remote.tier()::dropIfDisabled, environment.disk())
                .thenCompose(done -> current != null ? current.step(mayRoll) : follow(mayRoll))
                .whenCompleteAsync((more, error) -> finished(current, error == null && more, error), environment.scheduler());
    }

    private static long after(long nowMs, long delayMs) {
        return nowMs + Math.min(delayMs, Integer.MAX_VALUE);
    }

    private void finished(RemoteLeader stepped, boolean more, Throwable error) {
        isRunning = false;
        if (stepped == leader) {
            long nowMs = environment.clock().monotonicMillis();
            // One conflict is usual after an election: the previous leader has recorded its last upload.
            boolean isFirstConflict = failures == 0 && Errors.maybeUnwrapException(error) instanceof ManifestStore.ConflictException;
            problem = error == null || isFirstConflict ? null : RemoteProblem.of(error, problem, environment.clock().millis());
            nextStepMs = more ? nowMs : after(nowMs, Math.min(environment.intervalMs(), error == null ? Long.MAX_VALUE : RETRY.delayMs(failures)));
            failures = error == null ? 0 : failures + 1;
            if (!more) {
                remote.takeRetentionPermit(); // A step that could not use it must not be repeated at once.
            }
        }
        tick();
    }

    /** A follower asks the bucket only when it has something to delete, and then always reads the latest manifest. */
    private CompletableFuture<Boolean> follow(boolean mayRoll) {
        return CompletableFuture.supplyAsync(this::isDeletionDue, environment.disk()).thenCompose(isDue ->
                !isDue || !ownership.mayUpload() ? CompletableFuture.completedFuture(false) : remote.loadManifest().thenApplyAsync(manifest -> {
                    remote.tier().deleteUploaded(() -> uploadedEnd(manifest), mayRoll);
                    return false;
                }, environment.disk()));
    }

    private boolean isDeletionDue() {
        try {
            return remote.tier().isDeletionDue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** How far a manifest has the records of this log: a leader of this generation has checked it, and its epochs are the same. */
    private long uploadedEnd(Manifest manifest) {
        if (manifest.writer().generation() != ownership.generation() || manifest.segments().isEmpty() || !ownership.mayUpload()) {
            return 0;
        }
        return remote.tier().epochs().divergence(manifest.epochs(), manifest.endOffset()).orElse(manifest.endOffset());
    }

    /** Any thread. */
    RemoteProblem problem() {
        RemoteLeader current = leader;
        RemoteProblem failed = problem;
        RemoteProblem found = failed != null ? failed : remote.downloads().problem();
        if (found != null && current != null && current.partition().awaitsRemoteLog()) {
            return new RemoteProblem(found.kind(), "The partition is unavailable until its log has been compared with remote storage, after an "
                    + "unclean election. " + found.message(), found.sinceMs());
        }
        return found != null || current == null ? found : current.transactionProblem();
    }

    /** Any thread. */
    RemoteLogStatus status() {
        Manifest manifest = remote.manifests().known();
        if (manifest == null || leader != null && !remote.isManifestCurrent()) {
            return new RemoteLogStatus(log.topicPartition(), leader != null, false, 0, 0, 0, 0, 0, 0, problem());
        }
        RemoteTier.Backlog lag = log.config().remote().mode() == RemoteLogConfig.Mode.COPY ? remote.tier().backlog(manifest.endOffset())
                : new RemoteTier.Backlog(0, 0, -1);
        long remoteOnlyBytes = manifest.segments().stream().limit(manifest.indexOf(log.localStartOffset())).mapToLong(RemoteSegment::recordBytes)
                .sum();
        return new RemoteLogStatus(log.topicPartition(), leader != null, true, manifest.recordBytes(), manifest.segments().size(), lag.bytes(),
                lag.segments(), manifest.garbage().size(), remoteOnlyBytes, problem());
    }
}
