package org.milena.sql.engine;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.milena.common.config.ConfigValues;
import org.milena.common.config.services.SqlKeys;
import org.milena.sql.protocol.EngineRequest;
import org.milena.sql.protocol.Json;
import org.milena.sql.protocol.Lines;
import org.milena.sql.protocol.QueryOptions;
import org.milena.sql.protocol.Session;
import org.milena.sql.protocol.Settings;
import org.milena.testing.Wait;

/** Calls an engine as the server does. Errors are thrown as {@code EngineException}. */
public final class TestEngine implements AutoCloseable {
    /** A persistent query, with what is needed to start it again. */
    public record Query(String id, Session session, String plan, Map<String, ?> options) {
    }

    /** What a test may leave out of a request. */
    private static final Map<String, ?> DEFAULTS = Map.of("options", QueryOptions.DEFAULT, "max", 500, "waitMs", 1000, "maxTables", 1,
            "maxBytes", Long.MAX_VALUE);

    private static TestEngine shared;

    private final Operation engine;
    private final AutoCloseable closer;
    private final Path directory;

    TestEngine(Operation engine, AutoCloseable closer, Path directory, Map<String, ?> settings) {
        this.engine = engine;
        this.closer = closer;
        this.directory = directory;
        call(new EngineRequest.Configure(settings(directory, settings)));
    }

    /** The overrides replace the settings for tests, which are the defaults with frequent checkpoints and no timeout for fetching. */
    public static Settings settings(Path directory, Map<String, ?> overrides) {
        ConfigValues defaults = new ConfigValues(SqlKeys.KEYS, "", name -> null);
        ObjectNode all = Json.MAPPER.valueToTree(new Settings(directory, directory.resolve("checkpoints"), null, Map.of(),
                defaults.getInt(SqlKeys.PARALLELISM), defaults.getInt(SqlKeys.MAX_QUERIES), defaults.getInt(SqlKeys.MAX_INTERACTIVE_QUERIES), 200,
                Math.toIntExact(defaults.getLong(SqlKeys.TRANSACTION_TIMEOUT_MS)), defaults.getLong(SqlKeys.MAX_STATE_BYTES),
                defaults.getLong(SqlKeys.STATE_TTL_MS), defaults.getInt(SqlKeys.MAX_RESULT_ROWS), defaults.getLong(SqlKeys.MAX_RESULT_BYTES),
                defaults.getLong(SqlKeys.INTERACTIVE_TIMEOUT_MS), 600_000));
        return Json.MAPPER.convertValue(all.setAll(Json.MAPPER.<ObjectNode>valueToTree(overrides)), Settings.class);
    }

    /** Adds a correction, or a map of its members, to a session. */
    public static Session corrected(Session session, String topic, Object correction) {
        ObjectNode changed = Json.MAPPER.valueToTree(session);
        changed.withObjectProperty("corrections").set(topic, Json.MAPPER.valueToTree(correction));
        return Json.MAPPER.convertValue(changed, Session.class);
    }

    /** Returns the engine that all tests of this JVM share. A test drops its queries, and does not close the engine. */
    public static synchronized TestEngine shared() {
        if (shared == null) {
            try {
                shared = start(Files.createTempDirectory(Files.createDirectories(Path.of("target")), "an engine"), Map.of("maxInteractive", 10));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return shared;
    }

    /** Starts an engine of its own in this JVM. */
    public static TestEngine start(Path directory, Map<String, ?> settings) {
        Engine engine = new Engine(run -> { });
        return new TestEngine(engine, engine, directory, settings);
    }

    /** Returns a session without a login. The registry's URL may be null. */
    public static Session session(String bootstrapServers, String registryUrl) {
        return new Session(Map.of("bootstrap.servers", bootstrapServers),
                registryUrl == null ? null : new Session.Registry(registryUrl, null, null, null), null, null);
    }

    public Path checkpointDirectory(Query query) {
        return directory.resolve("checkpoints").resolve(query.id());
    }

    public <R> R call(EngineRequest<R> request) {
        return new Lines.Reply(null, send(request), null).resultOf(request);
    }

    /** Sends a request in its JSON form. */
    public JsonNode call(String operation, Map<String, ?> members) {
        Map<String, Object> request = new HashMap<>(DEFAULTS);
        request.putAll(members);
        return send(Lines.request(operation, Json.MAPPER.valueToTree(request).toString()));
    }

    private JsonNode send(EngineRequest<?> request) {
        try {
            return Json.MAPPER.valueToTree(engine.call(request));
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the final rows of a SELECT over what the topics hold now. */
    public List<List<JsonNode>> select(Session session, String statement) {
        return select(session, statement, Map.of());
    }

    public List<List<JsonNode>> select(Session session, String statement, Map<String, ?> options) {
        return rows(call("query", Map.of("session", session, "statement", statement, "options", options)));
    }

    /** Returns the final rows of a SELECT that has been started. */
    public List<List<JsonNode>> rows(JsonNode started) {
        String query = started.get("query").asText();
        List<List<JsonNode>> rows = new ArrayList<>();
        JsonNode page;
        do {
            page = call("fetch", Map.of("query", query));
            page.get("rows").forEach(row -> rows.add(row.get("values").valueStream().toList()));
        } while (!page.get("done").asBoolean());
        if (page.get("truncated").asBoolean()) {
            throw new AssertionError("The result was truncated after " + rows.size() + " rows");
        }
        return rows;
    }

    /** Compiles and starts a persistent query. */
    public Query persist(Session session, String statement) {
        return persist(session, statement, Map.of());
    }

    public Query persist(Session session, String statement, Map<String, ?> options) {
        String plan = call("compile", Map.of("session", session, "statement", statement, "options", options)).get("plan").asText();
        Query query = new Query(UUID.randomUUID().toString(), session, plan, options);
        start(query, false, false);
        return query;
    }

    public void start(Query query, boolean resume, boolean acceptLoss) {
        call("start", Map.of("query", query.id(), "session", query.session(), "plan", query.plan(), "options", query.options(), "resume", resume,
                "acceptLoss", acceptLoss));
    }

    public void pause(Query query) {
        call("pause", Map.of("query", query.id()));
    }

    public void stop(Query query) {
        call("stop", Map.of("query", query.id()));
    }

    public void drop(Query query) {
        call("drop", Map.of("query", query.id(), "session", query.session()));
    }

    /** Returns a missing node for a query that was paused, stopped or dropped. */
    public JsonNode status(Query query) {
        return call("status", Map.of()).get("queries").path(query.id());
    }

    /** Waits for a status. It fails at once if the query ends in another one. */
    public JsonNode awaitStatus(Query query, Predicate<JsonNode> wanted) {
        Wait.until("query " + query.id() + " has the wanted status or has failed", Wait.TIMEOUT,
                () -> wanted.test(status(query)) || status(query).path("state").asText().equals("FAILED"), () -> status(query));
        JsonNode status = status(query);
        if (status.path("state").asText().equals("FAILED") && !wanted.test(status)) {
            throw new AssertionError("The query has failed: " + status);
        }
        return status;
    }

    public JsonNode awaitState(Query query, String state) {
        return awaitStatus(query, status -> status.path("state").asText().equals(state));
    }

    @Override
    public void close() {
        try {
            closer.close();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
