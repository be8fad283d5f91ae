package org.milena.records;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations;

/** A fake of the broker's record operations, backed by partitions in memory. Pages are small, so that a test needs several reads. */
final class StoredPartitions implements RecordOperations {

    private static final int PAGE_SIZE = 3;

    final Map<Integer, TreeMap<Long, StoredRecord>> records = new TreeMap<>();
    final Map<Integer, Long> endOffsets = new TreeMap<>();
    int reads;

    /** @param offset may leave a gap after the previous record */
    StoredPartitions add(int partition, long offset, long time, int bytes) {
        byte[] value = "v".repeat(bytes).getBytes(StandardCharsets.UTF_8);
        records.computeIfAbsent(partition, none -> new TreeMap<>())
                .put(offset, new StoredRecord(offset, Instant.ofEpochMilli(time), null, -1, value, bytes,
                List.of()));
        return endOffset(partition, offset + 1);
    }

    /** Sets the partition's end offset. The offsets between the last record and the end hold nothing visible, as with transaction markers. */
    StoredPartitions endOffset(int partition, long end) {
        records.computeIfAbsent(partition, none -> new TreeMap<>());
        endOffsets.put(partition, end);
        return this;
    }

    TopicReader reader() {
        return new TopicReader(null, this, MemoryTopic.CALLER, "topic", true);
    }

    @Override
    public CompletionStage<Offsets> offsets(Caller caller, String topic, int partition) {
        return CompletableFuture.completedStage(new Offsets(0, endOffsets.get(partition), endOffsets.get(partition)));
    }

    @Override
    public CompletionStage<RecordPage> read(Caller caller, RecordQuery query) {
        reads++;
        long end = endOffsets.get(query.partition());
        List<StoredRecord> page = new ArrayList<>();
        long next = query.from();
        for (StoredRecord record : records.get(query.partition()).tailMap(query.from()).values()) {
            if (page.size() == Math.min(PAGE_SIZE, query.limit())) {
                return CompletableFuture.completedStage(new RecordPage(page, next, end));
            }
            page.add(record);
            next = record.offset() + 1;
        }
        return CompletableFuture.completedStage(new RecordPage(page, end, end));
    }

    @Override
    public CompletionStage<Long> offsetAt(Caller caller, String topic, int partition, Instant time) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<SentRecord> send(Caller caller, String topic, NewRecord content) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Long> deleteBefore(Caller caller, String topic, int partition, long before) {
        throw new UnsupportedOperationException();
    }
}
