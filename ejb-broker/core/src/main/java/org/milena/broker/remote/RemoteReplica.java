package org.milena.broker.remote;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteLogConfig;
import org.milena.broker.log.RemoteRead;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.replication.Partition;
import org.milena.common.retry.Backoff;

/**
 * Runs the periodic steps of one replica's {@link RemoteLog}, one at a time: a {@link RemoteLeader}'s while this broker leads, and otherwise the
 * deletion of the local segments that the leader has uploaded. Only the manager's thread calls {@link #tick}.
 */
final class RemoteReplica {

    private static final Backoff RETRY = new Backoff(500, 30_000);
    /** After this long, a failure keeps a leader from uploading in time. */
    private static final long STUCK_MS = 5_000;
    /** The longest pause of a leader whose partition is unavailable meanwhile. */
    private static final long WAITING_RETRY_MS = 1_000;

    private final RemoteEnvironment environment;
    private final BucketOwnership ownership;
    private final RemoteLog remote;
    private final PartitionLog log;
    private final LocalDeletion deletion;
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
        this.deletion = new LocalDeletion(environment, remote);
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
        if (partition == null || !partition.awaitsRemoteLog()) {
            remote.notWaiting();
        }
        boolean isDue = nowMs >= nextStepMs || leader != null && remote.hasRetentionPermit();
        if (isRunning || !isDue || !log.directory().online() || environment.isClosed()) {
            return;
        }
        boolean mayRoll = nowMs >= nextRollMs;
        nextRollMs = mayRoll ? after(nowMs, environment.intervalMs()) : nextRollMs;
        isRunning = true;
        RemoteLeader current = leader;
        boolean isStuck = isLasting(problem) || isLasting(ownership.problem());
        CompletableFuture.runAsync(this::dropIfDisabled, environment.disk())
                .thenCompose(done -> current != null ? current.step(mayRoll, isStuck) : follow(mayRoll))
                .whenCompleteAsync((more, error) -> finished(current, error == null && more, error), environment.scheduler());
    }

    private void dropIfDisabled() {
        if (environment.deletions().isOpen()) {
            remote.tier().dropIfDisabled();
        }
    }

    private boolean isLasting(RemoteProblem failure) {
        return failure != null && environment.clock().millis() - failure.sinceMs() >= STUCK_MS;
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
            long pauseMs = stepped != null && stepped.partition().awaitsRemoteLog() ? WAITING_RETRY_MS : Long.MAX_VALUE;
            pauseMs = Math.min(pauseMs, error == null ? Long.MAX_VALUE : RETRY.delayMs(failures));
            nextStepMs = more ? nowMs : after(nowMs, Math.min(environment.intervalMs(), pauseMs));
            failures = error == null ? 0 : failures + 1;
            if (!more) {
                remote.takeRetentionPermit(); // A step that could not use it must not be repeated at once.
            }
        }
        tick();
    }

    /** A follower asks the bucket only when it has something to delete, and then always reads the latest manifest. */
    private CompletableFuture<Boolean> follow(boolean mayRoll) {
        return environment.onDisk(() -> {
            remote.tier().deleteBelowLogStart();
            if (!remote.tier().isDeletionDue() || !mayDeleteLocally()) {
                return CompletableFuture.completedFuture(false);
            }
            return remote.loadManifest()
                    .thenCompose(manifest -> environment.onDisk(() -> deletion.run(manifest, () -> uploadedEnd(manifest), mayRoll)))
                    .thenApply(this::reportIfMissing);
        });
    }

    private boolean reportIfMissing(Optional<RemoteSegment> missing) {
        if (missing.isPresent()) {
            throw new DamagedObjectException("The bucket lacks the object " + remote.manifests().key(missing.get().name()) + ", so this follower of "
                    + log.topicPartition() + " keeps its copy of the records. Make it the leader, which uploads them again");
        }
        return false;
    }

    /** Until the leader has confirmed its log, the manifest may have other records with the same epochs. */
    private boolean mayDeleteLocally() {
        TopicImage topic = environment.image().topic(log.topicId());
        int index = log.topicPartition().partition();
        return ownership.mayUpload() && topic != null && index < topic.partitions().size()
                && topic.partitions().get(index).reconciliation().equals(Reconciliation.NONE);
    }

    /** How far a manifest has the records of this log: a leader of this generation has checked it, and its epochs are the same. */
    private long uploadedEnd(Manifest manifest) {
        if (manifest.writer().generation() != ownership.generation() || manifest.segments().isEmpty() || !mayDeleteLocally()) {
            return 0;
        }
        return remote.tier().epochs().divergence(manifest.epochs(), manifest.endOffset()).orElse(manifest.endOffset());
    }

    // ---- displaced records

    private List<Manifest.Displaced> displaced() {
        Manifest manifest = remote.manifests().known();
        return leader == null || manifest == null || !remote.isManifestCurrent() ? List.of() : manifest.displaced();
    }

    private Manifest.Displaced displaced(long id) {
        if (leader == null || !remote.isManifestCurrent()) {
            throw new NotLeaderOrFollowerException("This broker does not lead " + log.topicPartition() + ", or has not read its manifest yet");
        }
        return displaced().stream().filter(each -> each.page().objectId() == id).findAny()
                .orElseThrow(() -> new ResourceNotFoundException("Partition " + log.topicPartition() + " has no such displaced records"));
    }

    /** Any thread. */
    CompletableFuture<RemoteRead> readDisplaced(long id, long offset, int maxBytes) {
        return remote.readDisplaced(displaced(id), offset, maxBytes);
    }

    /** On the manager's thread. It does not wait for a step, which may take long: whichever of the two writes second fails with a conflict. */
    CompletableFuture<Void> discardDisplaced(long id) {
        displaced(id);
        return leader.discard(id).thenRunAsync(() -> nextStepMs = environment.clock().monotonicMillis(), environment.scheduler());
    }

    // ---- monitoring, on any thread

    RemoteProblem problem() {
        RemoteLeader current = leader;
        RemoteProblem failed = problem;
        RemoteProblem found = failed != null ? failed : remote.downloads().problem();
        if (found != null && current != null && current.partition().awaitsRemoteLog()) {
            return new RemoteProblem(found.kind(), "The partition is unavailable until its log has been compared with remote storage, after "
                    + (current.partition().reconciliation().isDue() ? "an unclean election or a restore. " : "a restart. ") + found.message(),
                    found.sinceMs());
        }
        if (found != null || current == null) {
            return found;
        }
        return Optional.ofNullable(current.transactionProblem()).or(() -> displaced().stream().findFirst().map(this::problemOf)).orElse(null);
    }

    private RemoteProblem problemOf(Manifest.Displaced first) {
        return new RemoteProblem(RemoteProblem.Kind.DISPLACED, "The remote records of " + log.topicPartition() + " from offset " + first.firstOffset()
                + " to " + (first.page().endOffset() - 1) + " have left the log, because a leader has acknowledged other records at their offsets, "
                + "or the cluster was restored to an earlier point. They are kept until you discard them. Export or discard them on the "
                + "topic's page in the console", first.sinceMs());
    }

    RemoteLogStatus status() {
        Manifest manifest = remote.manifests().known();
        if (manifest == null || leader != null && !remote.isManifestCurrent()) {
            return new RemoteLogStatus(log.topicPartition(), leader != null, false, 0, 0, 0, 0, 0, 0, List.of(), problem());
        }
        RemoteTier.Backlog lag = log.config().remote().mode() == RemoteLogConfig.Mode.COPY ? remote.tier().backlog(manifest.endOffset())
                : new RemoteTier.Backlog(0, 0, -1);
        long remoteOnlyBytes = manifest.segments().stream().limit(manifest.indexOf(log.localStartOffset())).mapToLong(RemoteSegment::recordBytes)
                .sum();
        return new RemoteLogStatus(log.topicPartition(), leader != null, true, manifest.recordBytes(), manifest.segments().size(), lag.bytes(),
                lag.segments(), manifest.garbage().size(), remoteOnlyBytes,
                displaced().stream().map(Manifest.Displaced::summary).toList(), problem());
    }
}
