package org.milena.broker.api.operation;

import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Operations to browse, produce and delete records. To process records in an application, use the connector or a Kafka client. */
public interface RecordOperations {

    /** Returns the current start, end and last stable offsets of a partition. */
    CompletionStage<Offsets> offsets(Caller caller, String topic, int partition);

    /** Returns the offset of the first record whose timestamp is at or after {@code time}, or the high watermark if there is no such record. */
    CompletionStage<Long> offsetAt(Caller caller, String topic, int partition, Instant time);

    /**
     * Returns the offsets and the latest timestamp of many partitions. The broker sends one request to each leader, and normally reads no disk. Each
     * partition has its own stage, so an unavailable leader affects only its partitions. The default implementation calls {@link #offsets} for each.
     */
    default Map<Integer, CompletionStage<Range>> ranges(Caller caller, String topic, Collection<Integer> partitions) {
        Map<Integer, CompletionStage<Range>> ranges = new LinkedHashMap<>();
        partitions.forEach(each -> ranges.put(each, offsets(caller, topic, each).thenApply(offsets -> new Range(offsets, Long.MAX_VALUE))));
        return ranges;
    }

    /**
     * Like {@link #offsetAt}, for many partitions. The broker sends at most two requests to each leader. Each partition has its own stage. The
     * default implementation calls {@link #offsetAt} for each.
     */
    default Map<Integer, CompletionStage<Long>> offsetsAt(Caller caller, String topic, Collection<Integer> partitions, Instant time) {
        Map<Integer, CompletionStage<Long>> offsets = new LinkedHashMap<>();
        partitions.forEach(each -> offsets.put(each, offsetAt(caller, topic, each, time)));
        return offsets;
    }

    /**
     * Reads a page from each of several partitions, with one request to each leader, and returns the pages by partition. The partitions share a size
     * limit of a few megabytes, so a page may be shorter than that of {@link #read}. A partition is omitted if its next batch does not fit or if it
     * cannot be read; {@link #read} then returns its page or its error. The default implementation reads only the first partition.
     *
     * @param queries for different partitions of one topic, all with the same value of {@code committed}
     */
    default CompletionStage<Map<Integer, RecordPage>> readTogether(Caller caller, List<RecordQuery> queries) {
        return queries.isEmpty() ? CompletableFuture.completedStage(Map.of())
                : read(caller, queries.get(0)).handle((page, error) -> error == null ? Map.of(queries.get(0).partition(), page) : Map.of());
    }

    /**
     * Reads a page of records without waiting for new ones. Fails with {@code OFFSET_OUT_OF_RANGE} if the query's first offset is outside the
     * range of the partition.
     */
    CompletionStage<RecordPage> read(Caller caller, RecordQuery query);

    /**
     * Reads a single committed record, the first at or after an offset, with a higher size limit than {@link #read}. The broker truncates its key and
     * value only beyond {@link RecordQuery#MAX_LARGE_FIELD_BYTES}; the default implementation truncates them like {@link #read}.
     */
    default CompletionStage<RecordPage> readLarge(Caller caller, String topic, int partition, long offset) {
        return read(caller, new RecordQuery(topic, partition, offset, 1, true));
    }

    /** Produces a record. The stage completes when the record is committed. */
    CompletionStage<SentRecord> send(Caller caller, String topic, NewRecord content);

    /**
     * Like {@link #send}, but compresses the record. Use it for a record that would otherwise exceed the topic's size limit. The default
     * implementation does not compress.
     */
    default CompletionStage<SentRecord> sendCompressed(Caller caller, String topic, NewRecord content) {
        return send(caller, topic, content);
    }

