package org.milena.broker.operation.record;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.operation.routing.BatchReader;
import org.milena.protocol.CommittedBatchFilter;

/**
 * Builds a page of records from the batches of a fetch response. Like a consumer, it skips control records and, with {@code read_committed}, the
 * records of aborted transactions. The size of a page stays bounded even if a batch is huge when decompressed; see {@link BatchReader}.
 */
final class RecordPageReader {

    private final RecordQuery query;
    private final PartitionData fetched;
    private final int maxFieldBytes;
    private final List<StoredRecord> records = new ArrayList<>();
    private final CommittedBatchFilter batchFilter;
    private long pageBytes;
    private long nextOffset;

    RecordPageReader(RecordQuery query, PartitionData fetched, int maxFieldBytes) {
        this.maxFieldBytes = maxFieldBytes;
        this.query = query;
        this.fetched = fetched;
        this.nextOffset = query.from();
        this.batchFilter = new CommittedBatchFilter(query.committed() ? fetched.abortedTransactions() : List.of());
    }

    /** Whether there are records to read, but the fetch has returned none. */
    static boolean lacksRecords(RecordQuery query, PartitionData fetched) {
        return (fetched.records() == null || fetched.records().sizeInBytes() == 0) && query.from() < end(query, fetched);
    }

    private static long end(RecordQuery query, PartitionData fetched) {
        return query.committed() ? fetched.lastStableOffset() : fetched.highWatermark();
    }

    RecordPage read() {
        long end = end(query, fetched);
        MemoryRecords batches = (MemoryRecords) fetched.records();
        if (lacksRecords(query, fetched)) {
            throw Errors.REQUEST_TIMED_OUT.exception("The read timed out, because the disk is slow or the broker is busy. Try again");
        }
        if (batches != null) {
            for (MutableRecordBatch batch : batches.batches()) {
                batch.ensureValid();
                if (batchFilter.accept(batch) && !add(batch)) {
                    return new RecordPage(records, nextOffset, end);
                }
                nextOffset = Math.max(nextOffset, batch.nextOffset());
            }
        }
        return new RecordPage(records, nextOffset, end);
    }

    /** The size of the keys, values and headers in the page that {@link #read} returned. */
    long pageBytes() {
        return pageBytes;
    }

    /** Adds the batch's records to the page. Returns false if the page is full before the end of the batch. */
    private boolean add(MutableRecordBatch batch) {
        try (BatchReader reader = new BatchReader(batch, query.from(), maxFieldBytes)) {
            StoredRecord record;
            while ((record = reader.next()) != null) {
                int size = reader.lastRecordBytes();
                if (records.size() == query.limit() || !records.isEmpty() && pageBytes + size > RecordQuery.MAX_SHOWN_BYTES) {
                    nextOffset = record.offset();
                    return false;
                }
                pageBytes += size;
                records.add(record);
                nextOffset = record.offset() + 1;
            }
        }
        return true;
    }
}
