package org.milena.broker.operation;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.protocol.CommittedBatchFilter;

/**
 * Makes a page of the batches that a fetch gave. As a consumer does, it leaves out control records and, for readers of committed ones, what
 * belongs to transactions that were aborted. However far a batch blows up, the page doesn't: see {@link BatchReader}.
 */
final class RecordPageReader {

    private final RecordQuery query;
    private final PartitionData fetched;
    private final int maxFieldBytes;
    private final List<StoredRecord> records = new ArrayList<>();
    private final CommittedBatchFilter visible;
    private long bytes;
    private long next;

    RecordPageReader(RecordQuery query, PartitionData fetched, int maxFieldBytes) {
        this.maxFieldBytes = maxFieldBytes;
        this.query = query;
        this.fetched = fetched;
        this.next = query.from();
        this.visible = new CommittedBatchFilter(query.committed() ? fetched.abortedTransactions() : List.of());
    }

    RecordPage read() {
        long end = query.committed() ? fetched.lastStableOffset() : fetched.highWatermark();
        MemoryRecords batches = (MemoryRecords) fetched.records();
        boolean empty = batches == null || batches.sizeInBytes() == 0;
        if (empty && next < end) {
            throw Errors.REQUEST_TIMED_OUT.exception("The read timed out, because the disk is slow or the broker is busy. Try again");
        }
        if (!empty) {
            for (MutableRecordBatch batch : batches.batches()) {
                if (visible.accept(batch) && !add(batch)) {
                    return new RecordPage(records, next, end);
                }
                next = Math.max(next, batch.nextOffset());
            }
        }
        return new RecordPage(records, next, end);
    }

    /** False when the page is full. */
    private boolean add(MutableRecordBatch batch) {
        try (BatchReader reader = new BatchReader(batch, query.from(), maxFieldBytes)) {
            StoredRecord record;
            while ((record = reader.next()) != null) {
                int size = reader.bytes();
                if (records.size() == query.limit() || !records.isEmpty() && bytes + size > RecordQuery.MAX_SHOWN_BYTES) {
                    next = record.offset();
                    return false;
                }
                bytes += size;
                records.add(record);
                next = record.offset() + 1;
            }
        }
        return true;
    }
}
