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

/** The broker's operations on one topic in memory. */
final class MemoryTopic implements RecordOperations {

    static final Caller CALLER = new Caller("kim", Caller.Origin.CONSOLE, "127.0.0.1");

    final List<TreeMap<Long, StoredRecord>> partitions = new ArrayList<>();
    final Map<Integer, Long> firsts = new HashMap<>();
    final Map<Integer, OperationException> failures = new HashMap<>();
    final List<RecordQuery> reads = new ArrayList<>();
    final List<NewRecord> sent = new ArrayList<>();
    /** Offsets at the end of each partition that an open transaction holds back. */
    int heldBack;
    /** A page ends after so many records, whatever was asked for. */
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

    private synchronized long first(int partition) {
        return firsts.getOrDefault(partition, 0L);
    }

    private synchronized long end(int partition) {
        return partitions.get(partition).isEmpty() ? first(partition) : partitions.get(partition).lastKey() + 1;
    }

    @Override
    public CompletionStage<Offsets> offsets(Caller caller, String topic, int partition) {
        return answer(partition, () -> new Offsets(first(partition), end(partition), end(partition) - heldBack));
    }

    @Override
    public synchronized CompletionStage<Long> offsetAt(Caller caller, String topic, int partition, Instant time) {
        return answer(partition, () -> partitions.get(partition).values().stream().filter(stored -> !stored.timestamp().isBefore(time))
                .map(StoredRecord::offset).findFirst().orElse(end(partition)));
    }

    @Override
    public CompletionStage<RecordPage> read(Caller caller, RecordQuery query) {
        beforeRead.run();
        return answer(query.partition(), () -> page(query));
    }

    private synchronized RecordPage page(RecordQuery query) {
        reads.add(query);
        if (query.from() < first(query.partition()) || query.from() > end(query.partition())) {
            throw new OperationException(1, "OFFSET_OUT_OF_RANGE", false, "There is no offset " + query.from());
        }
        long end = end(query.partition()) - heldBack;
        List<StoredRecord> records = partitions.get(query.partition()).tailMap(query.from()).values().stream().filter(stored -> stored.offset() < end)
                .limit(Math.min(pageSize, query.limit())).toList();
        return new RecordPage(records, records.isEmpty() ? end : records.get(records.size() - 1).offset() + 1, end);
    }

    private <T> CompletionStage<T> answer(int partition, Supplier<T> answer) {
        OperationException failure = failures.get(partition);
        return failure != null ? CompletableFuture.failedFuture(failure) : CompletableFuture.supplyAsync(answer);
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
