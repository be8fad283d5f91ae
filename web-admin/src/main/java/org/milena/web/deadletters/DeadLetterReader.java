package org.milena.web.deadletters;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.operation.RecordOperations.RecordQuery;
import org.milena.records.content.ContentReader;
import org.milena.web.deadletters.LetterLog.Chunk;
import org.milena.web.deadletters.LetterLog.Found;

/**
 * Lists and counts the dead letters that match a filter. The partitions are merged by timestamp, oldest first, but each keeps the order of its
 * offsets, on which paging relies: Kafka Connect copies the original timestamps. The reads of one call are limited, so a page may be short or empty
 * although there is a next one.
 *
 * @param summary tells where the dead letters of a group or cause are, so that the others need not be read
 * @param content decodes the topic's keys and values for a search
 */
public record DeadLetterReader(LetterLog log, LetterSummary summary, ContentReader content) {

    /** Each read has up to 1,000 records, and about a megabyte. */
    private static final int MAX_READS = 256;
    private static final int MAX_PARTITION_READS = 64;
    private static final int MAX_COUNTING_READS = 32;
    private static final long MAX_PAGE_BYTES = 16 << 20;

    /**
     * One page of dead letters.
     *
     * @param next where the next page begins; null on the last page. An unavailable partition keeps its place in it
     */
    public record LetterPage(List<DeadLetter> letters, LetterCursor next) {
    }

    /** @param unsearched the open dead letters that may match too, but are too large or too binary to be searched completely */
    public record Matches(LetterCount count, long unsearched) {
    }

    public LetterPage read(LetterFilter filter, boolean includeClosed, LetterCursor from, int size) {
        Scan scan = new Scan(filter, includeClosed, MAX_READS);
        Map<Integer, Long> next = new HashMap<>(from.offsets());
        List<DeadLetter> page = List.of();
        for (int partition : log.partitions()) {
            List<DeadLetter> own = new ArrayList<>();
            next.put(partition, scan.collect(partition, from.of(partition), size, own));
            List<DeadLetter> merged = merge(page, own);
            int fitting = fitting(merged, size);
            merged.subList(fitting, merged.size()).forEach(later -> next.merge(later.partition(), later.record().offset(), Math::min));
            page = List.copyOf(merged.subList(0, fitting));
        }
        boolean hasMore = log.partitions().stream().anyMatch(partition -> next.get(partition) < log.end(partition));
        return new LetterPage(page, hasMore ? new LetterCursor(next) : null);
    }

    private static List<DeadLetter> merge(List<DeadLetter> first, List<DeadLetter> second) {
        Deque<DeadLetter> left = new ArrayDeque<>(first);
        Deque<DeadLetter> right = new ArrayDeque<>(second);
        List<DeadLetter> merged = new ArrayList<>();
        while (!left.isEmpty() && !right.isEmpty()) {
            boolean rightIsOlder = right.getFirst().record().timestamp().isBefore(left.getFirst().record().timestamp());
            merged.add((rightIsOlder ? right : left).removeFirst());
        }
        merged.addAll(left);
        merged.addAll(right);
        return merged;
    }

    /** How many of the first dead letters a page takes. */
    private static int fitting(List<DeadLetter> letters, int size) {
        int count = 0;
        for (long bytes = 0; count < Math.min(size, letters.size()) && bytes < MAX_PAGE_BYTES; count++) {
            bytes += letters.get(count).bytes();
        }
        return count;
    }

    /** Counts the open dead letters that match. Only a filter with a text has to read them. */
    public Matches count(LetterFilter filter) {
        if (filter.text().isEmpty()) {
            return new Matches(summary.count(filter), 0);
        }
        Scan scan = new Scan(filter, /* includeClosed */ false, MAX_COUNTING_READS);
        long count = 0;
        boolean exact = log.isWhollyReadable();
        for (int partition : log.partitions()) {
            long position = scan.skip(partition, 0);
            while (position < log.end(partition) && scan.reads > 0) {
                List<DeadLetter> found = new ArrayList<>();
                position = scan.step(partition, position, RecordQuery.MAX_RECORDS, found);
                count += found.size();
            }
            exact &= position >= log.end(partition);
        }
        return new Matches(new LetterCount(count, exact), scan.matcher.unsearched());
    }

    /** The reads of one call. */
    private final class Scan {

        private final LetterFilter filter;
        private final LetterFilter.Matcher matcher;
        private final boolean includeClosed;
        /** How many are left. */
        private int reads;

        Scan(LetterFilter filter, boolean includeClosed, int reads) {
            this.filter = filter;
            this.matcher = filter.matcher(content);
            this.includeClosed = includeClosed;
            this.reads = reads;
        }

        /** Adds enough of a partition's dead letters to fill a page, and returns the offset from which to continue. */
        long collect(int partition, long from, int size, List<DeadLetter> found) {
            long position = skip(partition, from);
            int limit = filter.equals(LetterFilter.NONE) ? size : RecordQuery.MAX_RECORDS;
            for (int own = 0; own < MAX_PARTITION_READS && reads > 0 && position < log.end(partition); own++) {
                position = step(partition, position, limit, found);
                if (found.size() >= size || fitting(found, size) < found.size()) {
                    break;
                }
                limit = RecordQuery.MAX_RECORDS;
            }
            return position;
        }

        long step(int partition, long position, int limit, List<DeadLetter> found) {
            reads--;
            Chunk chunk = log.read(partition, position, limit, includeClosed);
            chunk.letters().stream().map(Found::letter).filter(matcher::matches).forEach(found::add);
            return skip(partition, chunk.next());
        }

        long skip(int partition, long from) {
            return includeClosed ? from : log.skipClosed(partition, summary.skipOthers(partition, from, filter));
        }
    }
}
