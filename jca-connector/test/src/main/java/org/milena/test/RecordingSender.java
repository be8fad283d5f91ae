package org.milena.test;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.milena.cdi.OutgoingRecord;
import org.milena.cdi.RecordPosition;
import org.milena.cdi.SendException;
import org.milena.cdi.Sender;

/**
 * A {@link Sender} that keeps its records in memory, to test a bean without a broker. It refuses the objects that a real sender cannot
 * serialize, but keeps the objects themselves, and knows no transactions: {@code sendOnCommit} records at once. A record without a partition is
 * placed in partition 0. Thread-safe.
 *
 * @param <V> the type of the values
 */
public final class RecordingSender<V> implements Sender<V> {

    private final String topic;
    private final Formats formats;
    private final List<OutgoingRecord<V>> records = new ArrayList<>();
    private final Map<Integer, Long> logEndOffsets = new HashMap<>();
    private SendException failure;
    private boolean failsOnce;

    /** The returned positions name the topic {@code test}. */
    public RecordingSender() {
        this("test");
    }

    /** @param topic the topic of the returned positions */
    public RecordingSender(String topic) {
        this(topic, Formats.DEFAULT);
    }

    /** @param formats those of the real sender, which decide what it refuses */
    public RecordingSender(String topic, Formats formats) {
        this.topic = Objects.requireNonNull(topic, "topic");
        this.formats = Objects.requireNonNull(formats, "formats");
    }

    @Override
    public synchronized List<RecordPosition> sendAll(List<? extends OutgoingRecord<? extends V>> batch) {
        SendException thrown = failure;
        if (thrown != null) {
            failure = failsOnce ? null : thrown;
            throw thrown;
        }
        for (OutgoingRecord<? extends V> record : batch) {
            formats.check(true, topic, record.key());
            formats.check(false, topic, record.value());
        }
        List<RecordPosition> positions = new ArrayList<>();
        for (OutgoingRecord<? extends V> record : List.copyOf(batch)) {
            records.add(new OutgoingRecord<>(record.key(), record.value(), record.headers(), record.partition(), record.timestamp(),
                    record.deliveryTime(), record.delay()));
            int partition = Objects.requireNonNullElse(record.partition(), 0);
            positions.add(new RecordPosition(topic, partition, logEndOffsets.merge(partition, 1L, Long::sum) - 1,
                    Objects.requireNonNullElseGet(record.timestamp(), Instant::now)));
        }
        return List.copyOf(positions);
    }

    /** Returns the records of all successful sends, in their order. */
    public synchronized List<OutgoingRecord<V>> records() {
        return List.copyOf(records);
    }

    /** Returns the values of {@link #records}, with null for a tombstone. */
    public List<V> values() {
        return records().stream().map(OutgoingRecord::value).toList();
    }

    /** Makes the next send throw this exception and record nothing. */
    public synchronized void failNext(SendException exception) {
        failure = Objects.requireNonNull(exception, "exception");
        failsOnce = true;
    }

    /** Makes every send throw this exception and record nothing, until {@link #reset}. */
    public synchronized void failAlways(SendException exception) {
        failure = Objects.requireNonNull(exception, "exception");
        failsOnce = false;
    }

    /** Forgets the records, their offsets and any pending failure. */
    public synchronized void reset() {
        records.clear();
        logEndOffsets.clear();
        failure = null;
    }
}
