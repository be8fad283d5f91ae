package org.milena.records;

import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.TopicOperations;

/** The records of a topic for one who waits for each answer, on a thread of his own. All methods throw {@link OperationException}. */
final class RecordSource {

    /** The broker answers within 40. */
    private static final int MAX_SECONDS = 45;
    private static final int QUICK_SECONDS = 5;

    private final RecordOperations records;
    private final TopicOperations topics;
    private final Caller caller;
    private final String topic;

    RecordSource(RecordOperations records, TopicOperations topics, Caller caller, String topic) {
        this.records = records;
        this.topics = topics;
        this.caller = caller;
        this.topic = topic;
    }

    List<Integer> partitions() throws InterruptedException {
        return await(topics.describe(caller, topic)).partitions().stream().map(TopicOperations.Partition::index).toList();
    }

    Offsets offsets(int partition) throws InterruptedException {
        return await(records.offsets(caller, topic, partition));
    }

    /** Asks for all of them at once. What can't be had within seconds is not in the map. */
    Map<Integer, Offsets> offsets(Collection<Integer> partitions) throws InterruptedException {
        Map<Integer, CompletionStage<Offsets>> asked = new LinkedHashMap<>();
        partitions.forEach(partition -> asked.put(partition, records.offsets(caller, topic, partition)));
        Map<Integer, Offsets> known = new LinkedHashMap<>();
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(QUICK_SECONDS);
        for (Map.Entry<Integer, CompletionStage<Offsets>> answer : asked.entrySet()) {
            try {
                known.put(answer.getKey(), await(answer.getValue(), end - System.nanoTime()));
            } catch (OperationException e) {
                known.remove(answer.getKey());
            }
        }
        return known;
    }

    long offsetAt(int partition, Instant time) throws InterruptedException {
        return await(records.offsetAt(caller, topic, partition, time));
    }

    /** Committed records. */
    RecordPage read(int partition, long from, int limit) throws InterruptedException {
        return await(records.read(caller, new RecordQuery(topic, partition, from, limit, true)));
    }

    private static <T> T await(CompletionStage<T> answer) throws InterruptedException {
        return await(answer, TimeUnit.SECONDS.toNanos(MAX_SECONDS));
    }

    private static <T> T await(CompletionStage<T> answer, long nanos) throws InterruptedException {
        try {
            return answer.toCompletableFuture().get(nanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() instanceof CompletionException && e.getCause().getCause() != null ? e.getCause().getCause() : e.getCause();
            throw cause instanceof OperationException failure ? failure : new OperationException(-1, "UNKNOWN_SERVER_ERROR", false, cause.toString());
        } catch (TimeoutException e) {
            throw new OperationException(7, "REQUEST_TIMED_OUT", true, "The broker does not answer");
        }
    }
}
