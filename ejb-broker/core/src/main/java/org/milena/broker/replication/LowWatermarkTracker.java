package org.milena.broker.replication;

import java.util.Collection;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Tracks the log start offsets of one partition's followers, and holds the DeleteRecords requests that wait for the low watermark to reach their
 * offset. Thread-safe; nothing blocks.
 */
final class LowWatermarkTracker {

    private record Waiter(long offset, long deadlineNanos, CompletableFuture<Long> result) {
    }

    private final Map<Integer, Long> logStartOffsets = new ConcurrentHashMap<>();
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();

    void updateLogStartOffset(int follower, long logStartOffset) {
        Long previous = logStartOffsets.get(follower);
        if (previous == null || previous != logStartOffset) {
            logStartOffsets.put(follower, logStartOffset);
        }
    }

    /** The log start offset that the follower last reported; 0 if it has reported none. */
    long logStartOffset(int follower) {
        return logStartOffsets.getOrDefault(follower, 0L);
    }

    boolean hasWaiters() {
        return !waiters.isEmpty();
    }

    /** The lowest log start offset of the leader and these followers. A follower that has not reported yet may still have all records. */
    long lowWatermark(Collection<Integer> followers, long leaderLogStartOffset) {
        long lowest = leaderLogStartOffset;
        for (int follower : followers) {
            lowest = Math.min(lowest, logStartOffset(follower));
        }
        return lowest;
    }

    /**
     * Returns a future that {@link #completeWaiters} completes with the low watermark once that has reached {@code offset}, or fails after the
     * deadline.
     */
    CompletableFuture<Long> await(long offset, long deadlineNanos) {
        Waiter waiter = new Waiter(offset, deadlineNanos, new CompletableFuture<>());
        waiters.add(waiter);
        return waiter.result;
    }

    /** @param endReason why this broker is no longer the leader, which fails all waiters; null while it is the leader */
    void completeWaiters(long lowWatermark, long nowNanos, ApiException endReason) {
        waiters.removeIf(waiter -> {
            if (endReason != null) {
                return waiter.result.completeExceptionally(endReason);
            }
            if (lowWatermark >= waiter.offset) {
                return waiter.result.complete(lowWatermark);
            }
            return nowNanos - waiter.deadlineNanos >= 0
                    && waiter.result.completeExceptionally(new TimeoutException("Not all in-sync replicas deleted the records in time"));
        });
    }
}