    /**
     * Replays or discards those dead letters of a batch that are still open. The copies and the end of the dead letters are one transaction, so
     * repeating the call, also on another broker, replays nothing twice. A dead letter in a JMS queue is removed from that queue. Any other is
     * marked in the committed offsets of the group {@code TOPIC.replayed}. The caller needs the rights of an offset reset in that group, and the
     * right to write to the target.
     *
     * <p>Fails with {@code OFFSET_METADATA_TOO_LARGE} if closed and open dead letters would alternate too often to be stored. After
     * {@code REQUEST_TIMED_OUT} or {@code BROKER_NOT_AVAILABLE}, the batch may have been closed. After any other error it has not.
     */
    default CompletionStage<DeadLetterBatch.Outcome> closeDeadLetters(Caller caller, DeadLetterBatch batch) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("This implementation does not close dead letters"));
    }

    /**
     * Deletes all records of a partition before an offset.
     *
     * @param before the first offset to retain; -1 to delete all records
     * @return the new log start offset
     */
    CompletionStage<Long> deleteBefore(Caller caller, String topic, int partition, long before);

    /**
     * The offset range of a partition.
     *
     * @param first the log start offset
     * @param end the high watermark, which is the offset after the last record that consumers can read
     * @param stableEnd the last stable offset, at which {@code read_committed} consumers stop while a transaction is open
     */
    record Offsets(long first, long end, long stableEnd) {
    }

    /**
     * The offsets of a partition and the latest timestamp that its records can have.
     *
     * @param maxTimestamp an upper bound in epoch milliseconds for the timestamps below the high watermark; {@link Long#MAX_VALUE} if it is unknown
     */
    record Range(Offsets offsets, long maxTimestamp) {
    }

    /**
     * Selects the records to read.
     *
     * @param from the first offset
     * @param limit the maximum number of records, from 1 to {@value #MAX_RECORDS}. A page also ends at {@value #MAX_SHOWN_BYTES} bytes of
     *     returned data or {@value #MAX_BYTES} bytes of stored data, but these size limits never exclude the first record
     * @param committed whether to read like a {@code read_committed} consumer, which skips aborted transactions and stops at an open one
     */
    record RecordQuery(String topic, int partition, long from, int limit, boolean committed) {

        public static final int MAX_RECORDS = 1000;
        public static final int MAX_BYTES = 1 << 20;
        public static final int MAX_SHOWN_BYTES = 8 << 20;
        /** The size at which a key or value is truncated. */
        public static final int MAX_FIELD_BYTES = 1 << 20;
        /** The maximum number of headers returned for a record; further headers are omitted. */
        public static final int MAX_HEADERS = 100;
        /** The size at which the name or value of a header is truncated. */
        public static final int MAX_HEADER_BYTES = 16 << 10;
        /** The size at which {@link RecordOperations#readLarge} truncates a key or value. */
        public static final int MAX_LARGE_FIELD_BYTES = 16 << 20;

        /** @throws IllegalArgumentException if {@code limit} is out of range */
        public RecordQuery {
            if (limit < 1 || limit > MAX_RECORDS) {
                throw new IllegalArgumentException("The page size must be from 1 to " + MAX_RECORDS + " records, not " + limit);
            }
        }
    }

    /**
     * Records of a partition in offset order.
     *
     * @param next the offset at which the next page starts; offsets between the last record and this one contain no visible records
     * @param end the end of the readable range; there are no more records once {@code next} reaches it
     */
    record RecordPage(List<StoredRecord> records, long next, long end) {

        public RecordPage {
            records = List.copyOf(records);
        }
    }

    /**
     * A stored record. The caller owns the arrays.
     *
     * @param key null if the record has no key; truncated if {@code keyBytes} exceeds {@link RecordQuery#MAX_FIELD_BYTES}
     * @param keyBytes the full length of the key; -1 if there is none
     * @param value null for a tombstone, which deletes its key from a compacted topic; truncated like the key
     * @param valueBytes the full length of the value; -1 for a tombstone
     */
    record StoredRecord(long offset, Instant timestamp, byte[] key, int keyBytes, byte[] value, int valueBytes, List<Header> headers) {

        public StoredRecord {
            headers = List.copyOf(headers);
        }
    }

    /**
     * A record header.
     *
     * @param value may be null
     */
    record Header(String name, byte[] value) {
    }

    /**
     * A record to produce.
     *
     * @param partition the partition, or -1 to choose it from the key like Kafka's producer; without a key, any partition is chosen
     * @param key may be null
     * @param value may be null
     * @param timestamp null for the current time
     */
    record NewRecord(int partition, Instant timestamp, byte[] key, byte[] value, List<Header> headers) {

        public NewRecord {
            headers = List.copyOf(headers);
        }
    }

    /** The partition and offset of a produced record. */
    record SentRecord(int partition, long offset) {
    }
}
