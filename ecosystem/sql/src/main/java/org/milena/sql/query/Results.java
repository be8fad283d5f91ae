package org.milena.sql.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.service.Caller;
import org.milena.sql.common.Directories;
import org.milena.sql.common.Json;
import org.milena.sql.common.SqlException;
import org.milena.sql.common.SqlException.Code;
import org.milena.sql.common.SqlSettings;
import org.milena.sql.process.Engine;
import org.milena.sql.process.EngineProcess;

/** This server's interactive queries, each visible only to its author. Thread-safe. */
public final class Results implements AutoCloseable {

    private static final Duration EXPIRY = Duration.ofMinutes(1);
    private static final int KEPT_AFTER_THE_END = 20;

    private final Engine engine;
    private final Path directory;
    private final Map<String, Result> results = new ConcurrentHashMap<>();
    private boolean cleaned;

    public Results(Engine engine, SqlSettings settings) {
        this.engine = engine;
        directory = settings.workDirectory().resolve("results");
    }

    ObjectNode start(Caller caller, ObjectNode request) {
        EngineProcess process = engine.process();
        JsonNode started = process.call("query", request, Engine.TIMEOUT);
        String engineId = started.path("query").asText();
        String id = UUID.randomUUID().toString();
        try {
            results.put(id, new Result(caller.grant(), process, engineId, prepareDirectory().resolve(id)));
        } catch (IOException e) {
            process.send("cancel", Json.object().put("query", engineId));
            throw new SqlException(Code.INTERNAL, "The result cannot be written to the server's disk: " + e);
        }
        trim();
        return Json.object().put("kind", "result").put("id", id).set("columns", started.get("columns"));
    }

    private synchronized Path prepareDirectory() throws IOException {
        if (!cleaned) {
            Directories.delete(directory);
            cleaned = true;
        }
        return Directories.createPrivate(directory);
    }

    public ObjectNode page(Caller caller, String id, int from, int waitMs) {
        return find(caller, id).page(from, waitMs);
    }

    public void cancel(Caller caller, String id) {
        find(caller, id).cancel();
    }

    /** Cancels the query if it is running, and deletes its rows. */
    public void delete(String id) {
        Result result = results.remove(id);
        if (result != null) {
            result.delete();
        }
    }

    private Result find(Caller caller, String id) {
        Result result = results.get(id);
        if (result == null || !result.belongsTo(caller.grant())) {
            throw notFound();
        }
        return result;
    }

    static SqlException notFound() {
        return new SqlException(Code.NOT_FOUND, "This server has no such result. A result expires if it is not fetched for a minute. Run the "
                + "statement again.");
    }

    boolean isRunning(String id) {
        Result result = results.get(id);
        return result != null && result.isRunning();
    }

    public long running() {
        return results.values().stream().filter(Result::isRunning).count();
    }

    /** Deletes the results that their clients have abandoned. */
    public void expire() {
        results.forEach((id, result) -> {
            if (result.idleTime().compareTo(EXPIRY) > 0) {
                delete(id);
            }
        });
    }

    private void trim() {
        results.entrySet().stream().filter(entry -> !entry.getValue().isRunning())
                .map(entry -> Map.entry(entry.getKey(), entry.getValue().idleTime()))
                .sorted(Comparator.comparing(Map.Entry::getValue)).skip(KEPT_AFTER_THE_END).forEach(entry -> delete(entry.getKey()));
    }

    @Override
    public void close() {
        results.keySet().forEach(this::delete);
    }
}
