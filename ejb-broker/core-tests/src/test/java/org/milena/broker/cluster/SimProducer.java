package org.milena.broker.cluster;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.Partition;

/**
 * An idempotent producer of one partition, with one record per batch. Like Kafka's producer, it keeps several batches in flight, and retries failed
 * or timed-out batches in order, one at a time, on the current leader. It appends directly to the leader's {@link Partition} with {@code acks=all},
 * bypassing the simulated network.
 */
final class SimProducer {

    private static final int MAX_IN_FLIGHT = 3;
    private static final long REQUEST_TIMEOUT_NANOS = 1_000_000_000L;

    private static final class Batch {
        private final int sequence;
        private long sentNanos;
        private boolean inFlight;
        private boolean acknowledged;

        private Batch(int sequence) {
            this.sequence = sequence;
        }
    }

    private final long producerId;
    private final Deque<Batch> pending = new ArrayDeque<>();
    private int nextSequence;
    /**
     * The leader epoch of the last send. A leader without state for this producer accepts any sequence number as the first, so the producer sends no
     * new batch to a new leader while earlier batches are pending.
     */
    private int lastLeaderEpoch;

    SimProducer(long producerId) {
        this.producerId = producerId;
    }

    /** Whether all batches have been acknowledged. */
    boolean isDone() {
        removeAcknowledged();
        return pending.isEmpty();
    }

    /** The values sent so far. The log must eventually contain each of them exactly once, in this order. */
    List<String> sentValues() {
        List<String> values = new ArrayList<>();
        for (int sequence = 0; sequence < nextSequence; sequence++) {
            values.add(value(sequence));
        }
        return values;
    }

    boolean isOwnValue(String value) {
        return value.startsWith("p" + producerId + "-");
    }

    private String value(int sequence) {
        return "p" + producerId + "-" + sequence;
    }

    /**
     * Sends at most one batch. If any batch needs a retry, only the oldest pending batch can be sent.
     *
     * @param maySendNew whether a new batch may be sent if none needs a retry
     */
    void send(Partition leader, long nowNanos, boolean maySendNew) {
        removeAcknowledged();
        pending.forEach(batch -> batch.inFlight &= nowNanos - batch.sentNanos < REQUEST_TIMEOUT_NANOS);
        if (pending.stream().anyMatch(batch -> !batch.inFlight && !batch.acknowledged)) {
            Batch first = pending.peek();
            if (!first.inFlight) {
                send(leader, first, nowNanos);
            }
        } else if (maySendNew && pending.size() < MAX_IN_FLIGHT && (pending.isEmpty() || leader.leaderEpoch() == lastLeaderEpoch)) {
            Batch batch = new Batch(nextSequence++);
            pending.add(batch);
            send(leader, batch, nowNanos);
        }
    }

    private void send(Partition leader, Batch batch, long nowNanos) {
        batch.inFlight = true;
        batch.sentNanos = nowNanos;
        lastLeaderEpoch = leader.leaderEpoch();
        SimpleRecord record = new SimpleRecord(value(batch.sequence).getBytes(StandardCharsets.UTF_8));
        try {
            leader.append(MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) 0, batch.sequence, record).buffer(),
                    AppendOrigin.CLIENT, -1,
                    error -> {
                        batch.acknowledged |= error == null;
                        batch.inFlight = false;
                    });
        } catch (ApiException rejected) {
            batch.inFlight = false;
        }
    }

    private void removeAcknowledged() {
        while (!pending.isEmpty() && pending.peek().acknowledged) {
            pending.poll();
        }
    }
}
