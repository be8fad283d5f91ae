package org.milena.broker.remote;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.log.ClosedSegment;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteLogConfig;
import org.milena.broker.replication.Partition;

/**
 * What the leader of a tiered partition does, during one leader epoch. Each step checks the manifest if necessary, expires remote records, deletes
 * uploaded segments from the disk, uploads one segment, and deletes garbage. One step runs at a time.
 */
final class RemoteLeader {

    private static final Logger LOG = System.getLogger(RemoteLeader.class.getName());

    private interface DiskWork<T> {
        CompletableFuture<T> run() throws IOException;
    }

    private final RemoteEnvironment environment;
    private final BucketOwnership ownership;
    private final Partition partition;
    private final RemoteLog remote;
    private final PartitionLog log;
    private final LeaderManifest manifest;
    private final HistoryCheck check;
    private final RemoteRetention retention;
    /** The first offset of the transaction that keeps the next segment from being uploaded, or -1; and since when it does. */
    private volatile long blockingOffset = -1;
    private volatile long blockedSinceMs;

    RemoteLeader(RemoteEnvironment environment, BucketOwnership ownership, Partition partition, RemoteLog remote) {
        this.environment = environment;
        this.ownership = ownership;
        this.partition = partition;
        this.remote = remote;
        this.log = partition.log();
        manifest = new LeaderManifest(partition, remote, ownership);
        check = new HistoryCheck(environment, ownership, partition, remote, manifest);
        retention = new RemoteRetention(environment, ownership, partition, remote, manifest);
    }

    Partition partition() {
        return partition;
    }

    /**
     * Completes with whether the next step should follow at once. Garbage is also deleted while uploads fail, and its failure stops no upload.
     *
     * @param mayRoll see {@link org.milena.broker.log.RemoteTier#deleteUploaded}
     */
    CompletableFuture<Boolean> step(boolean mayRoll) {
        return onDisk(() -> manifest.isChecked() ? CompletableFuture.<Void>completedFuture(null) : check.run()).thenCompose(checked -> {
            if (!manifest.isChecked() || !ownership.mayUpload()) {
                return CompletableFuture.completedFuture(false);
            }
            CompletableFuture<Boolean> upload = onDisk(retention::expire).thenCompose(expired -> onDisk(() -> deleteAndUpload(mayRoll)));
            return upload.handle((more, error) -> manifest.isChecked())
                    .thenCompose(isChecked -> isChecked ? retention.collectGarbage() : CompletableFuture.completedFuture(false))
                    .thenCombine(upload, Boolean::logicalOr);
        });
    }

    private <T> CompletableFuture<T> onDisk(DiskWork<T> work) {
        return CompletableFuture.completedFuture(work).thenComposeAsync(each -> {
            try {
                return each.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, environment.disk());
    }

    private CompletableFuture<Boolean> deleteAndUpload(boolean mayRoll) throws IOException {
        Manifest current = manifest.get();
        if (remote.tier().hasRemoteOnlyRecords() && current.endOffset() < log.localStartOffset()) {
            manifest.doubt(); // An operator may restore the manifest.
            throw Downloads.missingRecords(current, log);
        }
        if (current.number() > 0 && current.writer().generation() != ownership.generation()) {
            return manifest.write(current).thenApply(written -> true); // The followers trust only a manifest of their generation.
        }
        if (!isUploading()) {
            blockingOffset = -1;
            return CompletableFuture.completedFuture(false);
        }
        remote.tier().deleteUploaded(current::endOffset, mayRoll);
        long from = Math.max(current.endOffset(), log.logStartOffset());
        ClosedSegment segment = remote.tier().segmentToUpload(from).orElse(null);
        watchTransaction(segment != null ? -1 : remote.tier().backlog(from).firstEndOffset());
        if (segment == null) {
            return CompletableFuture.completedFuture(false);
        }
        if (!manifest.isOwn()) { // fences the earlier leaders before an object exists that they could take for an orphan
            return manifest.write(current).thenApply(written -> true);
        }
        return environment.uploadSlots().run(() -> environment.uploadPace().turn(segment.size())
                .thenCompose(turn -> onDisk(() -> upload(segment, from)))).thenApply(done -> true);
    }

    private boolean isUploading() {
        return log.config().remote().mode() == RemoteLogConfig.Mode.COPY && !log.config().held() && partition.online() && !environment.isClosed();
    }

    private CompletableFuture<Void> upload(ClosedSegment segment, long from) throws IOException {
        if (!isUploading() || log.logStartOffset() >= segment.endOffset()) {
            return CompletableFuture.completedFuture(null);
        }
        remote.counters().add(RemoteCounters.Event.COPY_REQUESTS, 1);
        return onDisk(() -> CompletableFuture.completedFuture(
                new SegmentObject(segment, from, partition.leaderEpoch(), environment.randomId(), this::isUploading)))
                // If the key is taken, an earlier attempt of the same call has created the object.
                .thenCompose(object -> environment.store().create(remote.manifests().key(object.entry().name()), object)
                        .thenCompose(created -> record(object.entry())))
                .whenComplete((done, error) -> {
                    if (error != null) {
                        remote.counters().add(RemoteCounters.Event.COPY_ERRORS, 1);
                        retention.sweepSoon();
                    }
                });
    }

    private CompletableFuture<Void> record(RemoteSegment segment) {
        if (!isUploading()) {
            retention.sweepSoon();
            return CompletableFuture.completedFuture(null);
        }
        Manifest current = manifest.get();
        Manifest contiguous = segment.baseOffset() > current.endOffset() ? current.startingAt(segment.baseOffset(), retention.dueMs()) : current;
        return manifest.write(contiguous.with(segment, remote.tier().epochs())).thenRun(() -> {
            remote.counters().add(RemoteCounters.Event.COPY_BYTES, segment.recordBytes());
            LOG.log(Level.INFO, "Uploaded offsets {0,number,#} to {1,number,#} of {2} ({3,number,#} bytes) to remote storage", segment.baseOffset(),
                    segment.endOffset() - 1, partition.topicPartition(), segment.recordBytes());
        });
    }

    /** @param segmentEnd of the closed segment that cannot be uploaded now, or -1 */
    private void watchTransaction(long segmentEnd) {
        long first = log.firstUnstableOffset();
        long blocking = first < segmentEnd ? first : -1;
        if (blocking != blockingOffset) {
            blockedSinceMs = environment.clock().millis();
            blockingOffset = blocking;
        }
    }

    /** Reports a transaction that has held up uploads for longer than any transaction may take, as an XA branch in doubt does; else null. */
    RemoteProblem transactionProblem() {
        long offset = blockingOffset;
        long sinceMs = blockedSinceMs;
        return offset < 0 || environment.clock().millis() - sinceMs <= environment.config().intValue("transaction.max.timeout.ms") ? null
                : new RemoteProblem(RemoteProblem.Kind.TRANSACTION, "The transaction that is open at offset " + offset + " of "
                        + partition.topicPartition() + " keeps its segments from being uploaded, so the disk fills up. Find it with "
                        + "milena-transactions, and end it", sinceMs);
    }
}
