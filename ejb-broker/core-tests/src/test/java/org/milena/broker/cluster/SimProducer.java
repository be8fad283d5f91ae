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
 * An idempotent producer of one partition, as Kafka's: several batches are under way; what fails, or is not answered, is sent again in its order and
 * one at a time, to whichever broker leads then.
 */
final class SimProducer {

    private static final int MOST_UNDER_WAY = 3;
    private static final long PATIENCE_NANOS = 1_000_000_000L;

    private static final class Batch {
        private final int sequence;
        private long sentNanos;
        private boolean underWay;
        private boolean acknowledged;

        private Batch(int sequence) {
            this.sequence = sequence;
        }
    }

    private final long id;
    private final Deque<Batch> open = new ArrayDeque<>();
    private int next;
    /** A leader who has nothing of this producer takes any number as its first: what is under way at the one before comes first. */
    private int lastEpoch;

    SimProducer(long id) {
        this.id = id;
    }

    /** Whether all that was sent is acknowledged. */
    boolean isDone() {
        forgetAcknowledged();
        return open.isEmpty();
    }

    /** All that must be in the log, in this order. */
    List<String> sent() {
        List<String> all = new ArrayList<>();
        for (int sequence = 0; sequence < next; sequence++) {
            all.add(value(sequence));
        }
        return all;
    }

    boolean isOurs(String value) {
        return value.startsWith("p" + id + "-");
    }

    private String value(int sequence) {
        return "p" + id + "-" + sequence;
    }

    /** @param more a new batch is sent, unless some must be sent again before */
    void send(Partition leader, long nowNanos, boolean more) {
        forgetAcknowledged();
        open.forEach(batch -> batch.underWay &= nowNanos - batch.sentNanos < PATIENCE_NANOS);
        if (open.stream().anyMatch(batch -> !batch.underWay && !batch.acknowledged)) {
            Batch first = open.peek();
            if (!first.underWay) {
                send(leader, first, nowNanos);
            }
        } else if (more && open.size() < MOST_UNDER_WAY && (open.isEmpty() || leader.leaderEpoch() == lastEpoch)) {
            Batch batch = new Batch(next++);
            open.add(batch);
            send(leader, batch, nowNanos);
        }
    }

    private void send(Partition leader, Batch batch, long nowNanos) {
        batch.underWay = true;
        batch.sentNanos = nowNanos;
        lastEpoch = leader.leaderEpoch();
        SimpleRecord record = new SimpleRecord(value(batch.sequence).getBytes(StandardCharsets.UTF_8));
        try {
            leader.append(MemoryRecords.withIdempotentRecords(Compression.NONE, id, (short) 0, batch.sequence, record).buffer(),
                    AppendOrigin.CLIENT, -1,
                    error -> {
                        batch.acknowledged |= error == null;
                        batch.underWay = false;
                    });
        } catch (ApiException refused) {
            batch.underWay = false;
        }
    }

    private void forgetAcknowledged() {
        while (!open.isEmpty() && open.peek().acknowledged) {
            open.poll();
        }
    }
}
