package org.milena.broker.remote;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.DescribeProducersResponseData.ProducerState;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.log.ClosedSegment;
import org.milena.broker.log.EpochHistory;
import org.milena.broker.log.LogRead;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.replication.Partition;

/**
 * Compares a leader's log with one manifest, and changes neither. The bucket has the history, unless the leader has <em>own records</em> at its
 * offsets: those that it has accepted in an unconfirmed epoch, or in a later one than that of the manifest's writer. Runs on the disk pool.
 */
final class HistoryComparison {

    /** How a log relates to the remote records. */
    sealed interface Verdict {
    }

    /** The log has all remote records, and knows how their transactions have ended. */
    record Continues() implements Verdict {
    }

    /**
     * The log lacks remote records or markers, and has no own records in their place.
     *
     * @param agreedEnd the log's records from here on were superseded
     * @param aborted   the producers whose transactions are aborted, among those that are open at the end of the remote records
     * @param logEnd    at the time of the comparison
     */
    record Behind(long agreedEnd, Set<Long> aborted, long logEnd) implements Verdict {
    }

    /**
     * The leader's own records have taken the offsets of remote ones.
     *
     * @param divergence the first offset that the two histories do not share
     */
    record Prevails(long divergence) implements Verdict {
    }

    /** The leader has own records, and commits a transaction whose first records are only remote, and aborted there. Neither part can change. */
    record Contradicts() implements Verdict {
    }

    private final RemoteEnvironment environment;
    private final RemoteLog remote;
    private final PartitionLog log;
    private final Manifest manifest;
    private final boolean isServing;
    private final long logEnd;
    private final EpochHistory epochs;
    /** The first offset of the epochs that have own records, if any has; at most {@link #logEnd}. */
    private final long ownFrom;
    /** Whether the bucket was claimed since the manifest was written, as it is after every restore. */
    private final boolean isClaimed;
    /** Whether equal epochs may have different records, because a restored cluster uses those of its original again. */
    private final boolean mayCollide;

    HistoryComparison(RemoteEnvironment environment, Partition partition, RemoteLog remote, Manifest manifest, long generation) {
        this.environment = environment;
        this.remote = remote;
        this.log = partition.log();
        this.manifest = manifest;
        this.isServing = !partition.awaitsRemoteLog();
        this.logEnd = log.logEndOffset();
        this.epochs = remote.tier().epochs();
        Reconciliation state = partition.reconciliation();
        long unconfirmedFrom = state.isUnconfirmed() ? startOfEpochsFrom(state.unconfirmedEpoch()) : logEnd;
        ownFrom = Math.min(unconfirmedFrom, startOfEpochsFrom(manifest.writer().leaderEpoch() + 1));
        isClaimed = manifest.writer().generation() != generation;
        mayCollide = !isServing || unconfirmedFrom < logEnd || isClaimed; // A leader that waits may not know yet that it was restored.
    }

    private long startOfEpochsFrom(int epoch) {
        return epochs.entries().stream().filter(entry -> entry.epoch() >= epoch).mapToLong(EpochHistory.Entry::startOffset)
                .reduce(logEnd, Math::min);
    }

    CompletableFuture<Verdict> run() {
        if (manifest.number() == 0) {
            return CompletableFuture.completedFuture(new Continues());
        }
        long commonEnd = Math.min(logEnd, manifest.endOffset());
        if (commonEnd <= manifest.logStartOffset()) { // The bucket has no record that could show the own ones to be its earlier uploads.
            return hasRecords(ownFrom, manifest.endOffset()) ? CompletableFuture.completedFuture(new Prevails(ownFrom))
                    : CompletableFuture.completedFuture(logEnd < manifest.endOffset() ? new Behind(logEnd, Set.of(), logEnd) : new Continues());
        }
        if (hasExpiredInEarlierEpoch(commonEnd)) {
            return CompletableFuture.completedFuture(diverged(manifest.logStartOffset()));
        }
        long byEpochs = epochs.divergence(manifest.epochs(), commonEnd).orElse(commonEnd);
        boolean onlyAppends = byEpochs == commonEnd && ownFrom >= commonEnd && logEnd >= manifest.endOffset();
        boolean isCertain = !mayCollide || onlyAppends && isServing && !isClaimed;
        return (isCertain ? CompletableFuture.completedFuture(byEpochs) : agreedEnd(byEpochs)).thenComposeAsync(agreed -> {
            if (agreed < commonEnd) {
                return CompletableFuture.completedFuture(diverged(agreed));
            }
            return logEnd < manifest.endOffset() ? CompletableFuture.completedFuture(new Behind(logEnd, Set.of(), logEnd)) : compareOutcomes();
        }, environment.disk());
    }

