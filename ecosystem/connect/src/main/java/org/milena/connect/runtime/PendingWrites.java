package org.milena.connect.runtime;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.connect.util.ConnectorTaskId;

/**
 * Notices that a task's records are not acknowledged. Connect's producers wait and retry for ever, for example for a topic that does not exist, and
 * the task stays {@code RUNNING} meanwhile. Kafka creates one instance for each producer of a connector, so they are found in a static set.
 */
public final class PendingWrites implements ProducerInterceptor<byte[], byte[]> {
    /** Longer than the election of a leader usually takes. */
    static final Duration BLOCKED_AFTER = Duration.ofSeconds(10);

    /** Connect's name of a task's thread is this and the task's id. Unlike the client id, a connector's config cannot change it. */
    private static final String TASK_THREAD = "task-thread-";
    private static final Set<PendingWrites> OF_TASKS = ConcurrentHashMap.newKeySet();

    private final Map<String, Pending> byTopic = new HashMap<>();
    private final LongSupplier nanoTime;
    private volatile String thread;

    public PendingWrites() {
        this(System::nanoTime);
    }

    PendingWrites(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** The topic for which a task of this worker has waited longest, if it counts as blocked. */
    public static Optional<Blocked> blocked(ConnectorTaskId task) {
        String name = TASK_THREAD + task;
        return OF_TASKS.stream().filter(writes -> name.equals(writes.thread)).flatMap(writes -> writes.waits().stream())
            .filter(wait -> wait.seconds() >= BLOCKED_AFTER.toSeconds()).max(Comparator.comparingLong(Blocked::seconds));
    }

    private synchronized List<Blocked> waits() {
        long now = nanoTime.getAsLong();
        return byTopic.entrySet().stream().map(topic -> new Blocked(topic.getKey(), TimeUnit.NANOSECONDS.toSeconds(now - topic.getValue().since)))
            .toList();
    }

    @Override
    public void configure(Map<String, ?> configs) {
        OF_TASKS.add(this);
    }

    @Override
    public synchronized ProducerRecord<byte[], byte[]> onSend(ProducerRecord<byte[], byte[]> record) {
        if (thread == null) {
            thread = Thread.currentThread().getName();
        }
        Pending pending = byTopic.computeIfAbsent(record.topic(), topic -> new Pending());
        if (pending.records++ == 0) {
            pending.since = nanoTime.getAsLong();
        }
        return record;
    }

    /** A failure ends the wait too: Connect reports it. */
    @Override
    public synchronized void onAcknowledgement(RecordMetadata metadata, Exception exception) {
        if (metadata != null) {
            byTopic.computeIfPresent(metadata.topic(), (topic, pending) -> {
                pending.since = nanoTime.getAsLong();
                return --pending.records == 0 ? null : pending;
            });
        }
    }

    @Override
    public void close() {
        OF_TASKS.remove(this);
    }

    /** A topic that has acknowledged none of a task's records for so many seconds. */
    public record Blocked(String topic, long seconds) {
    }

    /** The unacknowledged records of one topic, and the time of the last progress. */
    private static final class Pending {
        private long records;
        private long since;
    }
}
