package org.milena.records;

import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.milena.records.filter.Filter;

/**
 * What to search for.
 *
 * @param partitions empty for all
 * @param start      where to begin, and so which records come first
 * @param offset     for {@link Start#OFFSET}
 * @param since      for {@link Start#TIME}; records that are older are left out
 * @param until      only older records; null for all
 * @param limit      so many are wanted, 1 to {@value #MAX_RECORDS}
 */
public record SearchQuery(String topic, Set<Integer> partitions, Start start, long offset, Instant since, Instant until, int limit, Filter filter) {

    public static final int MAX_RECORDS = 10_000;

    /** Where a search begins. */
    public enum Start {
        /** At the end, going back: the newest record comes first. */
        NEWEST,
        OLDEST,
        OFFSET,
        TIME
    }

    /** @throws IllegalArgumentException there is no such search; the message says why */
    public SearchQuery {
        partitions = Collections.unmodifiableSet(new TreeSet<>(partitions));
        if (topic == null || topic.isBlank()) {
            throw new IllegalArgumentException("A search needs a topic");
        }
        if (limit < 1 || limit > MAX_RECORDS) {
            throw new IllegalArgumentException("A search finds 1 to " + MAX_RECORDS + " records, not " + limit);
        }
        if (start == Start.OFFSET && offset < 0) {
            throw new IllegalArgumentException("The first offset is 0, not " + offset);
        }
        if (start == Start.TIME && since == null) {
            throw new IllegalArgumentException("From which time?");
        }
        if (start == Start.TIME && until != null && !since.isBefore(until)) {
            throw new IllegalArgumentException("The search would end before it begins");
        }
    }

    boolean isBackward() {
        return start == Start.NEWEST;
    }
}