    /** Then the log has no record to compare. Epochs never decrease within one history, so what has expired in it was not what the bucket has. */
    private boolean hasExpiredInEarlierEpoch(long commonEnd) {
        return !manifest.segments().isEmpty() && log.logStartOffset() >= commonEnd
                && epochs.entryAt(log.logStartOffset()).filter(first -> first.epoch() < manifest.epochs().latestEpoch()).isPresent();
    }

    /**
     * If the two share no remote record, the own ones may begin below the bucket's start. A leader that serves has acknowledged or delivered whatever
     * it has.
     */
    private Verdict diverged(long offset) {
        long divergence = offset <= manifest.logStartOffset() ? Math.min(offset, ownFrom) : offset;
        return hasRecords(isServing ? divergence : Math.max(divergence, ownFrom), logEnd) ? new Prevails(divergence)
                : new Behind(offset, Set.of(), logEnd);
    }

    /** Goes back one epoch at a time, until a batch is the same in both. Logs that share a batch are equal before it. */
    private CompletableFuture<Long> agreedEnd(long end) {
        long last = end - 1;
        Optional<EpochHistory.Entry> own = epochs.entryAt(last);
        Optional<EpochHistory.Entry> uploaded = manifest.epochs().entryAt(last);
        if (last < Math.max(manifest.logStartOffset(), log.logStartOffset()) || own.isEmpty() || uploaded.isEmpty()) {
            return CompletableFuture.completedFuture(end);
        }
        long start = Math.max(own.get().startOffset(), uploaded.get().startOffset());
        boolean areEpochsEqual = own.get().epoch() == uploaded.get().epoch();
        return differs(last).thenComposeAsync(differs -> differs.orElse(!areEpochsEqual) ? agreedEnd(start) : CompletableFuture.completedFuture(end),
                environment.disk());
    }

