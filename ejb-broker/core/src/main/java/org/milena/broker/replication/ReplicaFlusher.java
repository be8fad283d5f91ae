package org.milena.broker.replication;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;

/** Asks the followers of a partition that this broker leads to flush their logs. Never blocks. */
@FunctionalInterface
public interface ReplicaFlusher {

    /**
     * Asks one follower to flush all records before {@code endOffset}.
     *
     * @return fails unless the follower is in this leader epoch, knows no later one, and has all those records on disk
     */
    CompletableFuture<Void> flush(int broker, Uuid topicId, int partition, int leaderEpoch, long endOffset);
}
