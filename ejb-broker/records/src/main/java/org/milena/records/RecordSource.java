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
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.TopicOperations;

/** A blocking wrapper around a {@link TopicReader} that reads committed records. All methods report failures as {@link OperationException}. */
final class RecordSource {

    /** Longer than the broker's own request timeout of 40 seconds. */
    private static final int TIMEOUT_SECONDS = 45;
    private static final int OFFSETS_TIMEOUT_SECONDS = 5;
    private static final String OUT_OF_RANGE = "OFFSET_OUT_OF_RANGE";

    private final TopicReader reader;

    RecordSource(RecordOperations records, TopicOperations topics, Caller caller, String topic) {
        this.reader = new TopicReader(topics, records, caller, topic, true);
    }

    List<Integer> partitions() throws InterruptedException {
        return await(reader.partitions());
    }

    Offsets offsets(int partition) throws InterruptedException {
        return await(reader.offsets(partition));
    }

    /** Requests the offsets of all partitions concurrently. Partitions whose request fails or takes more than a few seconds are omitted. */
    Map<Integer, Offsets> offsets(Collection<Integer> partitions) throws InterruptedException {
        Map<Integer, CompletionStage<Offsets>> requests = new LinkedHashMap<>();
        partitions.forEach(partition -> requests.put(partition, reader.offsets(partition)));
        Map<Integer, Offsets> offsetsByPartition = new LinkedHashMap<>();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(OFFSETS_TIMEOUT_SECONDS);
        for (Map.Entry<Integer, CompletionStage<Offsets>> request : requests.entrySet()) {
            try {
                offsetsByPartition.put(request.getKey(), await(request.getValue(), deadline - System.nanoTime()));
            } catch (OperationException e) {
                offsetsByPartition.remove(request.getKey());
            }
        }
        return offsetsByPartition;
    }

    long offsetAt(int partition, Instant time) throws InterruptedException {
        return await(reader.offsetAt(partition, time));
    }

    RecordPage read(int partition, long from, int limit) throws InterruptedException {
        return await(reader.read(partition, from, limit));
    }

    /** Reads the cursor's next page. Records that were deleted in the meantime are skipped. */
    List<StoredRecord> read(PartitionCursor cursor) throws InterruptedException {
        try {
            return cursor.advance(read(cursor.partition(), cursor.fetchOffset(), cursor.fetchLimit()));
        } catch (OperationException e) {
            if (!e.error().equals(OUT_OF_RANGE)) {
                throw e;
            }
            cursor.skipTo(offsets(cursor.partition()).first());
            return List.of();
        }
    }

    private static <T> T await(CompletionStage<T> stage) throws InterruptedException {
        return await(stage, TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS));
    }

    private static <T> T await(CompletionStage<T> stage, long timeoutNanos) throws InterruptedException {
        try {
            return stage.toCompletableFuture().get(timeoutNanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() instanceof CompletionException && e.getCause().getCause() != null ? e.getCause().getCause() : e.getCause();
            throw cause instanceof OperationException failure ? failure : new OperationException(-1, "UNKNOWN_SERVER_ERROR", false, cause.toString());
        } catch (TimeoutException e) {
            throw new OperationException(7, "REQUEST_TIMED_OUT", true, "The broker did not respond in time. Try again");
        }
    }
}
