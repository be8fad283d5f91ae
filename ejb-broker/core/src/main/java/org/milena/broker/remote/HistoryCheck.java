package org.milena.broker.remote;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.log.EpochHistory;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.log.RemoteRead;
import org.milena.broker.log.ReplicaCopy;
import org.milena.broker.log.ReplicaStart;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.replication.Partition;

/**
 * Compares a new leader's log with the manifest, before the leader changes anything in the bucket. After a clean election the log continues the
 * remote records. After an unclean one, or a restore from a backup, it may end before them or have other records at their offsets. A shorter log
 * skips to their end. Otherwise the log prevails, because clients have been told of its records, and the manifest is cut.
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

    /** An operator has this long to save the objects that a cut removes from the log. */
    private static final long CUT_KEPT_MS = TimeUnit.DAYS.toMillis(7);

    private final RemoteEnvironment environment;
    private final BucketOwnership ownership;
    private final Partition partition;
    private final RemoteLog remote;
    private final PartitionLog log;
    private final LeaderManifest leader;
    /** The number of the manifest whose cut was last logged. */
    private volatile long loggedCut;

    HistoryCheck(RemoteEnvironment environment, BucketOwnership ownership, Partition partition, RemoteLog remote, LeaderManifest leader) {
        this.environment = environment;
        this.ownership = ownership;
        this.partition = partition;
        this.remote = remote;
        this.log = partition.log();
        this.leader = leader;
    }

    /** Afterwards the leader's manifest {@linkplain LeaderManifest#isChecked is checked}, unless that has to wait for the ownership. */
    CompletableFuture<Void> run() {
        if (partition.awaitsRemoteLog() && ownership.hasOtherOwner()) { // The remote records are not this cluster's to continue.
            partition.remoteLogChecked();
        } else if (partition.awaitsRemoteLog()) {
            log.copy().incomplete(ReplicaCopy.UNKNOWN_SOURCE); // so that a restart does not end the wait
        }
        if (!partition.awaitsRemoteLog() && !ownership.mayUpload()) {
            return remote.isManifestCurrent() ? CompletableFuture.completedFuture(null) : remote.loadManifest().thenRun(() -> { });
        }
        long generation = ownership.generation();
        // An empty bucket would look like a partition without remote records.
        CompletableFuture<Void> bucket = partition.awaitsRemoteLog() ? ownership.verifyBucket() : CompletableFuture.completedFuture(null);
        return bucket.thenCompose(verified -> remote.loadManifest()).thenComposeAsync(manifest -> {
            if (manifest.writer().isLaterThan(new Manifest.Writer(generation, partition.leaderEpoch()))) {
                throw new FencedException(partition, manifest);
            }
            long logEnd = log.logEndOffset();
            return divergence(manifest, generation, logEnd)
                    .thenComposeAsync(divergence -> resolve(manifest, generation, logEnd, divergence), environment.disk());
        }, environment.disk());
    }

    /** The first offset at which the log and the remote records differ. */
    private CompletableFuture<OptionalLong> divergence(Manifest manifest, long generation, long logEnd) {
        long commonEnd = Math.min(logEnd, manifest.endOffset());
        EpochHistory epochs = remote.tier().epochs();
        OptionalLong byEpochs = manifest.writer().generation() == generation ? epochs.divergence(manifest.epochs(), commonEnd)
                : epochs.firstDifference(manifest.epochs(), commonEnd);
        boolean isUsual = manifest.writer().generation() == generation && logEnd >= manifest.endOffset();
        if (byEpochs.isPresent() || isUsual || commonEnd <= Math.max(log.localStartOffset(), manifest.logStartOffset())) {
            return CompletableFuture.completedFuture(byEpochs);
        }
        // A restored cluster uses the same epochs again as the original has since the backup.
        long last = commonEnd - 1;
        return RemotePendingException.retry(() -> differs(last, manifest), environment.disk(), partition::online).thenApply(differs ->
                differs ? OptionalLong.of(epochs.entryAt(last).map(EpochHistory.Entry::startOffset).orElse(0L)) : OptionalLong.empty());
    }

    private boolean differs(long offset, Manifest manifest) {
        RemoteRead uploaded = remote.read(offset, manifest.endOffset(), 1, true);
        LogRead read = log.read(offset, 1, log.logEndOffset(), true);
        try {
            ByteBuffer local = ByteBuffer.allocate(read.sizeInBytes());
            read.read(local, 0);
            return uploaded != null && isUncompacted(local.flip(), offset) && isUncompacted(uploaded.bytes(), offset)
                    && !local.equals(uploaded.bytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            read.release();
        }
    }

    /** Replicas compact independently, so a batch from a time when the topic was compacted proves nothing. */
    private static boolean isUncompacted(ByteBuffer bytes, long offset) {
        RecordBatch batch = MemoryRecords.readableRecords(bytes.duplicate()).firstBatch();
        return batch != null && batch.countOrNull() != null && batch.baseOffset() <= offset && batch.deleteHorizonMs().isEmpty()
                && batch.countOrNull() == batch.nextOffset() - batch.baseOffset();
    }

    private CompletableFuture<Void> resolve(Manifest manifest, long generation, long logEnd, OptionalLong divergence) {
        boolean isShorter = logEnd < manifest.endOffset();
        if (isShorter && partition.awaitsRemoteLog()
                && (divergence.isEmpty() || manifest.epochs().latestEpoch() > log.latestEpoch().orElse(-1))) {
            return skipToEnd(manifest, generation, logEnd, divergence);
        }
        partition.remoteLogChecked();
        // Without a common record, nothing shows that what clients have written since a restore is older than the remote records.
        boolean isUnrelated = logEnd <= manifest.logStartOffset() ? isShorter && log.logStartOffset() < logEnd
                : manifest.segments().isEmpty() && manifest.writer().generation() != generation && manifest.number() > 0;
        if (divergence.isPresent() || isUnrelated) {
            return ownership.mayDelete() ? cut(manifest, generation, divergence.orElse(0)) : CompletableFuture.completedFuture(null);
        }
        if (isShorter) {
            return skipToEnd(manifest, generation, logEnd, divergence);
        }
        leader.checked(manifest, generation);
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> cut(Manifest manifest, long generation, long divergence) {
        return RemotePendingException.retry(() -> agreedEnd(manifest, divergence), environment.disk(), partition::online).thenComposeAsync(end ->
                cutAt(manifest, generation, Math.min(manifest.endOffset(), Math.max(end, log.localStartOffset()))), environment.disk());
    }

    /** A transaction that was open at the divergence may have ended differently in the two histories, so its records are uploaded again. */
    private long agreedEnd(Manifest manifest, long divergence) {
        if (divergence <= Math.max(log.localStartOffset(), manifest.logStartOffset())) {
            return divergence;
        }
        long unstable = log.firstUnstableOffset(); // first, because such a transaction may be aborted at any moment
        return Stream.of(log.abortedTransactions(divergence - 1, divergence), remote.abortedTransactions(divergence - 1, divergence))
                .flatMap(List::stream).mapToLong(AbortedTransaction::firstOffset).reduce(Math.min(divergence, unstable), Math::min);
    }

    private CompletableFuture<Void> cutAt(Manifest manifest, long generation, long offset) {
        long dueMs = environment.clock().millis() + Math.max(CUT_KEPT_MS, environment.deleteDelayMs());
        Manifest next = offset <= Math.max(manifest.logStartOffset(), log.logStartOffset())
                ? manifest.emptyAt(Math.max(log.logStartOffset(), Math.min(log.localStartOffset(), manifest.logStartOffset())), dueMs)
                : manifest.endingAt(offset, remote.tier().epochs(), dueMs);
        // Logged first, because a write that fails may take effect all the same.
        if (!manifest.segments().isEmpty() && loggedCut != manifest.number()) {
            loggedCut = manifest.number();
            LOG.log(Level.ERROR, "The remote records of {0} from offset {1,number,#} to {2,number,#} are removed from the log, because the "
                    + "leader has other records. This follows an unclean leader election or a restore from a backup. Their objects stay "
                    + "below {3} for 7 days", partition.topicPartition(), Math.max(offset, manifest.logStartOffset()), manifest.endOffset() - 1,
                    remote.manifests().key(""));
        }
        return leader.write(next, generation);
    }

    /**
     * The log forgets its transactional producers. The markers of their transactions may be lost, but the objects have recorded the outcomes, and a
     * restored coordinator does not know their epochs. A restored cluster forgets all producers, because it issues their ids again.
     *
     * @param divergence from where the log has records that were never committed, as those of a later epoch in the bucket show
     */
    private CompletableFuture<Void> skipToEnd(Manifest manifest, long generation, long logEnd, OptionalLong divergence) {
        RemoteSegment last = manifest.segments().isEmpty() ? null : manifest.segments().get(manifest.segments().size() - 1);
        CompletableFuture<byte[]> snapshot = last == null || last.snapshot().length() == 0 || manifest.writer().generation() != generation
                ? CompletableFuture.completedFuture(new byte[0])
                : remote.downloads().download(last, last.snapshotPosition(), last.snapshot().length(), last.snapshot().checksum());
        return snapshot.thenAcceptAsync(producers -> {
            long start = divergence.isPresent() ? manifest.logStartOffset() : Math.max(manifest.logStartOffset(), log.logStartOffset());
            if (divergence.isPresent() && partition.online()) {
                log.truncateTo(divergence.getAsLong());
            }
            ReplicaStart end = new ReplicaStart(start, manifest.endOffset(), manifest.epochs().slice(start, manifest.endOffset()),
                    ByteBuffer.wrap(producers)).withoutTransactionalProducers();
            if (partition.skipTo(end, divergence.isPresent() ? log.logEndOffset() : logEnd)) {
                LOG.log(Level.WARNING, "The log of {0} ended at offset {1,number,#}, before its remote records. It continues at their end, offset "
                        + "{2,number,#}", partition.topicPartition(), logEnd, manifest.endOffset());
                partition.remoteLogChecked();
            }
        }, partition::execute);
    }
}
