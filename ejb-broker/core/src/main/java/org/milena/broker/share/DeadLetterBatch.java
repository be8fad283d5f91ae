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
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.milena.protocol.jms.JmsHeaders;

/**
 * Dead letters with headers that describe their origin and cause. Their timestamp is the current time, so that the retention of the dead-letter topic
 * starts when they are written.
 *
 * @param lastOffset the last offset of the source partition that the batch accounts for
 */
record DeadLetterBatch(MemoryRecords records, int count, long lastOffset) {

    private static final String PREFIX = "milena.dead-letter.";
    private static final String KAFKA_PREFIX = "__dlq.errors.";
    private static final int MAX_BYTES = 256 * 1024;
    private static final int MAX_LENGTH_FIELD_BYTES = 5;

    /** What a dead letter contains. */
    enum Format {
        /** The original key, value and headers, and the connector's headers, by which the console replays it. */
        COPY,
        /** The same, and the headers of KIP-1191. */
        COPY_WITH_KAFKA_HEADERS,
        /** Only the headers of KIP-1191. With the connector's headers it could be replayed, which would write an empty record. */
        KAFKA_HEADERS_ONLY,
        /** For an expiry topic: the original key, value and headers, without the expiration time. */
        EXPIRED
    }

    /** What the dead-letter topic and the group's configs require of a batch. */
    record Target(Format format, int maxDecompressedBytes) {
    }

    /**
     * Returns the dead letters for the first records of a run. They are compressed as their source was, so that they fit where it did. If a record
     * exceeds the target's {@code max.decompressed.message.bytes}, they are not compressed, because that limit applies only to compressed batches.
     *
     * @param source the first batch of the log that ends at or after the run's first offset
     */
    static DeadLetterBatch of(ByteBuffer source, Run run, int maxLetters, String groupId, TopicPartition partition, Target target, long nowMs) {
        Format format = target.format();
        RecordBatch batch = MemoryRecords.readableRecords(source.duplicate()).batches().iterator().next();
        long lastOffset = Math.min(run.last, batch.lastOffset());
        List<SimpleRecord> letters = new ArrayList<>();
        CompressionType codec = batch.compressionType();
        batch.ensureValid();
        try (CloseableIterator<Record> records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
            int bytes = 0;
            while (records.hasNext()) {
                Record record = records.next();
                if (record.offset() > run.last || letters.size() >= maxLetters || bytes >= MAX_BYTES) {
                    lastOffset = Math.min(lastOffset, record.offset() - 1);
                    break;
                }
                if (record.offset() < run.first) {
                    continue;
                }
                List<Header> added = headers(run, groupId, partition, record.offset(), record.timestamp(), format);
                if (format == Format.KAFKA_HEADERS_ONLY) {
                    letters.add(new SimpleRecord(nowMs, (byte[]) null, null, added.toArray(Header[]::new)));
                } else {
                    List<Header> headers = new ArrayList<>(List.of(record.headers()));
                    headers.removeIf(header -> format == Format.EXPIRED && header.key().equals(JmsHeaders.EXPIRATION));
                    headers.addAll(added);
                    letters.add(new SimpleRecord(nowMs, Utils.toNullableArray(record.key()),
                            Utils.toNullableArray(record.value()), headers.toArray(Header[]::new)));
                    bytes += record.sizeInBytes();
                    if (record.sizeInBytes() - MAX_LENGTH_FIELD_BYTES > target.maxDecompressedBytes()) {
                        codec = CompressionType.NONE;
                    }
                }
            }
        } catch (KafkaException unreadable) {
            List<Header> headers = headers(run, groupId, partition, run.first, batch.maxTimestamp(), format);
            headers.add(header("last-offset", lastOffset));
            SimpleRecord whole = new SimpleRecord(nowMs, null, format == Format.KAFKA_HEADERS_ONLY ? null : source, headers.toArray(Header[]::new));
            return new DeadLetterBatch(MemoryRecords.withRecords(Compression.NONE, whole), 1, lastOffset);
        }
        return new DeadLetterBatch(MemoryRecords.withRecords(Compression.of(codec).build(), letters.toArray(SimpleRecord[]::new)),
                letters.size(), lastOffset);
    }

    private static List<Header> headers(Run run, String groupId, TopicPartition partition, long offset, long timestamp, Format format) {
        List<Header> headers = new ArrayList<>();
        if (format == Format.EXPIRED) {
            return headers;
        }
        if (format != Format.COPY) {
            // Applications compare the message with Kafka's two texts to find the cause.
            headers.addAll(List.of(kafkaHeader("topic", partition.topic()), kafkaHeader("partition", partition.partition()),
                    kafkaHeader("offset", offset), kafkaHeader("group", groupId), kafkaHeader("delivery.count", run.deliveryCount),
                    kafkaHeader("message", run.failure == Run.Failure.DELIVERY_LIMIT ? "Offset delivery count exceeded the threshold."
                            : "Offset rejected by client.")));
        }
        if (format != Format.KAFKA_HEADERS_ONLY) {
            headers.addAll(connectorHeaders(run, groupId, partition, offset, timestamp));
        }
        return headers;
    }

    private static List<Header> connectorHeaders(Run run, String groupId, TopicPartition partition, long offset, long timestamp) {
        return List.of(header("topic", partition.topic()), header("partition", partition.partition()), header("offset", offset),
                header("timestamp", timestamp), header("group", groupId), header("attempts", run.deliveryCount),
                header("cause", switch (run.failure) {
                    case DELIVERY_LIMIT -> "DeliveryLimitReached";
                    case REJECTED -> "Rejected";
                    case OPERATOR -> "MovedByOperator";
                    case EXPIRED -> "Expired";
                }),
                header("cause.message", switch (run.failure) {
                    case DELIVERY_LIMIT -> "The record was delivered " + run.deliveryCount + " times without being accepted.";
                    case REJECTED -> "A consumer rejected the record.";
                    case OPERATOR -> "An operator moved the record to the dead-letter topic.";
                    case EXPIRED -> "The record has expired.";
                }));
    }

    private static Header kafkaHeader(String name, Object value) {
        return new RecordHeader(KAFKA_PREFIX + name, value.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static Header header(String name, Object value) {
        return new RecordHeader(PREFIX + name, value.toString().getBytes(StandardCharsets.UTF_8));
    }
}
