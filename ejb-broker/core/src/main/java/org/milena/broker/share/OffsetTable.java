package org.milena.broker.share;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Rows of longs, sorted by the offset in their first cell. They are kept in arrays of up to {@value #CHUNK_ROWS} rows, so a row takes little more
 * than its cells, where a tree would add 70 bytes. Not thread-safe.
 */
final class OffsetTable {

    /** Stands for no offset, and for the lowest value of no rows. */
    static final long NONE = Long.MAX_VALUE;
    private static final int CHUNK_ROWS = 256;
    private static final long UNKNOWN = -1;
    private static final long[] NO_CELLS = {};

    /** Receives a row's offset and first value. */
    interface Visitor {
        void visit(long offset, long value);
    }

    /** The rows from an offset up to the next chunk. */
    private static final class Chunk {
        private long[] cells = NO_CELLS;
        private int rows;
        private long minValue = UNKNOWN;
    }

    /** The first chunk has key 0, and is the only one that may be empty. */
    private final TreeMap<Long, Chunk> chunks = new TreeMap<>();
    private final int width;
    private int size;
    private long minValue = UNKNOWN;
    /** Most accesses are near the previous one. A chunk that has been dropped has no rows. */
    private Chunk recent;

    /** @param values the number of cells after the offset */
    OffsetTable(int values) {
        width = values + 1;
        clear();
    }

    void clear() {
        chunks.clear();
        recent = new Chunk();
        chunks.put(0L, recent);
        size = 0;
        minValue = UNKNOWN;
    }

    int size() {
        return size;
    }

    /** The lowest offset that is not below the given one, or {@link #NONE}. */
    long next(long offset) {
        if (size == 0) {
            return NONE;
        }
        Chunk chunk = chunkOf(offset);
        int row = rowFrom(chunk, offset);
        if (row < chunk.rows) {
            return chunk.cells[row * width];
        }
        Map.Entry<Long, Chunk> following = chunks.higherEntry(offset);
        return following == null ? NONE : following.getValue().cells[0];
    }

    /** As {@link #next}, but removes the rows on the way that another table does not have. */
    long nextIn(OffsetTable other, long from) {
        long offset = next(from);
        while (offset != NONE && !other.contains(offset)) {
            remove(offset, offset, null);
            offset = next(offset);
        }
        return offset;
    }

    boolean contains(long offset) {
        return next(offset) == offset;
    }

    /** @param column from 1; the row must exist */
    long get(long offset, int column) {
        Chunk chunk = chunkOf(offset);
        return chunk.cells[rowFrom(chunk, offset) * width + column];
    }

    /** Adds a row unless it exists. */
    void add(long offset) {
        set(offset, 0, offset);
    }

    /** Sets a cell, after adding its row if necessary. */
    void set(long offset, int column, long value) {
        Chunk chunk = chunkOf(offset);
        int row = rowFrom(chunk, offset);
        if (row == chunk.rows || chunk.cells[row * width] != offset) {
            if (chunk.rows == CHUNK_ROWS) {
                split(chunk, row == CHUNK_ROWS && chunks.higherKey(offset) == null ? CHUNK_ROWS - 1 : CHUNK_ROWS / 2);
                set(offset, column, value);
                return;
            }
            insert(chunk, row, offset);
        }
        chunk.cells[row * width + column] = value;
        chunk.minValue = UNKNOWN;
        minValue = UNKNOWN;
    }

    private void insert(Chunk chunk, int row, long offset) {
        if ((chunk.rows + 1) * width > chunk.cells.length) {
            chunk.cells = Arrays.copyOf(chunk.cells, Math.min(CHUNK_ROWS, 2 * chunk.rows + 2) * width);
        }
        System.arraycopy(chunk.cells, row * width, chunk.cells, (row + 1) * width, (chunk.rows - row) * width);
        chunk.cells[row * width] = offset;
        chunk.rows++;
        size++;
    }

    private void split(Chunk chunk, int keptRows) {
        Chunk tail = new Chunk();
        tail.cells = Arrays.copyOfRange(chunk.cells, keptRows * width, chunk.rows * width);
        tail.rows = chunk.rows - keptRows;
        chunk.rows = keptRows;
        chunk.minValue = UNKNOWN;
        chunks.put(tail.cells[0], tail);
    }

    /** Removes the rows in a range, and returns their number. The visitor may be null, and must not change this table. */
    int remove(long first, long last, Visitor visitor) {
        int before = size;
        for (long offset = next(first); offset <= last && offset != NONE; offset = next(offset)) {
            Map.Entry<Long, Chunk> entry = chunks.floorEntry(offset);
            Chunk chunk = entry.getValue();
            int from = rowFrom(chunk, offset);
            int to = from;
            for (; to < chunk.rows && chunk.cells[to * width] <= last; to++) {
                if (visitor != null) {
                    visitor.visit(chunk.cells[to * width], chunk.cells[to * width + 1]);
                }
            }
            System.arraycopy(chunk.cells, to * width, chunk.cells, from * width, (chunk.rows - to) * width);
            shrink(entry.getKey(), chunk, chunk.rows - (to - from));
        }
        return before - size;
    }

    /** The lowest first value, or {@link #NONE}. Values must not be negative. */
    long minValue() {
        if (minValue == UNKNOWN) {
            minValue = NONE;
            for (Chunk chunk : chunks.values()) {
                minValue = Math.min(minValue, minValue(chunk));
            }
        }
        return minValue;
    }

    private long minValue(Chunk chunk) {
        if (chunk.minValue == UNKNOWN) {
            chunk.minValue = NONE;
            for (int row = 0; row < chunk.rows; row++) {
                chunk.minValue = Math.min(chunk.minValue, chunk.cells[row * width + 1]);
            }
        }
        return chunk.minValue;
    }

    /** Removes the rows whose first value is below a bound, in the order of their offsets. The visitor must not change this table. */
    void removeValuesBelow(long bound, Visitor visitor) {
        long[] keys = chunks.entrySet().stream().filter(entry -> minValue(entry.getValue()) < bound).mapToLong(Map.Entry::getKey).toArray();
        for (long firstOffset : keys) {
            Map.Entry<Long, Chunk> entry = chunks.floorEntry(firstOffset);
            Chunk chunk = entry.getValue();
            int kept = 0;
            for (int row = 0; row < chunk.rows; row++) {
                if (chunk.cells[row * width + 1] < bound) {
                    visitor.visit(chunk.cells[row * width], chunk.cells[row * width + 1]);
                } else {
                    System.arraycopy(chunk.cells, row * width, chunk.cells, kept++ * width, width);
                }
            }
            shrink(entry.getKey(), chunk, kept);
        }
    }

    /** Joins the chunk with a neighbour if both are small, so that the chunks never cost more than their rows. */
    private void shrink(long key, Chunk chunk, int rows) {
        size -= chunk.rows - rows;
        chunk.rows = rows;
        chunk.minValue = UNKNOWN;
        minValue = UNKNOWN;
        if (chunks.size() == 1 || rows > CHUNK_ROWS / 2) {
            return;
        }
        Map.Entry<Long, Chunk> before = chunks.lowerEntry(key);
        Map.Entry<Long, Chunk> after = chunks.higherEntry(key);
        if (before != null && (rows == 0 || before.getValue().rows + rows <= CHUNK_ROWS / 2)) {
            append(before.getValue(), chunks.remove(key));
        } else if (after != null && (rows == 0 || after.getValue().rows + rows <= CHUNK_ROWS / 2)) {
            append(chunk, chunks.remove(after.getKey()));
        } else if (2 * (rows + 1) * width < chunk.cells.length) {
            chunk.cells = Arrays.copyOf(chunk.cells, (rows + 1) * width);
        }
    }

    private void append(Chunk chunk, Chunk following) {
        chunk.cells = Arrays.copyOf(chunk.cells, (chunk.rows + following.rows) * width);
        System.arraycopy(following.cells, 0, chunk.cells, chunk.rows * width, following.rows * width);
        chunk.rows += following.rows;
        chunk.minValue = UNKNOWN;
        following.rows = 0;
    }

    private Chunk chunkOf(long offset) {
        if (recent.rows == 0 || offset < recent.cells[0] || offset > recent.cells[(recent.rows - 1) * width]) {
            recent = chunks.floorEntry(offset).getValue();
        }
        return recent;
    }

    /** The first row whose offset is not below the given one. Consecutive offsets need no search. */
    private int rowFrom(Chunk chunk, long offset) {
        long distance = chunk.rows == 0 ? 0 : offset - chunk.cells[0];
        if (distance <= 0 || distance < chunk.rows && chunk.cells[(int) distance * width] == offset) {
            return (int) Math.max(0, distance);
        }
        int low = 0;
        int high = chunk.rows;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (chunk.cells[middle * width] < offset) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
