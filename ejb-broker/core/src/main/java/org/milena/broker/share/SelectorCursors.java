package org.milena.broker.share;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.milena.protocol.selector.Equality;
import org.milena.protocol.selector.Selector;

/** The {@link SelectorCursor} of each member, and the {@link SelectorIndex}es that they share. Not thread-safe. */
final class SelectorCursors {

    private static final int MAX_INDEXES = 8;
    /** An indexed record takes up to 16 times the heap of a waiting one. An index begins only below half of this, so that it lasts. */
    private static final int MAX_INDEXED_RECORDS = 100_000;

    private final OffsetTable ready;
    private final Priorities priorities;
    private final Consumer<String> onNews;
    private final Map<String, SelectorCursor> byMember = new HashMap<>();
    /** Those that examine every ready record. */
    private final Set<SelectorCursor> unindexed = new HashSet<>();
    private final Map<String, SelectorIndex> indexes = new HashMap<>();

    /**
     * @param ready  a live view, which this class does not change
     * @param onNews receives a member whose index has got a candidate for it, or that has lost its cursor
     */
    SelectorCursors(OffsetTable ready, Priorities priorities, Consumer<String> onNews) {
        this.onNews = onNews;
        this.ready = ready;
        this.priorities = priorities;
    }

    /** @param waiting the number of waiting records */
    SelectorCursor of(String member, Selector selector, int waiting, long nowMs) {
        SelectorCursor cursor = byMember.get(member);
        if (cursor == null || !cursor.hasSelector(selector)) {
            drop(member);
            cursor = new SelectorCursor(selector, ready, priorities, valueOf(selector.equality(), waiting));
            byMember.put(member, cursor);
            if (cursor.value == null) {
                unindexed.add(cursor);
            } else {
                cursor.value.add(member, cursor);
            }
        }
        cursor.lastUsedMs = nowMs;
        if (cursor.value != null) {
            cursor.value.index().lastUsedMs = nowMs;
        }
        return cursor;
    }

    /** Null if the selector has to do without an index. */
    private SelectorIndex.Value valueOf(Equality equality, int waiting) {
        if (equality == null) {
            return null;
        }
        if (indexes.size() < MAX_INDEXES && waiting <= MAX_INDEXED_RECORDS / 2) {
            indexes.computeIfAbsent(equality.name(), name -> new SelectorIndex(ready, onNews));
        }
        SelectorIndex index = indexes.get(equality.name());
        return index == null ? null : index.value(equality.hash());
    }

    /** The index of a member's selector, if that has no record for it. Otherwise null. */
    SelectorIndex indexWithoutCandidates(String member, Selector selector) {
        SelectorCursor cursor = byMember.get(member);
        return cursor == null || cursor.value == null || cursor.value.hasCandidates() || !cursor.hasSelector(selector) ? null : cursor.value.index();
    }

    List<String> indexedNames() {
        return indexes.isEmpty() ? List.of() : List.copyOf(indexes.keySet());
    }

    /** Enters the hashes of a waiting record. */
    void index(InspectedRecords inspected, int record) {
        List<String> names = inspected.indexedNames();
        for (int name = 0; name < names.size(); name++) {
            SelectorIndex index = indexes.get(names.get(name));
            if (index != null) {
                index.set(inspected.offset(record), inspected.hash(record, name));
                if (index.size() > MAX_INDEXED_RECORDS) {
                    dropIndexes(each -> each == index);
                }
            }
        }
    }

    void becameReady(long offset) {
        if (!byMember.isEmpty() || !indexes.isEmpty()) {
            unindexed.forEach(cursor -> cursor.becameReady(offset));
            indexes.values().forEach(index -> index.becameReady(offset));
        }
    }

    /** These records no longer wait. */
    void removed(long first, long last) {
        if (!indexes.isEmpty()) {
            indexes.values().forEach(index -> index.remove(first, last));
        }
    }

    void drop(String member) {
        SelectorCursor cursor = byMember.remove(member);
        if (cursor != null && !unindexed.remove(cursor)) {
            cursor.value.remove(member);
            onNews.accept(member);
        }
    }

    /** For cursors that a late fetch has created after the end of its session, and for indexes, which outlast their cursors. */
    void dropUnusedSince(long sinceMs) {
        dropCursors(cursor -> cursor.lastUsedMs < sinceMs);
        dropIndexes(index -> index.lastUsedMs < sinceMs);
    }

    private void dropIndexes(Predicate<SelectorIndex> test) {
        if (indexes.values().removeIf(test)) {
            dropCursors(cursor -> cursor.value != null && test.test(cursor.value.index()));
        }
    }

    private void dropCursors(Predicate<SelectorCursor> test) {
        byMember.entrySet().stream().filter(entry -> test.test(entry.getValue())).map(Map.Entry::getKey).toList().forEach(this::drop);
    }

    /** An estimate. */
    long heapBytes() {
        return indexes.isEmpty() ? 0 : indexes.values().stream().mapToLong(SelectorIndex::heapBytes).sum();
    }
}
