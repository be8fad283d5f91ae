package org.milena.broker.handler.produce;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.validate.BatchCursor;

/**
 * Keeps the order of a new idempotent producer whose first batch got a retriable error. The log accepts any sequence number from a producer that it
 * does not know, so a batch that is already in flight would overtake the first one, and the retry would then be out of order. It is thread-safe.
 */
final class DeferredFirstBatches {

    /** Longer than five requests in flight can wait for schema validation. An entry must expire, because the retry may go to another leader. */
    private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_ENTRIES = 10_000;

    private final LongSupplier nanoTime;
    /** When each first batch was refused, oldest first. */
    private final Map<Key, Long> refusedAt = new LinkedHashMap<>();
    private volatile boolean any;

    /** @param topicHash stands for the topic, because the name of an unknown one can be long */
    private record Key(int topicHash, int partition, long producerId, short epoch) {

        static Key of(TopicProduceData topic, PartitionProduceData data, BatchCursor batch) {
            return new Key(Objects.hash(topic.name(), topic.topicId()), data.index(), batch.producerId(), batch.producerEpoch());
        }
    }

    DeferredFirstBatches(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Must be called for each batch that was not appended, unless the log has noted its sequence number. */
    void refused(TopicProduceData topic, PartitionProduceData data, Throwable error) {
        BatchCursor batch = idempotentBatch(data);
        if (batch != null && batch.baseSequence() == 0) {
            update(Key.of(topic, data, batch), error instanceof RetriableException);
        }
    }

    /**
     * Must be called just before the append, on the partition's thread.
     *
     * @throws NotEnoughReplicasException if the batch would overtake its producer's first one. All clients retry after this error
     */
    void requireOrder(TopicProduceData topic, PartitionProduceData data, PartitionLog log) {
        BatchCursor batch = any ? idempotentBatch(data) : null;
        if (batch == null) {
            return;
        }
        Key key = Key.of(topic, data, batch);
        boolean logChecksOrder = log.lastEpoch(batch.producerId()) >= 0;
        if (batch.baseSequence() == 0 || logChecksOrder) {
            update(key, false);
        } else if (isDeferred(key)) {
            throw new NotEnoughReplicasException("The producer's first batch must be retried before this one");
        }
    }

    /** Null if there is no batch with a producer id. */
    private static BatchCursor idempotentBatch(PartitionProduceData data) {
        if (!(data.records() instanceof MemoryRecords records)) {
            return null;
        }
        BatchCursor batch = new BatchCursor().reset(records.buffer());
        return batch.next() && batch.hasProducerId() ? batch : null;
    }

    private synchronized void update(Key key, boolean isDeferred) {
        refusedAt.remove(key);
        if (isDeferred) {
            refusedAt.put(key, nanoTime.getAsLong());
        }
        expire();
    }

    private synchronized boolean isDeferred(Key key) {
        expire();
        return refusedAt.containsKey(key);
    }

    private void expire() {
        long now = nanoTime.getAsLong();
        for (var times = refusedAt.values().iterator(); times.hasNext(); times.remove()) {
            if (now - times.next() <= HOLD_NANOS && refusedAt.size() <= MAX_ENTRIES) {
                break;
            }
        }
        any = !refusedAt.isEmpty();
    }
}
