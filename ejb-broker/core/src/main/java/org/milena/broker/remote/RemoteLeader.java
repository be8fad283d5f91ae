package org.milena.broker.remote;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.ClosedSegment;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteLogConfig;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.replication.Partition;

/**
 * What the leader of a tiered partition does, during one leader epoch. Each step checks the manifest if necessary, expires remote records, deletes
 * uploaded segments from the disk, uploads one segment, and deletes garbage. One step runs at a time.
 */
final class RemoteLeader {

    private static final Logger LOG = System.getLogger(RemoteLeader.class.getName());

    private final RemoteEnvironment environment;
    private final BucketOwnership ownership;
    private final Partition partition;
    private final RemoteLog remote;
    private final PartitionLog log;
    private final LeaderManifest manifest;
    private final HistoryCheck check;
    private final RemoteRetention retention;
    private final LocalDeletion deletion;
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
        deletion = new LocalDeletion(environment, remote);
    }

    Partition partition() {
        return partition;
    }

    /**
     * Completes with whether the next step should follow at once.
     *
     * @param mayRoll see {@link org.milena.broker.log.RemoteTier#deleteUploaded}
     * @param isStuck whether the bucket has been unusable for a while
     */
    CompletableFuture<Boolean> step(boolean mayRoll, boolean isStuck) {
        return environment.onDisk(() -> {
            if (partition.awaitsRemoteLog()) {
                manifest.doubt();
                return check.reconcile();
            }
            if (isStuck && retention.expireWithoutBucket()) {
                remote.tier().deleteBelowLogStart();
            }
            if (check.mustBecomeUnconfirmed()) {
                return check.becomeUnconfirmed().thenApply(done -> false);
            }
            boolean isChecked = manifest.isChecked() && !check.isUnconfirmed();
            return (isChecked ? CompletableFuture.completedFuture(false) : check.confirm())
                    .thenCompose(more -> manifest.isChecked() && ownership.mayUpload() ? work(mayRoll) : CompletableFuture.completedFuture(more));
        });
    }

    /** Garbage is also deleted while uploads fail, and its failure stops no upload. */
    private CompletableFuture<Boolean> work(boolean mayRoll) {
        CompletableFuture<Boolean> upload = environment.onDisk(retention::expire)
                .thenCompose(expired -> environment.onDisk(() -> deleteAndUpload(mayRoll)));
        return upload.handle((more, error) -> manifest.isChecked())
                .thenCompose(isChecked -> isChecked ? retention.collectGarbage() : CompletableFuture.completedFuture(false))
                .thenCombine(upload, Boolean::logicalOr);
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
        return deletion.run(current, current::endOffset, mayRoll).thenCompose(missing ->
                environment.onDisk(() -> missing.isPresent() ? uploadAgain(current, missing.get()) : uploadNext(current)));
    }

    private CompletableFuture<Boolean> uploadNext(Manifest current) throws IOException {
        long from = Math.max(current.endOffset(), log.logStartOffset());
        ClosedSegment segment = remote.tier().segmentToUpload(from).orElse(null);
        watchTransaction(segment != null ? -1 : remote.tier().backlog(from).firstEndOffset());
        if (segment == null) {
            return CompletableFuture.completedFuture(false);
        }
        if (!manifest.isOwn()) { // fences the earlier leaders before an object exists that they could take for an orphan
            return manifest.write(current).thenApply(written -> true);
        }
        return watched(upload(segment, from).thenCompose(this::record));
    }

    /** Replaces a lost object, as far as the disk still has its records. */
    private CompletableFuture<Boolean> uploadAgain(Manifest current, RemoteSegment lost) throws IOException {
        if (!manifest.isOwn()) {
            return manifest.write(current).thenApply(written -> true);
        }
        long from = Math.max(lost.baseOffset(), Math.max(log.localStartOffset(), current.logStartOffset()));
        List<ClosedSegment> segments = new ArrayList<>();
        for (long offset = from; offset < lost.endOffset(); offset = segments.get(segments.size() - 1).endOffset()) {
            ClosedSegment next = remote.tier().segmentToUpload(offset).orElse(null);
            if (next == null) { // This replica has not closed that segment yet. Uploads go on meanwhile.
                return uploadNext(current);
            }
            segments.add(next);
        }
        LOG.log(Level.WARNING, "The bucket has lost the object {0}. Offsets {1,number,#} to {2,number,#} of {3} are uploaded again",
                remote.manifests().key(lost.name()), from, lost.endOffset() - 1, partition.topicPartition());
        List<RemoteSegment> copies = new ArrayList<>();
        CompletableFuture<?> uploads = CompletableFuture.completedFuture(null);
        for (ClosedSegment segment : segments) {
            uploads = uploads.thenCompose(done -> upload(segment, Math.max(from, segment.baseOffset())))
                    .thenAccept(copy -> copies.add(copy.endingAt(lost.endOffset())));
        }
        return watched(uploads.thenCompose(done -> manifest.write(current.replacing(copies, retention.dueMs()))));
    }

    private boolean isUploading() {
        return log.config().remote().mode() == RemoteLogConfig.Mode.COPY && !log.config().held() && partition.online() && !environment.isClosed();
    }

    private CompletableFuture<RemoteSegment> upload(ClosedSegment segment, long from) {
        return environment.uploadSlots().run(() -> environment.uploadPace().turn(segment.size()).thenCompose(turn -> environment.onDisk(() -> {
            if (!isUploading() || log.logStartOffset() >= segment.endOffset()) {
                throw new CancellationException();
            }
            remote.counters().add(RemoteCounters.Event.COPY_REQUESTS, 1);
            return create(new SegmentObject(segment, from, partition.leaderEpoch(), environment.randomId(), this::isUploading));
        })));
    }

    /** If the key is taken, an earlier attempt of the same call should have created the object. */
    private CompletableFuture<RemoteSegment> create(SegmentObject object) {
        String key = remote.manifests().key(object.entry().name());
        return environment.store().create(key, object)
                .thenCompose(created -> created ? CompletableFuture.completedFuture(true) : remote.objects().exists(object.entry()))
                .thenApply(exists -> {
                    if (!exists) {
                        throw new ObjectStoreException("The bucket says that the key " + key + " is taken, but does not have the object");
                    }
                    return object.entry();
                });
    }

    /** An upload that is no longer wanted has not failed. */
    private CompletableFuture<Boolean> watched(CompletableFuture<Void> upload) {
        return upload.thenApply(done -> true).exceptionallyCompose(error -> {
            if (Errors.maybeUnwrapException(error) instanceof CancellationException) {
                return CompletableFuture.completedFuture(true);
            }
            remote.counters().add(RemoteCounters.Event.COPY_ERRORS, 1);
            retention.sweepSoon();
            return CompletableFuture.failedFuture(error);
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

    /** Removes displaced records from the latest manifest. It may run beside a step. */
    CompletableFuture<Void> discard(long id) {
        return remote.loadManifest().thenCompose(latest -> {
            Manifest.Writer self = new Manifest.Writer(ownership.generation(), partition.leaderEpoch());
            if (!partition.online() || !ownership.mayDelete() || latest.writer().isLaterThan(self) || partition.awaitsRemoteLog()
                    || latest.writer().generation() != self.generation()) {
                throw new ObjectStoreException("This broker may not change the bucket now. See the other alerts of tiered storage, and try again");
            }
            return remote.manifests().write(latest.discarding(each -> each.page().objectId() == id, retention.dueMs()), latest.writer());
        }).thenRun(manifest::outdate);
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
