package org.milena.broker.share;

import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.Uuid;
import org.milena.protocol.jms.JmsFields;
import org.milena.protocol.selector.Equality;
import org.milena.protocol.selector.Selector;
import org.milena.protocol.selector.SelectorInput;
import org.milena.protocol.selector.SelectorLimitException;

/** What decides about the delivery of consecutive records of one batch: their keys, times and priorities, and a selector's verdict. */
final class InspectedRecords {

    /** Bounds the memory for a compressed batch, and the time for which the share-partition's monitor is held. */
    private static final int MAX_RECORDS = 20_000;
    private static final int RECORDS_PER_TIME_CHECK = 64;
    private static final int CELLS = 5;

    /**
     * What a read wants to know besides the keys, times and priorities.
     *
     * @param selector     the member's; null for none
     * @param indexedNames the headers and properties that have a {@link SelectorIndex}
     */
    record Criteria(Selector selector, SubscriptionFilter filter, List<String> indexedNames) {

        static final Criteria NONE = new Criteria(null, SubscriptionFilter.NONE, List.of());

        boolean needsHeaders() {
            return selector != null || filter.needsHeaders() || !indexedNames.isEmpty();
        }
    }

    private final long firstOffset;
    private final List<String> indexedNames;
    private final int width;
    private final BitSet keyed = new BitSet();
    private final BitSet matching = new BitSet();
    /** For each record, its offset, key hash, due time, priority, expiration time, and a hash for each indexed name. */
    private long[] cells;
    private int size;
    private long lastOffset;
    private int selectorFailures;

    /** An empty range, to which {@link #add} adds. */
    InspectedRecords(long firstOffset, long lastOffset) {
        this(firstOffset, lastOffset, List.of());
    }

    private InspectedRecords(long firstOffset, long lastOffset, List<String> indexedNames) {
        this.indexedNames = indexedNames;
        this.width = CELLS + indexedNames.size();
        this.cells = new long[16 * width];
        this.firstOffset = firstOffset;
        this.lastOffset = lastOffset;
    }

    /** Reads the records of a batch from an offset on. The result ends before the batch does if there are many, or if time is up. */
    static InspectedRecords read(BatchRecords batch, Uuid topicId, int partition, long firstOffset, long lastOffset, Criteria criteria,
            BooleanSupplier timeIsUp) throws IOException {
        InspectedRecords records = new InspectedRecords(firstOffset, lastOffset, criteria.indexedNames());
        boolean needsHeaders = criteria.needsHeaders();
        int count = 0;
        while (batch.next()) {
            if (batch.offset() < firstOffset) {
                continue;
            }
            if (count == MAX_RECORDS || count > 0 && count % RECORDS_PER_TIME_CHECK == 0 && timeIsUp.getAsBoolean()) {
                records.lastOffset = batch.offset() - 1;
                break;
            }
            count++;
            batch.read(needsHeaders);
            SelectorInput input = batch.selectorInput(topicId, partition);
            if (!criteria.filter().excludes(batch, input)) {
                records.add(batch.offset(), batch.hasKey(), batch.keyHash(), batch.dueMs(),
                        criteria.selector() != null && records.test(criteria.selector(), input));
                records.setJmsFields(batch.priority(), batch.expirationMs());
                records.setHashes(input);
            }
        }
        return records;
    }

    /** For the record that was added last. One whose headers are too large is left to each selector, which counts it as a failure. */
    private void setHashes(SelectorInput record) {
        for (int name = 0; name < indexedNames.size(); name++) {
            cells[(size - 1) * width + CELLS + name] = record == null ? Equality.ANY : Equality.hashOf(indexedNames.get(name), record);
        }
    }

    List<String> indexedNames() {
        return indexedNames;
    }

    /** @param name an index of {@link #indexedNames} */
    long hash(int index, int name) {
        return cells[index * width + CELLS + name];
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
        if (cells.length == size * width) {
            cells = Arrays.copyOf(cells, 2 * cells.length);
        }
        cells[size * width] = offset;
        cells[size * width + 1] = keyHash;
        cells[size * width + 2] = dueMs;
        keyed.set(size, hasKey);
        matching.set(size++, matches);
        setJmsFields(JmsFields.DEFAULT_PRIORITY, 0);
    }

    /** For the record that was added last. */
    private void setJmsFields(int priority, long expirationMs) {
        cells[(size - 1) * width + 3] = priority;
        cells[(size - 1) * width + 4] = expirationMs;
    }

    long firstOffset() {
        return firstOffset;
    }

    /** Inclusive. An offset in the range that has no record was removed by compaction, or by the {@link SubscriptionFilter}. */
    long lastOffset() {
        return lastOffset;
    }

    int size() {
        return size;
    }

    long offset(int index) {
        return cells[index * width];
    }

    boolean hasKey(int index) {
        return keyed.get(index);
    }

    long keyHash(int index) {
        return cells[index * width + 1];
    }

    /** See {@link BatchRecords#dueMs}. */
    long dueMs(int index) {
        return cells[index * width + 2];
    }

    int priority(int index) {
        return (int) cells[index * width + 3];
    }

    /** See {@link BatchRecords#expirationMs}. */
    long expirationMs(int index) {
        return cells[index * width + 4];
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
