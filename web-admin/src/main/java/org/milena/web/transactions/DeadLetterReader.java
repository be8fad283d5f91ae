package org.milena.web.transactions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.RecordOperations.RecordPage;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.broker.api.operation.TopicOperations.Partition;
import org.milena.web.page.Await;

/**
 * Reads a dead-letter topic page by page. The partitions are merged by timestamp, oldest record first. A page is addressed by a cursor, which is a
 * text that holds the next offset to read in each partition. A partition without a leader is counted as unavailable and keeps its offset in the
 * cursor. {@link ReplayMarks} tells which dead letters have been replayed, that is, produced to their original topic again.
 */
final class DeadLetterReader {

    /**
     * The maximum number of reads, of up to 1 MiB each, per partition and page. A page may therefore be short; the next page continues from there.
     */
    private static final int MAX_READS = 8;
    private static final Pattern CURSOR_ENTRY = Pattern.compile("(\\d{1,7}):(\\d{1,18})");

    private final TopicOperations topics;
    private final RecordOperations records;
    private final GroupOperations groups;

    DeadLetterReader(TopicOperations topics, RecordOperations records, GroupOperations groups) {
        this.topics = topics;
        this.records = records;
        this.groups = groups;
    }

    /**
     * @param next        the cursor of the next page, to pass to {@link #read}; null on the last page
     * @param unavailable the number of partitions that were not read because they have no leader
     */
    record LetterPage(List<DeadLetter> letters, String next, int unavailable) {
    }

    /** The dead letters that were read from one partition, the offset of the next read, and whether the last stable offset was reached. */
    private record PartitionSlice(int partition, List<DeadLetter> letters, long next, boolean reachedEnd) {
    }

    /**
     * @param includeReplayed whether to include dead letters that have already been replayed
     * @param cursor          {@link LetterPage#next} of the previous page, or "" for the first page
     */
    LetterPage read(Caller caller, String topic, boolean includeReplayed, String cursor, int pageSize) {
        ReplayMarks marks = ReplayMarks.read(groups, caller, topic);
        Map<Integer, Long> startOffsets = parseCursor(cursor);
        List<Partition> partitions = Await.result(topics.describe(caller, topic)).partitions();
        List<PartitionSlice> slices = partitions.stream().filter(partition -> partition.leader() >= 0)
                .map(partition -> readPartition(caller, topic, partition.index(), includeReplayed, startOffsets.getOrDefault(partition.index(), 0L),
                        pageSize, marks)).toList();
        List<DeadLetter> letters = merge(slices, pageSize);
        return new LetterPage(letters, nextCursor(startOffsets, slices, letters), partitions.size() - slices.size());
    }

    /**
     * Merges the partitions by timestamp but preserves the offset order within each partition, which paging relies on. Timestamps need not ascend
     * within a partition, because Kafka Connect copies the original timestamps.
     */
    private static List<DeadLetter> merge(List<PartitionSlice> slices, int pageSize) {
        Queue<Deque<DeadLetter>> heads = new PriorityQueue<>(
                Comparator.comparing((Deque<DeadLetter> remaining) -> remaining.getFirst().record().timestamp())
                        .thenComparing(remaining -> remaining.getFirst().partition()));
        slices.stream().filter(slice -> !slice.letters().isEmpty()).forEach(slice -> heads.add(new ArrayDeque<>(slice.letters())));
        List<DeadLetter> merged = new ArrayList<>();
        while (!heads.isEmpty() && merged.size() < pageSize) {
            Deque<DeadLetter> remaining = heads.remove();
            merged.add(remaining.removeFirst());
            if (!remaining.isEmpty()) {
                heads.add(remaining);
            }
        }
        return merged;
    }

    /** A cursor is a comma-separated list of {@code partition:offset}. */
    private static Map<Integer, Long> parseCursor(String text) {
        Map<Integer, Long> offsets = new TreeMap<>();
        for (Matcher entry = CURSOR_ENTRY.matcher(text); entry.find();) {
            offsets.put(Integer.parseInt(entry.group(1)), Long.parseLong(entry.group(2)));
        }
        return offsets;
    }

    private PartitionSlice readPartition(Caller caller, String topic, int partition, boolean includeReplayed, long fromOffset, int pageSize,
            ReplayMarks marks) {
        Offsets offsets = Await.result(records.offsets(caller, topic, partition));
        long next = Math.max(Math.max(fromOffset, offsets.first()), includeReplayed ? 0 : marks.firstPending(partition));
        List<DeadLetter> letters = new ArrayList<>();
        for (int read = 0; read < MAX_READS && next < offsets.stableEnd() && letters.size() < pageSize; read++) {
            RecordPage page = Await.result(records.read(caller, new RecordQuery(topic, partition, next, pageSize, /* committed */ true)));
            for (StoredRecord record : page.records()) {
                DeadLetter letter = DeadLetter.of(partition, record, marks.contains(partition, record.offset()));
                if (includeReplayed || !letter.replayed()) {
                    letters.add(letter);
                }
            }
            next = page.next();
        }
        return new PartitionSlice(partition, letters, next, next >= offsets.stableEnd());
    }

    private static String nextCursor(Map<Integer, Long> startOffsets, List<PartitionSlice> slices, List<DeadLetter> shown) {
        boolean hasMore = false;
        Map<Integer, Long> offsets = new TreeMap<>(startOffsets);
        for (PartitionSlice slice : slices) {
            DeadLetter firstUnshown = slice.letters().stream().filter(letter -> !shown.contains(letter)).findFirst().orElse(null);
            hasMore |= firstUnshown != null || !slice.reachedEnd();
            offsets.put(slice.partition(), firstUnshown == null ? slice.next() : firstUnshown.record().offset());
        }
        return hasMore ? offsets.entrySet().stream().map(entry -> entry.getKey() + ":" + entry.getValue()).collect(Collectors.joining(","))
                : null;
    }
}