    /** Empty if one of the batches is gone. */
    private CompletableFuture<Optional<Boolean>> differs(long offset) {
        if (offset < log.localStartOffset()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        ByteBuffer local = batchAt(offset);
        return ObjectMissingException.unlessMissing(remote.objects().read(segmentAt(offset), offset, 1)).thenApply(uploaded -> uploaded
                .map(read -> read.bytes().copy())
                .map(batch -> isUncompacted(local, offset) && isUncompacted(batch, offset) && !local.equals(batch)));
    }

    private RemoteSegment segmentAt(long offset) {
        return manifest.segments().get(manifest.indexOf(offset));
    }

    /** Replicas compact independently, so a batch from a time when the topic was compacted proves nothing. */
    private static boolean isUncompacted(ByteBuffer bytes, long offset) {
        RecordBatch batch = first(bytes);
        return batch != null && batch.countOrNull() != null && batch.baseOffset() <= offset && batch.deleteHorizonMs().isEmpty()
                && batch.countOrNull() == batch.nextOffset() - batch.baseOffset();
    }

    /** The last object says how the transactions that span its end have ended. The log may lack their markers, or have others. */
    private CompletableFuture<Verdict> compareOutcomes() {
        long end = manifest.endOffset();
        Set<Long> open = log.activeProducers().stream().filter(each -> each.currentTxnStartOffset() >= 0 && each.currentTxnStartOffset() < end)
                .map(ProducerState::producerId).collect(Collectors.toSet());
        if (end < log.localStartOffset() || open.isEmpty() && !mayCollide || manifest.segments().isEmpty()) {
            return CompletableFuture.completedFuture(new Continues());
        }
        return remote.objects().abortedAt(segmentAt(end - 1), end - 1).thenApplyAsync(found -> {
            if (found.isEmpty()) {
                return new Continues();
            }
            Set<Long> aborted = found.get().stream().map(ClosedSegment.Aborted::producerId).collect(Collectors.toSet());
            boolean hasLocalPart = end > log.localStartOffset();
            if (hasLocalPart && contradicts(found.get(), open) || hasSupersededCommit(found.get(), false)) {
                long from = ownFrom < logEnd ? Math.max(end, ownFrom) : end;
                if (!hasRecords(isServing || ownFrom < logEnd ? from : logEnd, logEnd)) {
                    return new Behind(from, aborted, logEnd);
                }
                if (hasLocalPart) { // Only local records can replace uploaded ones.
                    return new Prevails(end);
                }
                return log.logStartOffset() < end && hasSupersededCommit(found.get(), true) ? new Contradicts() : new Continues();
            }
            return open.isEmpty() ? new Continues() : new Behind(logEnd, aborted, logEnd);
        }, environment.disk());
    }

    /** A log may have forgotten a transaction that began before its local records, so such a one proves nothing. */
    private boolean contradicts(List<ClosedSegment.Aborted> uploaded, Set<Long> open) {
        long end = manifest.endOffset();
        Set<Long> local = log.abortedTransactions(end - 1, end).stream().map(AbortedTransaction::producerId).collect(Collectors.toSet());
        return !uploaded.stream().map(ClosedSegment.Aborted::producerId).toList().containsAll(local) || uploaded.stream().anyMatch(each ->
                each.firstOffset() >= log.localStartOffset() && !open.contains(each.producerId()) && !local.contains(each.producerId()));
    }

    /**
     * Whether a marker after the remote records commits one of these, in an epoch before that of the leader who has uploaded the abort.
     *
     * @param needsRecords whether the transaction must also have a record after the remote ones
     */
    private boolean hasSupersededCommit(List<ClosedSegment.Aborted> uploaded, boolean needsRecords) {
        int uploadEpoch = segmentAt(manifest.endOffset() - 1).leaderEpoch();
        Set<Long> undecided = uploaded.stream().filter(each -> each.lastOffset() >= manifest.endOffset()).map(ClosedSegment.Aborted::producerId)
                .collect(Collectors.toCollection(HashSet::new));
        Set<Long> withRecords = new HashSet<>();
        long offset = manifest.endOffset();
        while (!undecided.isEmpty() && offset < logEnd) {
            RecordBatch batch = first(batchAt(offset));
            if (batch == null || batch.partitionLeaderEpoch() >= uploadEpoch) {
                return false;
            }
            if (!batch.isControlBatch()) {
                withRecords.add(batch.producerId());
            } else if (undecided.remove(batch.producerId()) && commits(batch) && (!needsRecords || withRecords.contains(batch.producerId()))) {
                return true;
            }
            offset = batch.nextOffset();
        }
        return false;
    }

    private static boolean commits(RecordBatch marker) {
        Iterator<Record> records = marker.iterator();
        return records.hasNext() && ControlRecordType.parse(records.next().key()) == ControlRecordType.COMMIT;
    }

    /** Whether the local log has anything but markers in this range. */
    private boolean hasRecords(long from, long end) {
        long offset = Math.max(from, log.localStartOffset());
        while (offset < Math.min(end, logEnd)) {
            RecordBatch batch = first(batchAt(offset));
            if (batch == null || !batch.isControlBatch()) {
                return batch != null;
            }
            offset = batch.nextOffset();
        }
        return false;
    }

    private ByteBuffer batchAt(long offset) {
        LogRead read = log.read(offset, 1, logEnd, true);
        try {
            read.verify();
            ByteBuffer bytes = ByteBuffer.allocate(read.sizeInBytes());
            read.read(bytes, 0);
            return bytes.flip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            read.release();
        }
    }

    private static RecordBatch first(ByteBuffer bytes) {
        return MemoryRecords.readableRecords(bytes.duplicate()).firstBatch();
    }
}
