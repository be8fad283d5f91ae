package org.milena.records;

import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.milena.records.filter.Filter;

/**
 * The topic, range, filter and page of a search.
 *
 * @param partitions the partitions to search; empty for all
 * @param start      where the first page begins, and in which order records are listed
 * @param offset     the first offset in each partition; used only with {@link Start#OFFSET}
 * @param since      the earliest timestamp, before which records are omitted; used only with {@link Start#TIME}
 * @param until      each partition is searched up to its first record with this timestamp or a later one; null for no limit
 * @param limit      the number of records in a page, 1 to {@value #MAX_RECORDS}
 * @param page       the start of the requested page; null for the first page
 */
public record SearchQuery(String topic, Set<Integer> partitions, Start start, long offset, Instant since, Instant until, int limit, Filter filter,
                          PageStart page) {

    public static final int MAX_RECORDS = 10_000;

    /** Where a search begins. */
    public enum Start {
        /** The search starts at the end of each partition and scans backwards. The newest record is listed first. */
        NEWEST,
        OLDEST,
        OFFSET,
        TIME
    }

    /** @throws IllegalArgumentException if the parameters are invalid or contradict each other */
    public SearchQuery {
        partitions = Collections.unmodifiableSet(new TreeSet<>(partitions));
        if (topic == null || topic.isBlank()) {
            throw new IllegalArgumentException("A search needs a topic");
        }
        if (limit < 1 || limit > MAX_RECORDS) {
            throw new IllegalArgumentException("The limit must be between 1 and " + MAX_RECORDS + ", not " + limit);
        }
        if (start == Start.OFFSET && offset < 0) {
            throw new IllegalArgumentException("The offset must be 0 or greater, not " + offset);
        }
        if (start == Start.TIME && since == null) {
            throw new IllegalArgumentException("A search from a timestamp needs a start time");
        }
        if (start == Start.TIME && until != null && !since.isBefore(until)) {
            throw new IllegalArgumentException("The end time must be later than the start time");
        }
    }

    /** Returns the query for another page of the same search. */
    public SearchQuery withPage(PageStart pageStart) {
        return new SearchQuery(topic, partitions, start, offset, since, until, limit, filter, pageStart);
    }

    /** Whether records are listed from newest to oldest. */
    public boolean isNewestFirst() {
        return start == Start.NEWEST;
    }

    /** Whether this page is scanned towards lower offsets. */
    public boolean isBackward() {
        return page == null ? isNewestFirst() : page.older();
    }
}
