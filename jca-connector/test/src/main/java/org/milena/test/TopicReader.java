package org.milena.test;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.milena.cdi.Header;
import org.milena.cdi.ReceivedRecord;
import org.milena.test.bridge.BrokerException;
import org.milena.test.bridge.RawRecord;
import org.milena.test.bridge.RunningBroker;

/**
 * Reads the committed records of a topic from its beginning, and returns each of them once. The records of a partition keep their order, and
 * partitions are merged by timestamp. The topic need not exist yet. A reader joins no group, needs no closing, and is not thread-safe.
 *
 * @param <K> the type of the keys
 * @param <V> the type of the values
 */
public final class TopicReader<K, V> {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int LISTED_RECORDS = 10;
    private static final int SHOWN_BYTES = 200;

    private final TestBroker broker;
    private final String topic;
    private final Class<K> keyType;
    private final Class<V> valueType;
    private final List<Partition> partitions = new ArrayList<>();

    /** The records that have been fetched but not returned, and the offset after them. */
    private static final class Partition {
        private final Deque<RawRecord> fetched = new ArrayDeque<>();
        private long next;
    }

    TopicReader(TestBroker broker, String topic, Class<K> keyType, Class<V> valueType) {
        broker.formats().requireReadable(true, keyType);
        broker.formats().requireReadable(false, valueType);
        this.broker = broker;
        this.topic = topic;
        this.keyType = keyType;
        this.valueType = valueType;
    }

    /** Skips what has been written so far, for example by earlier tests. Returns this reader. */
    public TopicReader<K, V> skipExisting() {
        int count = findPartitions();
        for (int i = 0; i < count; i++) {
            partitions.get(i).fetched.clear();
            partitions.get(i).next = broker.running().offsets(topic, i).logEnd();
        }
        return this;
    }

    /** As {@link #await(int, Duration)}, for at most 30 seconds. */
    public List<ReceivedRecord<K, V>> await(int count) {
        return await(count, DEFAULT_TIMEOUT);
    }

    /**
     * Waits for the next records, and returns exactly {@code count} of them.
     *
     * @throws AssertionError if fewer arrive in time. Its message lists those that did
     */
    public List<ReceivedRecord<K, V>> await(int count, Duration timeout) {
        if (count < 1) {
            throw new IllegalArgumentException("The count must be positive, not " + count + ". To check for no records, use available().");
        }
        long start = System.nanoTime();
        while (fetch() < count) {
            if (Duration.ofNanos(System.nanoTime() - start).compareTo(timeout) >= 0) {
                throw new AssertionError(describeTimeout(count, timeout));
            }
            LockSupport.parkNanos(POLL_NANOS);
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("Interrupted while waiting for records in " + topic);
            }
        }
        return take(count);
    }

    /** Returns the further records that are committed now, without waiting. */
    public List<ReceivedRecord<K, V>> available() {
        return take(fetch());
    }

    private int findPartitions() {
        int count = broker.running().partitionCount(topic);
        while (partitions.size() < count) {
            partitions.add(new Partition());
        }
        return count;
    }

    /** Reads each partition to its last stable offset, and returns the number of records that can be taken. */
    private int fetch() {
        int count = findPartitions();
        try {
            for (int i = 0; i < count; i++) {
                fetch(i, partitions.get(i));
            }
        } catch (BrokerException e) {
            // The topic may be in the middle of its creation or deletion.
            if (!e.error().equals("UNKNOWN_TOPIC_OR_PARTITION")) {
                throw e;
            }
        }
        return partitions.stream().mapToInt(partition -> partition.fetched.size()).sum();
    }

    private void fetch(int number, Partition partition) {
        RunningBroker running = broker.running();
        RunningBroker.Offsets offsets = running.offsets(topic, number);
        if (partition.next < offsets.logStart() || partition.next > offsets.logEnd()) {
            partition.next = offsets.logStart();
        }
        while (partition.next < offsets.lastStable()) {
            RunningBroker.Page page = running.read(topic, number, partition.next);
            partition.fetched.addAll(page.records());
            if (page.next() <= partition.next) {
                return;
            }
            partition.next = page.next();
        }
    }

    private List<ReceivedRecord<K, V>> take(int count) {
        List<ReceivedRecord<K, V>> taken = new ArrayList<>();
        while (taken.size() < count) {
            RawRecord record = partitions.stream().map(partition -> partition.fetched).filter(fetched -> !fetched.isEmpty())
                    .min(Comparator.comparing(fetched -> fetched.getFirst().timestamp())).orElseThrow().removeFirst();
            taken.add(new ReceivedRecord<>(topic, record.partition(), record.offset(), record.timestamp(), convert(record, true, keyType),
                    convert(record, false, valueType),
                    record.headers().stream().map(header -> new Header(header.name(), header.value())).toList(), 1, record.deliveryTime()));
        }
        return List.copyOf(taken);
    }

    private <T> T convert(RawRecord record, boolean isKey, Class<T> type) {
        List<Map.Entry<String, byte[]>> headers = new ArrayList<>();
        record.headers().forEach(header -> headers.add(new SimpleImmutableEntry<>(header.name(), header.value())));
        try {
            return broker.formats().read(isKey, topic, headers, isKey ? record.key() : record.value(), type);
        } catch (RuntimeException e) {
            throw new AssertionError("Cannot read a " + type.getName() + " from " + describe(record) + ". " + e.getMessage(), e);
        }
    }

    private String describeTimeout(int count, Duration timeout) {
        List<RawRecord> found = partitions.stream().flatMap(partition -> partition.fetched.stream()).toList();
        StringBuilder message = new StringBuilder("Expected " + count + (count == 1 ? " record" : " records") + " in " + topic + " within "
                + timeout.toMillis() + " ms, but found " + found.size() + ".");
        int existing = findPartitions();
        if (existing == 0) {
            message.append(" The topic does not exist.");
        }
        for (int i = 0; i < existing; i++) {
            RunningBroker.Offsets offsets = broker.running().offsets(topic, i);
            if (offsets.lastStable() < offsets.logEnd()) {
                message.append(" An open transaction hides partition " + i + " from offset " + offsets.lastStable() + " on.");
            }
        }
        message.append(found.stream().limit(LISTED_RECORDS).map(record -> "\n  " + describe(record)).collect(Collectors.joining()));
        return found.size() > LISTED_RECORDS ? message + "\n  and " + (found.size() - LISTED_RECORDS) + " more" : message.toString();
    }

    private String describe(RawRecord record) {
        return topic + "-" + record.partition() + " at offset " + record.offset() + ": key " + show(record.key()) + ", value " + show(record.value());
    }

    private static String show(byte[] bytes) {
        if (bytes == null) {
            return "null";
        }
        String text = new String(bytes, 0, Math.min(bytes.length, SHOWN_BYTES), StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}", "?");
        return bytes.length > SHOWN_BYTES ? text + "... (" + bytes.length + " bytes)" : text;
    }
}
