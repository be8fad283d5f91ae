package org.milena.broker.log.clean;

import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.log.CleanableLog;
import org.milena.broker.log.CleanableSegment;

/**
 * Decides batch by batch and record by record what survives a compaction. Rewriting batches, and stamping them with a
 * delete horizon when they hold tombstones or an obsolete marker (KIP-534), is the part of {@link BatchFilter}; for batches of
 * versions 0 and 1, which only old directories have, that of kafka-clients.
 */
final class RetentionFilter extends MemoryRecords.RecordFilter {
    /** In place of the newest offset of a key. */
    static final long NO_KEY = Long.MAX_VALUE;

    private final OffsetMap offsets;
    private final CleanedTransactions transactions;
    private final Map<Long, CleanableLog.LastRecord> activeProducers;
    private final long endOfRound;
    private final BooleanSupplier isFullyReplicated;
    private boolean discardRecords;

    /**
     * @param endOfRound        the first offset that this cleaning does not read
     * @param isFullyReplicated see {@link CleanableLog#isFullyReplicated}
     */
    RetentionFilter(OffsetMap offsets, CleanedTransactions transactions, Map<Long, CleanableLog.LastRecord> activeProducers,
                    long endOfRound, long nowMs, long deleteRetentionMs, BooleanSupplier isFullyReplicated) {
        super(nowMs, deleteRetentionMs);
        this.offsets = offsets;
        this.transactions = transactions;
        this.activeProducers = activeProducers;
        this.endOfRound = endOfRound;
        this.isFullyReplicated = isFullyReplicated;
    }

    @Override
    protected BatchRetentionResult checkBatchRetention(RecordBatch batch) {
        boolean obsoleteMarker = false;
        if (batch.isControlBatch()) {
            obsoleteMarker = transactions.isObsolete(batch);
            discardRecords = obsoleteMarker && isPastHorizon(batch);
        } else {
            discardRecords = transactions.isAborted(batch);
        }
        return new BatchRetentionResult(retention(batch), obsoleteMarker);
    }

    private BatchRetention retention(RecordBatch batch) {
        // the last batch of the round keeps the end of the cleaned offsets visible in the files
        if (isLastOfActiveProducer(batch) || batch.nextOffset() == endOfRound) {
            return BatchRetention.RETAIN_EMPTY;
        }
        return discardRecords ? BatchRetention.DELETE : BatchRetention.DELETE_EMPTY;
    }

    /** It carries the producer's last sequence number, or after a transaction its epoch: without it duplicates and zombies would pass. */
    private boolean isLastOfActiveProducer(RecordBatch batch) {
        CleanableLog.LastRecord last = batch.hasProducerId() ? activeProducers.get(batch.producerId()) : null;
        if (last == null) {
            return false;
        }
        return last.lastDataOffset().isPresent()
            ? batch.lastOffset() == last.lastDataOffset().getAsLong()
            : batch.isControlBatch() && batch.producerEpoch() == last.producerEpoch();
    }

    @Override
    protected boolean shouldRetainRecord(RecordBatch batch, Record record) {
        return retains(batch, record.offset(), record.hasKey() ? offsets.get(record.key()) : NO_KEY, record.hasValue());
    }

    /** @param newestOfKey the newest offset of the record's key, or {@link #NO_KEY} */
    boolean retains(RecordBatch batch, long offset, long newestOfKey, boolean hasValue) {
        if (discardRecords) {
            return false;
        }
        if (batch.isControlBatch() || offset > offsets.latestOffset()) {
            return true;
        }
        // One without a key is from before the topic was compacted: it has no key to be the last of.
        boolean newest = newestOfKey != NO_KEY && offset >= newestOfKey;
        return newest && (hasValue || !isPastHorizon(batch));
    }

    /** Whether the batch's tombstones, or its obsolete marker, may be removed. */
    private boolean isPastHorizon(RecordBatch batch) {
        return batch.deleteHorizonMs().isPresent() && currentTime >= batch.deleteHorizonMs().getAsLong() && isFullyReplicated.getAsBoolean();
    }

    /** Compaction writes new CRCs: what is damaged must be found before, or it would be made to look sound. */
    static void ensureIntact(RecordBatch batch, CleanableSegment segment, int position) {
        try {
            batch.ensureValid();
        } catch (CorruptRecordException e) {
            throw new CorruptRecordException("Damaged log segment " + segment.name() + " at position " + position + ": " + e.getMessage()
                + ". Nothing was changed and the partition is not compacted until it is repaired. Inspect it with: kafka-dump-log"
                + " --deep-iteration --files " + segment.name());
        }
    }
}
