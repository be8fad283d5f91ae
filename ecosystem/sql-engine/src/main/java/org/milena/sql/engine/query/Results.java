package org.milena.sql.engine.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.flink.types.Row;
import org.apache.flink.types.RowKind;
import org.milena.sql.engine.protocol.EngineException;
import org.milena.sql.engine.protocol.ErrorCode;

/**
 * The rows of an interactive query between its job and its caller. Rows are passed on as they arrive, unless the query is bounded and either updates
 * or sorts them: then the changelog is applied here, and the final rows are released at the end. The job never waits for the caller, because the
 * whole result is limited in rows and bytes. The class is thread-safe.
 */
final class Results {
    /** One row of a response. */
    record Change(String op, List<JsonNode> values) {
    }

    /** The response to a fetch. {@code truncated} means that a limit ended the result before the query did. */
    record Page(List<Change> rows, boolean done, boolean truncated) {
    }

    private static final class Held {
        private final RowCodec.Encoded row;
        private int copies;

        Held(RowCodec.Encoded row) {
            this.row = row;
        }
    }

    private final RowCodec codec;
    private final int maxRows;
    private final long maxBytes;
    private final long endAfter;
    /** The current rows by their JSON, or null if rows are passed on as they arrive. */
    private final Map<String, Held> held;
    private final Deque<Change> ready = new ArrayDeque<>();
    private long heldBytes;
    private long releasedRows;
    private long releasedBytes;
    private boolean complete;
    private boolean truncated;
    private EngineException failure;

    /** With {@code endAfter} of 0 or more, the result is complete after that many rows, even though the job runs on. */
    Results(RowCodec codec, boolean hold, int maxRows, long maxBytes, long endAfter) {
        this.codec = codec;
        this.held = hold ? new LinkedHashMap<>() : null;
        this.maxRows = maxRows;
        this.maxBytes = maxBytes;
        this.endAfter = endAfter;
        this.complete = endAfter == 0;
    }

    synchronized void add(Row row) {
        if (complete) {
            return;
        }
        RowCodec.Encoded encoded = codec.encode(row);
        if (held == null) {
            release(row.getKind(), encoded);
            return;
        }
        Held entry = held.computeIfAbsent(encoded.json(), json -> new Held(encoded));
        heldBytes += entry.copies == 0 ? encoded.json().length() : 0;
        entry.copies += row.getKind() == RowKind.INSERT || row.getKind() == RowKind.UPDATE_AFTER ? 1 : -1;
        if (entry.copies == 0) {
            held.remove(encoded.json());
            heldBytes -= encoded.json().length();
        }
        if (heldBytes > maxBytes || held.size() > maxHeldRows()) {
            fail(new EngineException(ErrorCode.LIMIT, "The result exceeds the limit of " + maxBytes + " bytes or " + maxHeldRows()
                    + " rows before it "
                    + "is final. Narrow it with WHERE, add ORDER BY with LIMIT, or write it to a topic with CREATE TABLE ... AS SELECT."));
        }
    }

    /** Bounds the overhead of many small rows, which their JSON does not show. */
    private long maxHeldRows() {
        return Math.max(maxRows, maxBytes / 160);
    }

    /** Marks the end of the job's rows. */
    synchronized void finish() {
        if (held != null && !complete) {
            List<Held> rows = new ArrayList<>(held.values());
            rows.sort((a, b) -> codec.compare(a.row, b.row));
            for (Held entry : rows) {
                for (int i = 0; i < entry.copies && !complete; i++) {
                    release(RowKind.INSERT, entry.row);
                }
            }
        }
        end();
    }

    /** Ends the result with an error, which a fetch reports after the rows that were released before. */
    synchronized void fail(EngineException cause) {
        if (!complete) {
            failure = cause;
            end();
        }
    }

    /** Returns whether the result needs no more rows, waiting for that at most for the given time. */
    synchronized boolean awaitComplete(Duration wait) throws InterruptedException {
        long deadline = System.nanoTime() + wait.toNanos();
        while (!complete && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return complete;
    }

    synchronized Page fetch(int max, Duration wait) throws InterruptedException {
        long deadline = System.nanoTime() + wait.toNanos();
        while (ready.isEmpty() && !complete && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        if (ready.isEmpty() && failure != null) {
            throw failure;
        }
        List<Change> rows = new ArrayList<>();
        while (rows.size() < max && !ready.isEmpty()) {
            rows.add(ready.poll());
        }
        boolean done = complete && failure == null && ready.isEmpty();
        return new Page(rows, done, done && truncated);
    }

    private void release(RowKind kind, RowCodec.Encoded row) {
        releasedBytes += row.json().length();
        if (releasedRows == maxRows || releasedBytes > maxBytes) {
            truncated = true;
            complete = true;
        } else {
            ready.add(new Change(kind.shortString(), codec.project(row)));
            complete = ++releasedRows == endAfter;
        }
        notifyAll();
    }

    private void end() {
        complete = true;
        if (held != null) {
            held.clear();
        }
        notifyAll();
    }
}
