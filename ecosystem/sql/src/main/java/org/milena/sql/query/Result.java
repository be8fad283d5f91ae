package org.milena.sql.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import org.milena.sql.common.Json;
import org.milena.sql.common.SqlException;
import org.milena.sql.common.SqlException.Code;
import org.milena.sql.process.Engine;
import org.milena.sql.process.EngineProcess;

/**
 * The rows of one interactive query. The engine hands each row over once, when a client asks for more; they are kept in a file, not in the server's
 * heap, so that a client can repeat a request or export what it has seen. Thread-safe.
 */
final class Result {

    private static final int PAGE_ROWS = 1000;
    private static final int PAGE_BYTES = 1 << 20;
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(30);

    private final String grant;
    private final EngineProcess process;
    private final String engineId;
    private final Path path;
    private final RandomAccessFile file;
    private final AtomicBoolean pulling = new AtomicBoolean();
    /** Row {@code i} lies between {@code bounds[i]} and {@code bounds[i + 1]}. */
    private int[] bounds = new int[16];
    private int rows;
    private State state = State.RUNNING;
    private String message;
    private boolean deleted;
    private volatile long usedNanos = System.nanoTime();

    private enum State { RUNNING, FINISHED, LIMITED, CANCELLED, FAILED }

    Result(String grant, EngineProcess process, String engineId, Path path) throws IOException {
        this.grant = grant;
        this.process = process;
        this.engineId = engineId;
        this.path = path;
        file = new RandomAccessFile(path.toFile(), "rw");
    }

    boolean belongsTo(String otherGrant) {
        return grant.equals(otherGrant);
    }

    synchronized boolean isRunning() {
        return state == State.RUNNING && process.isAlive();
    }

    Duration idleTime() {
        return pulling.get() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - usedNanos);
    }

    /** Of concurrent requests for new rows, only one waits; the others return what is there. */
    ObjectNode page(int from, int waitMs) {
        usedNanos = System.nanoTime();
        if (needsRows(from) && pulling.compareAndSet(false, true)) {
            try {
                if (needsRows(from)) {
                    append(process.call("fetch", request().put("max", PAGE_ROWS).put("waitMs", waitMs), Engine.TIMEOUT));
                }
            } catch (SqlException e) {
                fail(e.getMessage());
            } catch (IOException e) {
                fail("The rows cannot be written to the server's disk: " + e.getMessage());
            } finally {
                usedNanos = System.nanoTime();
                pulling.set(false);
            }
        }
        try {
            return read(from);
        } catch (IOException e) {
            throw new SqlException(Code.INTERNAL, "The rows cannot be read from the server's disk: " + e.getMessage());
        }
    }

    private synchronized boolean needsRows(int from) {
        if (from > rows) {
            throw new SqlException(Code.BAD_REQUEST, "from is " + from + ", but only " + rows + " rows have been fetched. Pass the last next.");
        }
        return from == rows && state == State.RUNNING;
    }

    private synchronized void append(JsonNode batch) throws IOException {
        if (state != State.RUNNING) {
            return;
        }
        file.seek(bounds[rows]);
        for (JsonNode row : batch.path("rows")) {
            byte[] bytes = Json.bytes(row);
            file.write(bytes);
            if (rows + 1 == bounds.length) {
                bounds = Arrays.copyOf(bounds, 2 * bounds.length);
            }
            bounds[rows + 1] = Math.addExact(bounds[rows], bytes.length);
            rows++;
        }
        if (batch.path("done").asBoolean() && batch.path("truncated").asBoolean()) {
            end(State.LIMITED, "The result ends after " + rows + " rows, at the limit on its rows or bytes. Raise the limit or narrow the query.");
        } else if (batch.path("done").asBoolean()) {
            end(State.FINISHED, null);
        }
    }

    private synchronized ObjectNode read(int from) throws IOException {
        if (deleted) {
            throw Results.notFound();
        }
        ArrayNode page = Json.MAPPER.createArrayNode();
        int next = from;
        file.seek(bounds[from]);
        while (next < rows && next - from < PAGE_ROWS && bounds[next] - bounds[from] < PAGE_BYTES) {
            byte[] bytes = new byte[bounds[next + 1] - bounds[next]];
            file.readFully(bytes);
            page.add(Json.MAPPER.readTree(bytes));
            next++;
        }
        ObjectNode response = Json.object().put("state", state.name().toLowerCase(Locale.ROOT)).put("next", next)
                .put("done", state != State.RUNNING && next == rows).set("rows", page);
        return message == null ? response : response.put("message", message);
    }

    private synchronized boolean end(State finalState, String why) {
        if (state != State.RUNNING) {
            return false;
        }
        state = finalState;
        message = why;
        return true;
    }

    private void fail(String why) {
        if (end(State.FAILED, why)) {
            process.send("cancel", request());
        }
    }

    /** Returns when the query no longer counts towards the limit. Its rows can still be fetched. */
    void cancel() {
        if (end(State.CANCELLED, "The query was cancelled.") && process.isAlive()) {
            process.call("cancel", request(), CANCEL_TIMEOUT);
        }
    }

    synchronized void delete() {
        fail("The result was deleted.");
        deleted = true;
        try {
            file.close();
            Files.deleteIfExists(path);
        } catch (IOException e) {
            System.getLogger(Result.class.getName()).log(Level.WARNING, "The file " + path + " remains until the next deployment: " + e);
        }
    }

    private ObjectNode request() {
        return Json.object().put("query", engineId);
    }
}
