package org.milena.sql.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.milena.sql.engine.catalog.TopicTable;
import org.milena.sql.engine.catalog.Topics;
import org.milena.sql.engine.flink.FlinkCluster;
import org.milena.sql.engine.lease.Lease;
import org.milena.sql.engine.lookup.Lookups;
import org.milena.sql.engine.protocol.EngineException;
import org.milena.sql.engine.protocol.ErrorCode;
import org.milena.sql.engine.protocol.Json;
import org.milena.sql.engine.protocol.Operation;
import org.milena.sql.engine.protocol.QueryOptions;
import org.milena.sql.engine.protocol.Session;
import org.milena.sql.engine.protocol.Settings;
import org.milena.sql.engine.query.InteractiveQueries;
import org.milena.sql.engine.query.PersistentQueries;
import org.milena.sql.engine.statement.AllowList;
import org.milena.sql.engine.statement.Column;
import org.milena.sql.engine.statement.Connections;
import org.milena.sql.engine.statement.Errors;
import org.milena.sql.engine.statement.Planner;

/** The operations of a configured engine: reads each request's members and calls the part that does the work. */
final class Operations implements Operation, AutoCloseable {
    /** A column in the response to {@code describe}. */
    record TableColumn(String name, String type, String role) {
    }

    /** The response to {@code describe}. */
    record TableDescription(String name, boolean upsert, boolean inferred, String keyFormat, String valueFormat, String timeColumn,
            long watermarkDelayMs, List<TableColumn> columns) {
    }

    private static final int DEFAULT_PAGE_ROWS = 500;
    private static final long DEFAULT_WAIT_MS = 1000;

    private final Settings settings;
    private final FlinkCluster cluster;
    private final Planner planner;
    private final InteractiveQueries interactive;
    private final PersistentQueries persistent;
    private final Lookups lookups;
    private final Lease lease = new Lease();

    Operations(Settings settings) {
        this.settings = settings;
        cluster = FlinkCluster.of(settings);
        planner = new Planner(settings);
        interactive = new InteractiveQueries(settings, cluster);
        persistent = new PersistentQueries(settings, cluster, planner);
        lookups = new Lookups(settings.runDirectory().resolve("lookups"));
    }

    @Override
    public Object call(JsonNode request) throws Exception {
        String operation = Json.text(request, "op");
        return switch (operation) {
            case "functions" -> Map.of("functions", AllowList.functions());
            case "tables" -> withTopics(request, topics -> Map.of("tables", topics.names()));
            case "describe" -> withTopics(request, topics -> describe(topics, Json.text(request, "table")));
            case "check" -> planner.check(Session.of(request), Json.text(request, "statement"), QueryOptions.of(request));
            case "compile" -> planner.compile(Session.of(request), Json.text(request, "statement"), QueryOptions.of(request));
            case "query" -> interactive.start(planner.select(Session.of(request), Json.text(request, "statement"), QueryOptions.of(request)),
                    QueryOptions.of(request), request.path("limit").asInt(settings.maxRows()));
            case "fetch" -> interactive.fetch(query(request), request.path("max").asInt(DEFAULT_PAGE_ROWS),
                    request.path("waitMs").asLong(DEFAULT_WAIT_MS));
            case "lookup" -> lookups.lookup(request);
            case "status" -> Map.of("queries", persistent.status());
            default -> {
                command(operation, request);
                yield null;
            }
        };
    }

    private void command(String operation, JsonNode request) {
        switch (operation) {
            case "cancel" -> interactive.cancel(query(request));
            case "start" -> persistent.start(new PersistentQueries.Start(query(request), Session.of(request), Json.text(request, "plan"),
                    QueryOptions.of(request), request.path("resume").asBoolean(), request.path("acceptLoss").asBoolean()));
            case "lease" -> lease.renew(request.path("ms").asLong());
            case "pause" -> persistent.pause(query(request));
            case "stop" -> persistent.stop(query(request));
            case "drop" -> persistent.drop(query(request), request.hasNonNull("session") ? Session.of(request) : null);
            default -> throw new EngineException(ErrorCode.BAD_REQUEST, "There is no operation '" + operation + "'.");
        }
    }

    private static String query(JsonNode request) {
        return Json.text(request, "query");
    }

    private static Object withTopics(JsonNode request, Function<Topics, Object> operation) {
        try (Topics topics = Connections.topics(Session.of(request))) {
            return operation.apply(topics);
        } catch (RuntimeException e) {
            throw Errors.translate(e);
        }
    }

    private static TableDescription describe(Topics topics, String name) {
        TopicTable table = topics.table(name).orElseThrow(() -> new EngineException(ErrorCode.NOT_FOUND,
                "There is no table " + name + ": the topic does not exist, or you may not access it."));
        List<TableColumn> columns = table.columns().stream()
                .map(column -> new TableColumn(column.name(), Column.of(column.name(), column.type()).type(), column.role().name())).toList();
        return new TableDescription(table.topic(), table.upsert(), table.inferred(), table.keyFormat(), table.valueFormat(), table.timeColumn(),
                table.watermarkDelayMs(), columns);
    }

    @Override
    public void close() {
        lookups.close();
        interactive.close();
        persistent.close();
        cluster.close();
    }
}
