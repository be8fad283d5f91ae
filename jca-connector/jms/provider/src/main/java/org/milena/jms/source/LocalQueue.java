package org.milena.jms.source;

import jakarta.jms.JMSException;
import jakarta.jms.ResourceAllocationException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.milena.client.ConsumedRecord;

/** The records of a plain subscriber or a temporary queue, in memory. Thread-safe; callbacks run without the monitor. */
final class LocalQueue implements TailReceiver.Sink {

    private static final Logger LOG = System.getLogger(LocalQueue.class.getName());

    /** As for queues. There is no dead-letter topic. */
    private static final int DELIVERY_LIMIT = 10;

    /** Nothing is fetched for a plain subscriber while so much waits. */
    private static final long ENOUGH_BYTES = 1 << 20;

    /** A temporary destination shares its topic with others, so it cannot pause. It discards what exceeds this, and reports that. */
    private static final long MAX_BYTES = 256 << 20;

    /** The destination of all records of a plain subscriber. */
    static final String WHOLE_TOPIC = "";

    private final String description;
    private final Runnable onRoom;
    private final NavigableMap<Long, Receipt> ready = new TreeMap<>();
    /** For each reader, the sequence up to which no record passes its filter. */
    private final Map<LocalSource, Long> cursors = new HashMap<>();
    private final Set<LocalSource> waiters = new LinkedHashSet<>();
    private long sequence;
    private long bytes;
    private Supplier<JMSException> failure;

    /**
     * @param description begins a sentence
     * @param onRoom      runs when {@link #hasRoom} has become true, with the monitor
     */
    LocalQueue(String description, Runnable onRoom) {
        this.description = description;
        this.onRoom = onRoom;
    }

    /** A queue for a temporary destination, whose topic is read whether or not it has room. */
    LocalQueue(String description) {
        this(description, () -> { });
    }

    @Override
    public String destinationOf(ConsumedRecord record) {
        return WHOLE_TOPIC;
    }

    @Override
    public void add(Uuid topicId, ConsumedRecord record) {
        synchronized (this) {
            if (bytes < MAX_BYTES) {
                put(new Receipt(null, topicId, record, 1, null, ++sequence));
            } else {
                setFailure(() -> new ResourceAllocationException(description + " has discarded messages, because more than " + (MAX_BYTES >> 20)
                        + " MiB were not consumed"));
            }
        }
        wakeWaiters();
    }

    private void put(Receipt receipt) {
        ready.put(receipt.sequence(), receipt);
        bytes += receipt.record().sizeInMemory();
    }

    @Override
    public void failed(ConsumedRecord record, Supplier<JMSException> cause) {
        setFailure(cause);
        wakeWaiters();
    }

    private synchronized void setFailure(Supplier<JMSException> cause) {
        if (failure == null) {
            failure = cause;
            LOG.log(Level.WARNING, description + " has a failure, which its next receive reports: " + cause.get().getMessage());
        }
    }

    @Override
    public synchronized boolean hasRoom() {
        return bytes < ENOUGH_BYTES;
    }

    /** Returns null, and registers the reader as waiting, if no record passes its filter. */
    synchronized Receipt take(LocalSource reader, Predicate<Receipt> filter) throws JMSException {
        if (failure != null) {
            JMSException reported = failure.get();
            failure = null;
            waiters.add(reader); // a listener that has had this failure before does not poll again by itself
            throw reported;
        }
        for (Receipt each : ready.tailMap(cursors.getOrDefault(reader, 0L), false).values()) {
            if (filter.test(each)) {
                ready.remove(each.sequence());
                boolean wasFull = !hasRoom();
                bytes -= each.record().sizeInMemory();
                if (wasFull && hasRoom()) {
                    onRoom.run();
                }
                return new Receipt(reader, each.topicId(), each.record(), each.deliveryCount(), null, each.sequence());
            }
            cursors.put(reader, each.sequence());
        }
        waiters.add(reader);
        return null;
    }

    void redeliver(List<Receipt> receipts, boolean counted) {
        synchronized (this) {
            for (Receipt each : receipts) {
                if (counted && each.deliveryCount() >= DELIVERY_LIMIT) {
                    LOG.log(Level.ERROR, description + " discards " + each.record() + " after " + DELIVERY_LIMIT + " failed deliveries");
                } else {
                    put(new Receipt(null, each.topicId(), each.record(), each.deliveryCount() + (counted ? 1 : 0), null, each.sequence()));
                    cursors.replaceAll((reader, cursor) -> Math.min(cursor, each.sequence() - 1));
                }
            }
        }
        wakeWaiters();
    }

    synchronized List<Receipt> snapshot() {
        return List.copyOf(ready.values());
    }

    synchronized void cancel(LocalSource reader) {
        waiters.remove(reader);
    }

    synchronized void forget(LocalSource reader) {
        waiters.remove(reader);
        cursors.remove(reader);
    }

    private void wakeWaiters() {
        List<LocalSource> woken;
        synchronized (this) {
            woken = waiters.isEmpty() ? List.of() : List.copyOf(waiters);
            waiters.clear();
        }
        woken.forEach(LocalSource::wake);
    }
}
