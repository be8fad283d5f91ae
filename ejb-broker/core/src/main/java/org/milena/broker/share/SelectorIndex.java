package org.milena.broker.share;

import static org.milena.broker.share.OffsetTable.NONE;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.milena.protocol.selector.Equality;

/**
 * The ready records of a share-partition by the value of one header or property. A record is read once for all selectors that have an
 * {@link Equality} on that name, and only those with its value examine it. Not thread-safe.
 */
final class SelectorIndex {

    private static final int RECORD_BYTES = 20;
    private static final int CANDIDATE_BYTES = 64;
    private static final int VALUE_BYTES = 240;

    /** The ready records with one hash, and the cursors that look for it. */
    final class Value {

        private final long hash;
        /** May include records that wait for a transaction again. */
        private final TreeSet<Long> offsets = new TreeSet<>();
        /** By member. */
        private final Map<String, SelectorCursor> cursors = new HashMap<>(2);

        private Value(long hash) {
            this.hash = hash;
        }

        SelectorIndex index() {
            return SelectorIndex.this;
        }

        /** The first ready record from an offset on that is known to have this value, or may equal it. */
        long nextCandidate(long from) {
            return Math.min(next(from), any.next(from));
        }

        boolean hasCandidates() {
            return !offsets.isEmpty() || !any.offsets.isEmpty();
        }

        private long next(long from) {
            Long offset = offsets.ceiling(from);
            while (offset != null && !ready.contains(offset)) {
                offsets.remove(offset);
                offset = offsets.higher(offset);
            }
            return offset == null ? NONE : offset;
        }

        void add(String member, SelectorCursor cursor) {
            cursors.put(member, cursor);
        }

        void remove(String member) {
            cursors.remove(member);
            dropIfUnused();
        }

        private void tellCursors(long offset) {
            cursors.forEach((member, cursor) -> {
                cursor.becameReady(offset);
                onCandidate.accept(member);
            });
        }

        private void dropIfUnused() {
            if (offsets.isEmpty() && cursors.isEmpty()) {
                values.remove(hash);
            }
        }
    }

    private final OffsetTable ready;
    private final Consumer<String> onCandidate;
    /** Of the waiting records that have been read. */
    private final OffsetTable hashes = new OffsetTable(1);
    /** Records that have become ready without a hash. */
    private final OffsetTable unread = new OffsetTable(0);
    private final Map<Long, Value> values = new HashMap<>();
    private final Value any = new Value(Equality.ANY);
    long lastUsedMs;

    /**
     * @param ready       a live view, which the index does not change
     * @param onCandidate receives the members for which a record has become ready
     */
    SelectorIndex(OffsetTable ready, Consumer<String> onCandidate) {
        this.onCandidate = onCandidate;
        this.ready = ready;
        for (long offset = ready.next(0); offset != NONE; offset = ready.next(offset + 1)) {
            unread.add(offset);
        }
    }

    Value value(long hash) {
        return hash == Equality.ANY ? any : values.computeIfAbsent(hash, Value::new);
    }

    /** The first ready record from an offset on whose value is not known, or {@link OffsetTable#NONE}. */
    long nextUnread(long from) {
        return unread.nextIn(ready, from);
    }

    /** A waiting record has been read. */
    void set(long offset, long hash) {
        if (!hashes.contains(offset)) {
            hashes.set(offset, 1, hash);
            unread.remove(offset, offset, null);
            if (ready.contains(offset)) {
                becameReady(offset);
            }
        }
    }

    void becameReady(long offset) {
        if (!hashes.contains(offset)) {
            unread.add(offset);
            return;
        }
        long hash = hashes.get(offset, 1);
        if (hash == Equality.ANY) {
            any.offsets.add(offset);
            values.values().forEach(value -> value.tellCursors(offset));
        } else if (hash != Equality.NONE) {
            Value value = value(hash);
            value.offsets.add(offset);
            value.tellCursors(offset);
        }
    }

    /** These records no longer wait. */
    void remove(long first, long last) {
        unread.remove(first, last, null);
        hashes.remove(first, last, (offset, hash) -> {
            Value value = hash == Equality.ANY ? any : values.get(hash);
            if (value != null) {
                value.offsets.remove(offset);
                value.dropIfUnused();
            }
        });
    }

    int size() {
        return hashes.size();
    }

    /** An estimate. */
    long heapBytes() {
        return (long) (RECORD_BYTES + CANDIDATE_BYTES) * hashes.size() + (long) RECORD_BYTES * unread.size() + (long) VALUE_BYTES * values.size();
    }
}
