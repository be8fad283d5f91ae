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
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.milena.broker.group.share.state.StateRange;
import org.milena.common.DeadLetterHeaders;
import org.milena.protocol.jms.JmsHeaders;

/**
 * Dead letters with headers that describe their origin and cause. Their timestamp is the current time, so that the retention of the dead-letter topic
 * starts when they are written. The batch is compressed as its first source was, so that it fits where that did. Not thread-safe.
 */
final class DeadLetterBatch {

    private static final int MAX_BYTES = 256 * 1024;
    private static final int MAX_LENGTH_FIELD_BYTES = 5;
    /** The batch's header and a codec's frame. */
    private static final int FRAMING_BYTES = 256;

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
    record Target(Format format, int maxMessageBytes, int maxDecompressedBytes) {
    }

    private final DeadLetterWriter.Job job;
    private final String groupId;
    private final TopicPartition partition;
    private final Target target;
    private final long nowMs;
    /** A repeated job must get the same number of letters as before. */
    private final long maxBytes;
    private final List<SimpleRecord> letters = new ArrayList<>();
    private CompressionType codec;
    private long bytes;
    /** The job's offsets below this one are accounted for. */
    private long position;
    private int rangeIndex;
    private boolean full;

    DeadLetterBatch(DeadLetterWriter.Job job, String groupId, TopicPartition partition, Target target, long nowMs) {
        this.job = job;
        this.groupId = groupId;
        this.partition = partition;
        this.target = target;
        this.nowMs = nowMs;
        this.maxBytes = job.repeated() != null ? Long.MAX_VALUE : Math.min(MAX_BYTES, target.maxMessageBytes() - FRAMING_BYTES);
    }

    boolean isComplete() {
        return full || rangeIndex == job.ranges().size();
    }

    /** The first of the job's offsets that are not accounted for. The batch must not be complete. */
    StateRange nextRange() {
        StateRange range = job.ranges().get(rangeIndex);
        return StateRange.available(Math.max(position, range.firstOffset()), range.lastOffset(), range.deliveryCount());
    }

    long lastOffset() {
        return job.ranges().get(job.ranges().size() - 1).lastOffset();
    }

    /** Accounts for the offsets up to this one. */
    void passTo(long offset) {
        position = Math.max(position, offset + 1);
        while (rangeIndex < job.ranges().size() && job.ranges().get(rangeIndex).lastOffset() < position) {
            rangeIndex++;
        }
    }

    /** Whether there is room for so many more bytes. If not, the batch is complete. */
    boolean admits(long size) {
        full = !letters.isEmpty() && bytes + size > maxBytes;
        return !full;
    }

    /**
     * Adds the letters for the job's records in a batch, as far as there is room. An unreadable batch becomes one letter, which has no company.
     *
     * @param source the first batch of the log that ends at or after the {@link #nextRange}'s first offset
     */
    void add(ByteBuffer source) {
        RecordBatch batch = MemoryRecords.readableRecords(source.duplicate()).batches().iterator().next();
        batch.ensureValid();
        StateRange first = nextRange();
        int lettersBefore = letters.size();
        int indexBefore = rangeIndex;
        codec = letters.isEmpty() ? batch.compressionType() : codec;
        try (CloseableIterator<Record> records = batch.streamingIterator(BufferSupplier.NO_CACHING)) {
            while (!isComplete() && records.hasNext()) {
                Record record = records.next();
                passTo(record.offset() - 1);
                if (!isComplete() && nextRange().firstOffset() == record.offset()) {
                    add(record);
                }
            }
            if (!full) {
                passTo(batch.lastOffset());
            }
        } catch (KafkaException unreadable) {
            letters.subList(lettersBefore, letters.size()).clear();
            rangeIndex = indexBefore;
            position = first.firstOffset();
            full = true;
            if (letters.isEmpty()) {
                addUnreadable(source, batch, first);
            }
        }
    }

