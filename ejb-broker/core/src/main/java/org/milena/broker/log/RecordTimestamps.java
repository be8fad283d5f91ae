package org.milena.broker.log;

import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.milena.broker.log.PartitionLog.TimestampedOffset;

/** Searches the records of one batch by time. It takes no memory for what the records decompress to. Ranges exclude their end. */
public final class RecordTimestamps {

    private RecordTimestamps() {
    }

    /** The first record in the range that is as late as {@code timestamp}, or null. */
    public static TimestampedOffset first(MutableRecordBatch batch, long timestamp, long from, long end) {
        try (CloseableIterator<Record> records = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
            while (records.hasNext()) {
                Record record = records.next();
                if (record.timestamp() >= timestamp && record.offset() >= from && record.offset() < end) {
                    return found(record, batch);
                }
            }
        }
        return null;
    }

    /** The first record with the largest timestamp in the range, if it is later than {@code best}; else {@code best}, which may be null. */
    public static TimestampedOffset later(MutableRecordBatch batch, TimestampedOffset best, long from, long end) {
        TimestampedOffset latest = best;
        try (CloseableIterator<Record> records = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
            while (records.hasNext()) {
                Record record = records.next();
                if (record.offset() >= from && record.offset() < end && record.timestamp() > (latest == null ? -1 : latest.timestamp())) {
                    latest = found(record, batch);
                }
            }
        }
        return latest;
    }

    private static TimestampedOffset found(Record record, MutableRecordBatch batch) {
        return new TimestampedOffset(record.timestamp(), record.offset(), batch.partitionLeaderEpoch());
    }
}
