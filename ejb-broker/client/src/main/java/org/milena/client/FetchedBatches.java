package org.milena.client;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.milena.connector.RecordHeader;
import org.milena.protocol.CommittedBatchFilter;

/**
 * What one fetch brought of a partition, read record by record as a {@code read_committed} consumer does: without the records of aborted
 * transactions and without markers. A batch is decompressed when its turn comes. Where its producer has written what can't be read, one
 * {@link ConsumedRecord} stands for what is left of it: the next fetch would bring the same. Used by one thread at a time.
 */
final class FetchedBatches {

    private static final Records NONE = () -> null;

    private final String topic;
    private final int partition;
    private final long from;
    private final long next;
    private final Iterator<MutableRecordBatch> batches;
    private final CommittedBatchFilter committed;
    private MutableRecordBatch batch;
    /** All before it in the batch was read. */
    private long position;
    private Records records = NONE;
    private IOException damage;
    private Consumer<RecordBatch> markers = marker -> { };

    /**
     * @param from    the offset that was asked for; batches may begin before it
     * @param aborted the aborted transactions with records among the batches, as the broker lists them
     */
    FetchedBatches(String topic, int partition, long from, MemoryRecords fetched, List<AbortedTransaction> aborted) {
        this.topic = topic;
        this.partition = partition;
        this.from = from;
        long end = from;
        for (MutableRecordBatch batch : fetched.batches()) {
            end = Math.max(end, batch.nextOffset());
        }
        this.next = end;
        this.batches = fetched.batches().iterator();
        this.committed = new CommittedBatchFilter(aborted);
    }

    /** The offset that follows the last batch; the one that was asked for where there is none. */
    long nextOffset() {
        return next;
    }

    /** For {@code read_uncommitted}: {@link #next} passes each control batch to this consumer when it comes to it. */
    void onMarker(Consumer<RecordBatch> consumer) {
        markers = consumer;
    }

    /** The producer of the latest record; {@link RecordBatch#NO_PRODUCER_ID} unless the record belongs to a transaction. */
    long transactionalProducerId() {
        return batch.isTransactional() ? batch.producerId() : RecordBatch.NO_PRODUCER_ID;
    }

    /**
     * @return null after the last one
     * @throws IOException the batch is not as it was written; so it stays, what follows it is not read
     */
    ConsumedRecord next() throws IOException {
        if (damage != null) {
            throw damage;
        }
        while (true) {
            Record record;
            try {
                record = records.next();
            } catch (IOException | RuntimeException e) {
                records = NONE;
                if (position < batch.nextOffset()) {
                    return unreadable(e);
                }
                continue; // it has fewer records than it says, and all were read
            }
            if (record == null) {
                if (!batches.hasNext()) {
                    return null;
                }
                batch = batches.next();
                position = Math.max(from, batch.baseOffset());
                records = isWanted() ? this::open : NONE;
            } else if (record.offset() >= from) {
                position = record.offset() + 1;
                return consumed(record);
            }
        }
    }

    /** What the checksum does not confirm says nothing, not even where the batch ends. */
    private boolean isWanted() throws IOException {
        try {
            batch.ensureValid();
            if (batch.isControlBatch()) {
                markers.accept(batch);
            }
            return committed.accept(batch) && batch.nextOffset() > from;
        } catch (RuntimeException e) {
            damage = new IOException(message(e), e);
            throw damage;
        }
    }

    /** The first record. */
    private Record open() throws IOException {
        records = batch.compressionType() == CompressionType.NONE ? plain(batch) : compressed(batch);
        return records.next();
    }

    private ConsumedRecord unreadable(Exception why) {
        return new ConsumedRecord(topic, partition, position, batch.nextOffset(), batch.maxTimestamp(), null, bytes(batch), List.of(),
                new IOException(message(why), why));
    }

    private String message(Exception why) {
        return "The batch of " + topic + "-" + partition + " at offset " + batch.baseOffset() + " can't be read: "
                + (why.getMessage() == null ? why : why.getMessage());
    }

    private ConsumedRecord consumed(Record record) {
        Header[] headers = record.headers();
        List<RecordHeader> copied = new ArrayList<>(headers.length);
        for (Header header : headers) {
            copied.add(new RecordHeader(header.key(), header.value()));
        }
        return new ConsumedRecord(topic, partition, record.offset(), record.offset() + 1, record.timestamp(),
                Utils.toNullableArray(record.key()), Utils.toNullableArray(record.value()), copied, null);
    }

    /** The records of one batch, one after the other, null at the end. */
    @FunctionalInterface
    private interface Records {
        Record next() throws IOException;
    }

    private static Records plain(RecordBatch batch) {
        Iterator<Record> all = batch.iterator();
        return () -> all.hasNext() ? all.next() : null;
    }

    /** A copy. */
    private static byte[] bytes(MutableRecordBatch batch) {
        byte[] bytes = new byte[batch.sizeInBytes()];
        batch.writeTo(ByteBuffer.wrap(bytes));
        return bytes;
    }

    private static Records compressed(MutableRecordBatch fetched) throws IOException {
        if (!(fetched instanceof DefaultRecordBatch batch)) {
            throw new IOException("it is compressed in message format v" + fetched.magic() + ", which is supported only without compression");
        }
        InputStream in = new BufferedInputStream(Decompression.open(batch.compressionType(), bytes(batch), DefaultRecordBatch.RECORD_BATCH_OVERHEAD));
        Long appendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME ? (Long) batch.maxTimestamp() : null;
        int[] left = {batch.countOrNull()};
        return () -> left[0]-- <= 0 ? null
                : DefaultRecord.readFrom(in, batch.baseOffset(), batch.baseTimestamp(), batch.baseSequence(), appendTime, Integer.MAX_VALUE);
    }
}
