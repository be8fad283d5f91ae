package org.milena.broker.share;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Appends dead letters to their topic, wherever its leader is. */
@FunctionalInterface
public interface DeadLetterProducer {

    /**
     * Does not block. The future completes when the records are committed to the ISR.
     *
     * @param sourcePartition the partition from which the records come, which determines the one that they go to
     */
    CompletableFuture<Void> produce(String topic, int sourcePartition, MemoryRecords records);
}
