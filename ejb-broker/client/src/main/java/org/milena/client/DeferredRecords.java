package org.milena.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.milena.connector.OutboundRecord;

/** The records that a transaction appends only when it ends, in the order of their sends. Used by one thread at a time. */
final class DeferredRecords {

    static final int MAX_MEBIBYTES = 32;

    private static final long MAX_BYTES = (long) MAX_MEBIBYTES << 20;
    /** About what a record's objects take on the heap, so that the limit also holds for tiny records. */
    private static final int RECORD_OVERHEAD = 128;
    /** A queue's consumers fetch few records at a time, and the broker reads a whole batch for each fetch. */
    private static final int MAX_PORTION_BYTES = 128 << 10;

    /** Records that are sent together. */
    record Portion(Cluster sender, List<OutboundRecord> records) {
    }

    private record Entry(Cluster sender, OutboundRecord record, int size) {
    }

    private List<Entry> entries = new ArrayList<>(1);
    /** Those of the entries. */
    private final Set<String> topics = new HashSet<>(2);
    private long bytes;

    /** Adds a record that the caller does not change afterwards. Returns whether the limit is exceeded now. */
    boolean add(Cluster sender, OutboundRecord record) {
        keep(new Entry(sender, record, Batch.size(record, System.currentTimeMillis())));
        return bytes > MAX_BYTES;
    }

    private void keep(Entry entry) {
        entries.add(entry);
        topics.add(entry.record.topic());
        bytes += entry.size + RECORD_OVERHEAD;
    }

    /**
     * Adds copies of an application's records, after the checks that need no append.
     *
     * @throws ClientException          if a record cannot be sent, or the limit is exceeded
     * @throws IllegalArgumentException if a record names a partition that its topic does not have
     */
    void addCopies(Cluster sender, List<OutboundRecord> records) throws ClientException {
        Deadline deadline = Deadline.after(sender.config().deliveryTimeoutMs());
        for (OutboundRecord record : records) {
            Delivery.check(sender, record, deadline);
            if (add(sender, copy(record))) {
                throw ClientException.of("The records that wait for this transaction's commit exceed " + MAX_MEBIBYTES + " MiB. Use smaller"
                        + " transactions, or send, which appends at once", Errors.RECORD_LIST_TOO_LARGE);
            }
        }
    }

    private static OutboundRecord copy(OutboundRecord record) {
        OutboundRecord copy = OutboundRecord.to(record.topic()).key(copy(record.key())).value(copy(record.value()));
        record.partition().ifPresent(copy::partition);
        record.timestamp().ifPresent(copy::timestamp);
        record.deliveryTime().ifPresent(copy::deliveryTime);
        record.delay().ifPresent(copy::delay);
        record.headers().forEach(header -> copy.header(header.key(), copy(header.value())));
        return copy;
    }

    private static byte[] copy(byte[] bytes) {
        return bytes == null ? null : bytes.clone();
    }

    /** Removes and returns all records. */
    List<Portion> takeAll() {
        return portions(clear());
    }

    private List<Entry> clear() {
        List<Entry> all = entries;
        entries = new ArrayList<>(0);
        topics.clear();
        bytes = 0;
        return all;
    }

    /** Removes and returns the records that these later ones must not overtake: those of the same topics. */
    List<Portion> takeBefore(List<OutboundRecord> later) {
        if (topics.isEmpty()) {
            return List.of();
        }
        Set<String> shared = later.stream().map(OutboundRecord::topic).filter(topics::contains).collect(Collectors.toSet());
        if (shared.isEmpty()) {
            return List.of();
        }
        List<Entry> taken = new ArrayList<>();
        for (Entry entry : clear()) {
            if (shared.contains(entry.record.topic())) {
                taken.add(entry);
            } else {
                keep(entry);
            }
        }
        return portions(taken);
    }

    private static List<Portion> portions(List<Entry> entries) {
        List<Portion> portions = new ArrayList<>(1);
        Portion last = null;
        long lastBytes = 0;
        for (Entry entry : entries) {
            if (last == null || last.sender != entry.sender || lastBytes + entry.size > MAX_PORTION_BYTES) {
                last = new Portion(entry.sender, new ArrayList<>());
                lastBytes = 0;
                portions.add(last);
            }
            last.records.add(entry.record);
            lastBytes += entry.size;
        }
        return portions;
    }
}
