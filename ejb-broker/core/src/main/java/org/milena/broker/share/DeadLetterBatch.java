package org.milena.broker.share;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;

/**
 * Dead letters in the connector's format, which the console can replay: the original key, value and headers, and headers that describe
 * the origin and the cause. Their timestamp is the current time, so that the retention of the dead-letter topic starts when they are written.
 *
 * @param lastOffset the last offset of the source partition that the batch accounts for
 */
record DeadLetterBatch(MemoryRecords records, int count, long lastOffset) {

    private static final String PREFIX = "milena.dead-letter.";
    private static final int MAX_BYTES = 256 * 1024;

    /**
     * Returns the dead letters for the first records of a run. They are compressed as their source was, so that they fit where it did.
     *
     * @param source the first batch of the log that ends at or after the run's first offset
     */
    static DeadLetterBatch of(ByteBuffer source, Run run, int maxLetters, String groupId, TopicPartition partition, long nowMs) {
        RecordBatch batch = MemoryRecords.readableRecords(source.duplicate()).batches().iterator().next();
        long lastOffset = Math.min(run.last, batch.lastOffset());
        List<SimpleRecord> letters = new ArrayList<>();
        batch.ensureValid();
        try (CloseableIterator<Record> records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
            int bytes = 0;
            while (records.hasNext()) {
                Record record = records.next();
                if (record.offset() > run.last || letters.size() >= maxLetters || bytes >= MAX_BYTES) {
                    lastOffset = Math.min(lastOffset, record.offset() - 1);
                    break;
                }
                if (record.offset() >= run.first) {
                    List<Header> headers = new ArrayList<>(List.of(record.headers()));
                    headers.addAll(headers(run, groupId, partition, record.offset(), record.timestamp()));
                    letters.add(new SimpleRecord(nowMs, Utils.toNullableArray(record.key()),
                            Utils.toNullableArray(record.value()), headers.toArray(Header[]::new)));
                    bytes += record.sizeInBytes();
                }
            }
        } catch (KafkaException unreadable) {
            List<Header> headers = headers(run, groupId, partition, run.first, batch.maxTimestamp());
            headers.add(header("last-offset", lastOffset));
            SimpleRecord whole = new SimpleRecord(nowMs, null, source, headers.toArray(Header[]::new));
            return new DeadLetterBatch(MemoryRecords.withRecords(Compression.NONE, whole), 1, lastOffset);
        }
        return new DeadLetterBatch(MemoryRecords.withRecords(Compression.of(batch.compressionType()).build(), letters.toArray(SimpleRecord[]::new)),
                letters.size(), lastOffset);
    }

    private static List<Header> headers(Run run, String groupId, TopicPartition partition, long offset, long timestamp) {
        return new ArrayList<>(List.of(header("topic", partition.topic()), header("partition", partition.partition()), header("offset", offset),
                header("timestamp", timestamp), header("group", groupId), header("attempts", run.deliveryCount),
                header("cause", run.rejected ? "Rejected" : "DeliveryLimitReached"),
                header("cause.message", run.rejected ? "A consumer rejected the record."
                        : "The record was delivered " + run.deliveryCount + " times without being accepted.")));
    }

    private static Header header(String name, Object value) {
        return new RecordHeader(PREFIX + name, value.toString().getBytes(StandardCharsets.UTF_8));
    }
}
