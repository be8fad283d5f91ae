package org.milena.jms.source;

import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationException;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.ConsumedRecord;
import org.milena.client.TopicTail;
import org.milena.jms.error.JmsErrors;

/** Passes each record from the end of a topic on to a sink, when its delivery time has come. The thread of {@link Tails} drives it. */
final class TailReceiver implements TopicTail.Listener {

    /** Delayed records beyond this are discarded and reported. */
    private static final long MAX_DELAYED_BYTES = 64 << 20;

    /** Takes the records. It is called on a thread that all tails share, and must not block. */
    interface Sink {

        /** The destination that the record is for; null if that has no consumers in this sink. */
        String destinationOf(ConsumedRecord record);

        void add(Uuid topicId, ConsumedRecord record);

        /** @param record the one that is lost; null if the failure concerns all consumers */
        void failed(ConsumedRecord record, Supplier<JMSException> failure);

        /** Whether its consumers need more. */
        boolean hasRoom();
    }

    private record Delayed(long dueMs, long sequence, Uuid topicId, ConsumedRecord record) {
    }

    private final String topic;
    private final Sink sink;
    private final Queue<Delayed> delayed = new PriorityQueue<>(Comparator.comparingLong(Delayed::dueMs).thenComparingLong(Delayed::sequence));
    /** The consumers that wait for this to catch up. */
    private final Set<Runnable> probes = ConcurrentHashMap.newKeySet();
    private final TopicTail tail;
    private long delayedBytes;
    private long sequence;

    /** Finds the topic's end. */
    TailReceiver(Cluster cluster, String topic, Sink sink) throws ClientException {
        this.topic = topic;
        this.sink = sink;
        this.tail = new TopicTail(cluster, topic, this);
    }

    TopicTail tail() {
        return tail;
    }

    /** The callback runs once, after the next poll. */
    void onProgress(Runnable callback) {
        probes.add(callback);
    }

    /** Passes on the delayed records that are due, and wakes the probes. Returns the milliseconds until the next record is due. */
    long afterPoll() {
        long nowMs = System.currentTimeMillis();
        while (!delayed.isEmpty() && delayed.peek().dueMs <= nowMs) {
            Delayed due = delayed.remove();
            delayedBytes -= due.record.sizeInMemory();
            sink.add(due.topicId, due.record);
        }
        for (Runnable probe : probes) {
            probes.remove(probe);
            probe.run();
        }
        return delayed.isEmpty() ? Long.MAX_VALUE : delayed.peek().dueMs - nowMs;
    }

    /** Reports that nothing reads the topic for it. */
    void abandon() {
        sink.failed(null, () -> new JMSException("The thread that reads " + topic + " has ended. Create the consumer again"));
    }

    @Override
    public boolean hasRoom() {
        return sink.hasRoom();
    }

    @Override
    public String destinationOf(ConsumedRecord record) {
        return sink.destinationOf(record);
    }

    @Override
    public void read(Uuid topicId, ConsumedRecord record) {
        Instant due = record.deliveryTime();
        if (due == null || due.toEpochMilli() <= System.currentTimeMillis()) {
            sink.add(topicId, record);
        } else if (delayedBytes < MAX_DELAYED_BYTES) {
            delayedBytes += record.sizeInMemory();
            delayed.add(new Delayed(due.toEpochMilli(), sequence++, topicId, record));
        } else {
            sink.failed(record, () -> new ResourceAllocationException("Delayed messages of " + topic + " were discarded, because more than "
                    + (MAX_DELAYED_BYTES >> 20) + " MiB wait in memory. Use a queue or a named subscription, where they wait in the broker"));
        }
    }

    @Override
    public void failed(ClientException cause) {
        if (!cause.isTemporary()) {
            sink.failed(null, () -> JmsErrors.of(cause));
        }
    }
}
