package org.milena.broker.operation.tiered;

import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordCursor;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.operation.routing.BatchReader;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.tiered.DisplacedMessages.Chunk;
import org.milena.protocol.CommittedBatchFilter;

/** The committed records of an export. It holds one chunk, and decompresses one record at a time on the caller's thread. */
final class DisplacedCursor implements RecordCursor {

    /** An export file needs several copies of a record on the heap. */
    private static final long MAX_RECORD_BYTES = Math.max(RecordQuery.MAX_LARGE_FIELD_BYTES, Runtime.getRuntime().maxMemory() / 32);

    private final String summary;
    private final LongFunction<CompletableFuture<Chunk>> reads;
    private Chunk chunk;
    private Iterator<MutableRecordBatch> batches;
    private CommittedBatchFilter filter;
    private BatchReader reader;
    private OperationException failure;

    /**
     * @param summary the start of a failure's message
     * @param reads   returns the chunk at an offset; its future always completes
     */
    DisplacedCursor(String summary, Chunk first, LongFunction<CompletableFuture<Chunk>> reads) {
        this.summary = summary;
        this.reads = reads;
        begin(first);
    }

    private void begin(Chunk next) {
        chunk = next;
        batches = MemoryRecords.readableRecords(next.batches()).batches().iterator();
        filter = new CommittedBatchFilter(next.aborted());
    }

    @Override
    public StoredRecord next() {
        if (failure == null) {
            try {
                return read();
            } catch (RuntimeException e) {
                failure = Failures.toOperationException(summary, Errors.maybeUnwrapException(e));
            }
        }
        throw failure;
    }

    private StoredRecord read() {
        while (true) {
            StoredRecord record = reader == null ? null : reader.next();
            if (record != null) {
                return record;
            }
            close();
            if (batches.hasNext()) {
                MutableRecordBatch batch = batches.next();
                reader = filter.accept(batch) ? BatchReader.untruncated(batch, chunk.firstOffset(), MAX_RECORD_BYTES) : null;
            } else if (chunk.isLast()) {
                return null;
            } else {
                begin(reads.apply(chunk.nextOffset()).join());
            }
        }
    }

    @Override
    public void close() {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
