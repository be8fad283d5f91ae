package org.milena.broker.share;

import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Uuid;
import org.milena.protocol.jms.JmsFields;
import org.milena.protocol.selector.Selector;
import org.milena.protocol.selector.SelectorInput;
import org.milena.protocol.selector.SelectorLimitException;

/** What decides about the delivery of consecutive records of one batch: their keys, times and priorities, and a selector's verdict. */
final class InspectedRecords {

    /** Bounds the memory for a compressed batch, and the time for which the share-partition's monitor is held. */
    private static final int MAX_RECORDS = 20_000;
    private static final int RECORDS_PER_TIME_CHECK = 64;
    private static final int CELLS = 5;

    private final long firstOffset;
    private final BitSet keyed = new BitSet();
    private final BitSet matching = new BitSet();
    /** For each record, its offset, key hash, due time, priority and expiration time. */
    private long[] cells = new long[16 * CELLS];
    private int size;
    private long lastOffset;
    private int selectorFailures;

    /** An empty range, to which {@link #add} adds. */
    InspectedRecords(long firstOffset, long lastOffset) {
        this.firstOffset = firstOffset;
        this.lastOffset = lastOffset;
    }

    /**
     * Reads the records of a batch from an offset on. The result ends before the batch does if there are many, or if time is up.
     *
     * @param selector null for none
     */
    static InspectedRecords read(BatchRecords batch, Uuid topicId, int partition, long firstOffset, long lastOffset, Selector selector,
            BooleanSupplier timeIsUp) throws IOException {
        InspectedRecords records = new InspectedRecords(firstOffset, lastOffset);
        while (batch.next()) {
            if (batch.offset() < firstOffset) {
                continue;
            }
            if (records.size == MAX_RECORDS || records.size > 0 && records.size % RECORDS_PER_TIME_CHECK == 0 && timeIsUp.getAsBoolean()) {
                records.lastOffset = batch.offset() - 1;
                break;
            }
            batch.read(selector != null);
            boolean matches = selector != null && records.test(selector, batch.selectorInput(topicId, partition));
            records.add(batch.offset(), batch.hasKey(), batch.keyHash(), batch.dueMs(), matches);
            records.setJmsFields(batch.priority(), batch.expirationMs());
        }
        return records;
    }

    /** A record that is too costly to decide does not match. It stays for a member with another selector, or for an operator. */
    private boolean test(Selector selector, SelectorInput record) {
        try {
            selectorFailures += record == null ? 1 : 0;
            return record != null && selector.matches(record);
        } catch (SelectorLimitException e) {
            selectorFailures++;
            return false;
        }
    }

    void add(long offset, boolean hasKey, long keyHash, long dueMs, boolean matches) {
        if (cells.length == size * CELLS) {
            cells = Arrays.copyOf(cells, 2 * cells.length);
        }
        cells[size * CELLS] = offset;
        cells[size * CELLS + 1] = keyHash;
        cells[size * CELLS + 2] = dueMs;
        keyed.set(size, hasKey);
        matching.set(size++, matches);
        setJmsFields(JmsFields.DEFAULT_PRIORITY, 0);
    }

    /** For the record that was added last. */
    private void setJmsFields(int priority, long expirationMs) {
        cells[(size - 1) * CELLS + 3] = priority;
        cells[(size - 1) * CELLS + 4] = expirationMs;
    }

    long firstOffset() {
        return firstOffset;
    }

    /** Inclusive. An offset in the range that has no record was removed by compaction. */
    long lastOffset() {
        return lastOffset;
    }

    int size() {
        return size;
    }

    long offset(int index) {
        return cells[index * CELLS];
    }

    boolean hasKey(int index) {
        return keyed.get(index);
    }

    long keyHash(int index) {
        return cells[index * CELLS + 1];
    }

    /** See {@link BatchRecords#dueMs}. */
    long dueMs(int index) {
        return cells[index * CELLS + 2];
    }

    int priority(int index) {
        return (int) cells[index * CELLS + 3];
    }

    /** See {@link BatchRecords#expirationMs}. */
    long expirationMs(int index) {
        return cells[index * CELLS + 4];
    }

    /** Negative if the record at this offset was not inspected. */
    int indexOf(long offset) {
        int low = 0;
        int high = size - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            if (offset(middle) == offset) {
                return middle;
            } else if (offset(middle) < offset) {
                low = middle + 1;
            } else {
                high = middle - 1;
            }
        }
        return -1;
    }

    boolean matches(int index) {
        return matching.get(index);
    }

    int selectorFailures() {
        return selectorFailures;
    }
}
