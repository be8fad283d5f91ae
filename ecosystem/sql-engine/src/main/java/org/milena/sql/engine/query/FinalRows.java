package org.milena.sql.engine.query;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.milena.sql.engine.query.RowCodec.Encoded;

/**
 * Applies a changelog in bounded memory. When it holds too much, it evicts the last row in sort order, and from then on ignores every change to a row
 * at or after that one. What remains is therefore always an exact prefix of the sorted result. The class is not thread-safe.
 */
final class FinalRows {
    private final RowCodec codec;
    private final long maxRows;
    private final long maxBytes;
    private final NavigableMap<Encoded, Long> copies;
    private long bytes;
    /** The first row that is not tracked, or null while all are. */
    private Encoded cutoff;

    FinalRows(RowCodec codec, long maxRows, long maxBytes) {
        this.codec = codec;
        this.maxRows = maxRows;
        this.maxBytes = maxBytes;
        this.copies = new TreeMap<>(codec::compare);
    }

    void apply(Encoded row, boolean add) {
        if (cutoff != null && codec.compare(row, cutoff) >= 0) {
            return;
        }
        int before = copies.size();
        copies.merge(row, add ? 1L : -1L, (count, change) -> count + change == 0 ? null : count + change);
        bytes += (long) (copies.size() - before) * row.json().length();
        while (copies.size() > maxRows || bytes > maxBytes) {
            cutoff = copies.pollLastEntry().getKey();
            bytes -= cutoff.json().length();
        }
    }

    /** The rows in order, each with the number of times that it occurs. */
    Map<Encoded, Long> rows() {
        return copies;
    }

    /** Whether more rows may follow those of {@link #rows()}. */
    boolean isPrefix() {
        return cutoff != null;
    }
}
