package org.milena.records;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Partition;
import org.milena.broker.api.operation.TopicOperations.TopicDescription;

/** A fake of the broker's record operations, backed by one topic in memory. */
final class MemoryTopic implements RecordOperations {

    static final Caller CALLER = new Caller("kim", Caller.Origin.CONSOLE, "127.0.0.1");

    final List<TreeMap<Long, StoredRecord>> partitions = new ArrayList<>();
    final Map<Integer, Long> logStartOffsets = new HashMap<>();
    final Map<Integer, OperationException> failures = new HashMap<>();
    final List<RecordQuery> reads = new ArrayList<>();
    final List<NewRecord> sent = new ArrayList<>();
    /** The number of offsets between the last stable offset and the end of each partition, as if a transaction were open. */
    int unstableOffsets;
    /** The maximum number of records in a page, regardless of the query's limit. */
    int pageSize = 1000;
    /** Runs before each read. */
    Runnable beforeRead = () -> { };

    MemoryTopic(int partitions) {
        for (int i = 0; i < partitions; i++) {
            this.partitions.add(new TreeMap<>());
        }
    }

    synchronized void add(int partition, StoredRecord stored) {
        partitions.get(partition).put(stored.offset(), stored);
    }

    TopicOperations topics() {
        List<Partition> all = new ArrayList<>();
        for (int i = 0; i < partitions.size(); i++) {
            all.add(new Partition(i, 1, 0, List.of(1), List.of(1)));
        }
        return (TopicOperations) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {TopicOperations.class},
                (proxy, method, arguments) ->
                method.getName().equals("describe") ? CompletableFuture.completedFuture(new TopicDescription("orders", "id", false, all))
                        : CompletableFuture.failedFuture(new UnsupportedOperationException(method.getName())));
    }

    private synchronized long logStartOffset(int partition) {
        return logStartOffsets.getOrDefault(partition, 0L);
    }

    private synchronized long logEndOffset(int partition) {
        return partitions.get(partition).isEmpty() ? logStartOffset(partition) : partitions.get(partition).lastKey() + 1;
    }

    @Override
    public CompletionStage<Offsets> offsets(Caller caller, String topic, int partition) {
        return respond(partition, () -> new Offsets(logStartOffset(partition), logEndOffset(partition), logEndOffset(partition) - unstableOffsets));
    }

    @Override
    public synchronized CompletionStage<Long> offsetAt(Caller caller, String topic, int partition, Instant time) {
        return respond(partition, () -> partitions.get(partition).values().stream().filter(stored -> !stored.timestamp().isBefore(time))
                .map(StoredRecord::offset).findFirst().orElse(logEndOffset(partition)));
    }

    @Override
    public CompletionStage<RecordPage> read(Caller caller, RecordQuery query) {
        beforeRead.run();
        return respond(query.partition(), () -> page(query));
    }

    private synchronized RecordPage page(RecordQuery query) {
        reads.add(query);
        if (query.from() < logStartOffset(query.partition()) || query.from() > logEndOffset(query.partition())) {
            throw new OperationException(1, "OFFSET_OUT_OF_RANGE", false, "There is no offset " + query.from());
        }
        long stableEnd = logEndOffset(query.partition()) - unstableOffsets;
        List<StoredRecord> records = partitions.get(query.partition()).tailMap(query.from()).values().stream()
                .filter(stored -> stored.offset() < stableEnd).limit(Math.min(pageSize, query.limit())).toList();
        return new RecordPage(records, records.isEmpty() ? stableEnd : records.get(records.size() - 1).offset() + 1, stableEnd);
    }

    private <T> CompletionStage<T> respond(int partition, Supplier<T> response) {
        OperationException failure = failures.get(partition);
        return failure != null ? CompletableFuture.failedFuture(failure) : CompletableFuture.supplyAsync(response);
    }

    @Override
    public synchronized CompletionStage<SentRecord> send(Caller caller, String topic, NewRecord content) {
        sent.add(content);
        return CompletableFuture.completedFuture(new SentRecord(Math.max(0, content.partition()), sent.size() - 1));
    }

    @Override
    public CompletionStage<Long> deleteBefore(Caller caller, String topic, int partition, long before) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException());
    }
}
