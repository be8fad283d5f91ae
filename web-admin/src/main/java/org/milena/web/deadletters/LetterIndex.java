package org.milena.web.deadletters;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.common.DeadLetterMarks;
import org.milena.web.deadletters.LetterLog.Chunk;
import org.milena.web.deadletters.LetterLog.Found;
import org.milena.web.deadletters.LetterSummary.Entry;
import org.milena.web.deadletters.LetterSummary.Kind;
import org.milena.web.deadletters.LetterSummary.Scanned;

/**
 * Remembers the offset, group and cause of a topic's oldest open dead letters, so that counting them again reads only new records. It drops those
 * that have been closed, and reads a partition again if it cannot tell which those are. Not thread-safe.
 */
final class LetterIndex {

    /** What is left is read by the next refresh. */
    private static final int MAX_READS = 256;
    private static final int MAX_KINDS = 1_000;
    /** A larger dead letter takes more of the capacity, which thereby bounds the bytes that are read too. */
    private static final int BYTES_PER_WEIGHT = 4_096;
    /** A longer header is not taken for the id of a group. */
    private static final int MAX_GROUP_LENGTH = 1_000;

    /** One partition, with what was known to be closed when it was last refreshed. */
    private static final class Part {
        private final List<Entry> entries = new ArrayList<>();
        private long end;
        private DeadLetterMarks marks = new DeadLetterMarks(0);
        private long consumedBelow;
        private long consumedAbove;
    }

    private final Map<Integer, Part> parts = new HashMap<>();
    private final Map<Kind, Kind> kinds = new HashMap<>();
    private String topicId;
    private int weight;

    /** The capacity that is in use. */
    int weight() {
        return weight;
    }

    void clear() {
        parts.clear();
    }

    /** @param capacity the number of small dead letters to remember */
    LetterSummary refresh(LetterLog log, int capacity) {
        if (!log.id().equals(topicId)) {
            topicId = log.id();
            clear();
        }
        parts.keySet().retainAll(log.partitions());
        log.partitions().forEach(partition -> dropClosed(log, partition));
        kinds.clear();
        weight = 0;
        parts.values().forEach(part -> part.entries.forEach(this::account));
        scan(log, capacity);
        Map<Integer, Scanned> scanned = new HashMap<>();
        parts.forEach((partition, part) -> scanned.put(partition, new Scanned(List.copyOf(part.entries), part.end)));
        return new LetterSummary(scanned, log.isWhollyReadable() && log.partitions().stream().noneMatch(partition -> hasMore(log, partition)));
    }

    private void dropClosed(LetterLog log, int partition) {
        Part known = parts.get(partition);
        Part part = known != null && isStillValid(known, log, partition) ? known : new Part();
        part.entries.removeIf(entry -> log.skipClosed(partition, entry.offset()) != entry.offset());
        part.marks = log.marks(partition);
        part.consumedBelow = log.consumedBelow(partition);
        part.consumedAbove = log.consumedAbove(partition);
        parts.put(partition, part);
    }

    /** A share group reports how many offsets it has finished out of turn, but not which. */
    private static boolean isStillValid(Part part, LetterLog log, int partition) {
        if (log.end(partition) < part.end || !log.marks(partition).containsAll(part.marks) || log.consumedAbove(partition) != part.consumedAbove) {
            return false;
        }
        return part.consumedAbove == 0 ? log.consumedBelow(partition) >= part.consumedBelow : log.consumedBelow(partition) == part.consumedBelow;
    }

    private boolean hasMore(LetterLog log, int partition) {
        return log.skipClosed(partition, parts.get(partition).end) < log.end(partition);
    }

    /** Reads the partitions in turn. */
    private void scan(LetterLog log, int capacity) {
        Deque<Integer> unread = log.partitions().stream().filter(each -> hasMore(log, each)).collect(Collectors.toCollection(ArrayDeque::new));
        for (int reads = 0; reads < MAX_READS && !unread.isEmpty() && hasRoom(capacity); reads++) {
            int partition = unread.removeFirst();
            Part part = parts.get(partition);
            add(part, log.read(partition, part.end, RecordQuery.MAX_RECORDS, /* includeClosed */ false), capacity);
            if (hasMore(log, partition)) {
                unread.addLast(partition);
            }
        }
    }

    private boolean hasRoom(int capacity) {
        return weight < capacity && kinds.size() < MAX_KINDS;
    }

    private void add(Part part, Chunk chunk, int capacity) {
        for (Found found : chunk.letters()) {
            DeadLetter letter = found.letter();
            if (!hasRoom(capacity)) {
                part.end = letter.record().offset();
                return;
            }
            String group = letter.group() == null || letter.group().length() > MAX_GROUP_LENGTH ? "" : letter.group();
            Kind kind = new Kind(group, letter.causeName());
            Entry entry = new Entry(letter.record().offset(), kinds.getOrDefault(kind, kind), (int) (1 + letter.bytes() / BYTES_PER_WEIGHT));
            part.entries.add(entry);
            account(entry);
        }
        part.end = chunk.next();
    }

    private void account(Entry entry) {
        kinds.putIfAbsent(entry.kind(), entry.kind());
        weight += entry.weight();
    }
}