    private void add(Record record) {
        Format format = target.format();
        boolean copies = format != Format.KAFKA_HEADERS_ONLY;
        List<Header> headers = new ArrayList<>(copies ? List.of(record.headers()) : List.of());
        headers.removeIf(header -> format == Format.EXPIRED && header.key().equals(JmsHeaders.EXPIRATION));
        headers.addAll(headers(record.offset(), record.timestamp(), nextRange().deliveryCount()));
        SimpleRecord letter = new SimpleRecord(nowMs, copies ? Utils.toNullableArray(record.key()) : null,
                copies ? Utils.toNullableArray(record.value()) : null, headers.toArray(Header[]::new));
        int size = DefaultRecord.sizeInBytes(letters.size(), 0, letter.key(), letter.value(), letter.headers());
        if (admits(size)) {
            letters.add(letter);
            bytes += size;
            passTo(record.offset());
            if (copies && record.sizeInBytes() - MAX_LENGTH_FIELD_BYTES > target.maxDecompressedBytes()) {
                codec = CompressionType.NONE; // That limit applies only to compressed batches.
            }
        }
    }

    private void addUnreadable(ByteBuffer source, RecordBatch batch, StateRange range) {
        long lastOffset = Math.min(range.lastOffset(), batch.lastOffset());
        List<Header> headers = headers(range.firstOffset(), batch.maxTimestamp(), range.deliveryCount());
        headers.add(header(DeadLetterHeaders.LAST_OFFSET, lastOffset));
        letters.add(new SimpleRecord(nowMs, null, target.format() == Format.KAFKA_HEADERS_ONLY ? null : source, headers.toArray(Header[]::new)));
        codec = CompressionType.NONE;
        passTo(lastOffset);
    }

    int count() {
        return letters.size();
    }

    /** The job's offsets that the batch accounts for. */
    List<StateRange> covered() {
        return job.ranges().stream().filter(range -> range.firstOffset() < position)
                .map(range -> StateRange.available(range.firstOffset(), Math.min(range.lastOffset(), position - 1), range.deliveryCount())).toList();
    }

    MemoryRecords records(long producerId, int sequence) {
        Compression compression = Compression.of(codec).build();
        SimpleRecord[] all = letters.toArray(SimpleRecord[]::new);
        return producerId == RecordBatch.NO_PRODUCER_ID ? MemoryRecords.withRecords(compression, all)
                : MemoryRecords.withIdempotentRecords(compression, producerId, (short) 0, sequence, all);
    }

    private List<Header> headers(long offset, long timestamp, int deliveryCount) {
        Format format = target.format();
        List<Header> headers = new ArrayList<>();
        if (format == Format.EXPIRED) {
            return headers;
        }
        if (format != Format.COPY) {
            // Applications compare the message with Kafka's two texts to find the cause.
            headers.addAll(List.of(kafkaHeader("topic", partition.topic()), kafkaHeader("partition", partition.partition()),
                    kafkaHeader("offset", offset), kafkaHeader("group", groupId), kafkaHeader("delivery.count", deliveryCount),
                    kafkaHeader("message", job.failure() == Run.Failure.DELIVERY_LIMIT ? "Offset delivery count exceeded the threshold."
                            : "Offset rejected by client.")));
        }
        if (format != Format.KAFKA_HEADERS_ONLY) {
            headers.addAll(connectorHeaders(offset, timestamp, deliveryCount));
        }
        return headers;
    }

    private List<Header> connectorHeaders(long offset, long timestamp, int deliveryCount) {
        return List.of(header(DeadLetterHeaders.TOPIC, partition.topic()), header(DeadLetterHeaders.PARTITION, partition.partition()),
                header(DeadLetterHeaders.OFFSET, offset), header(DeadLetterHeaders.TIMESTAMP, timestamp),
                header(DeadLetterHeaders.GROUP, groupId), header(DeadLetterHeaders.ATTEMPTS, deliveryCount),
                header(DeadLetterHeaders.CAUSE, switch (job.failure()) {
                    case DELIVERY_LIMIT -> "DeliveryLimitReached";
                    case REJECTED -> "Rejected";
                    case OPERATOR -> "MovedByOperator";
                    case EXPIRED -> "Expired";
                }),
                header(DeadLetterHeaders.CAUSE_MESSAGE, switch (job.failure()) {
                    case DELIVERY_LIMIT -> "The record was delivered " + deliveryCount + " times without being accepted.";
                    case REJECTED -> "A consumer rejected the record.";
                    case OPERATOR -> "An operator moved the record to the dead-letter topic.";
                    case EXPIRED -> "The record has expired.";
                }));
    }

    private static Header kafkaHeader(String name, Object value) {
        return header(DeadLetterHeaders.SHARE_GROUP_PREFIX + name, value);
    }

    private static Header header(String name, Object value) {
        return new RecordHeader(name, value.toString().getBytes(StandardCharsets.UTF_8));
    }
}
