package org.milena.sql.query;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.milena.service.MetricFamilies.Family;
import org.milena.service.ServiceStatus;
import org.milena.service.ServiceStatus.Failure;
import org.milena.service.ServiceStatus.Metric;
import org.milena.sql.common.Json;
import org.milena.sql.common.SqlSettings;
import org.milena.sql.process.Engine;
import org.milena.sql.store.QueryStore;
import org.milena.sql.store.StoreState;
import org.milena.sql.store.StoredQuery;

/** The state of the service, from memory: for the REST API, the console's overview and the metrics. */
public record Status(SqlSettings settings, Engine engine, QueryStore store, Results results, ThisServer server, QueryViews views) {

    private static final List<String> STATES = List.of("starting", "running", "restarting", "pausing", "paused", "finished", "failed", "waiting");
    private static final List<Figure> FIGURES = List.of(
            new Figure("lag", SqlMetricFamilies.QUERY_LAG, 1),
            new Figure("recordsIn", SqlMetricFamilies.QUERY_RECORDS_IN, 1),
            new Figure("recordsOut", SqlMetricFamilies.QUERY_RECORDS_OUT, 1),
            new Figure("lateRecords", SqlMetricFamilies.QUERY_LATE_RECORDS, 1),
            new Figure("unreadableRecords", SqlMetricFamilies.QUERY_UNREADABLE_RECORDS, 1),
            new Figure("stateBytes", SqlMetricFamilies.QUERY_STATE_BYTES, 1),
            new Figure("lastCheckpoint", SqlMetricFamilies.QUERY_LAST_CHECKPOINT, 1000));

    /** A member of a query's view that is also a metric. */
    private record Figure(String member, Family family, double divisor) {
    }

    public ObjectNode describe() {
        StoreState state = store.cached().orElseGet(StoreState::new);
        Optional<String> problem = store.problem();
        ObjectNode status = Json.object().put("state", problem.isPresent() ? "waiting" : "ready").put("server", server.name());
        problem.ifPresent(message -> status.put("message", message));
        (server.isActive() ? Optional.of(server.name()) : views.activeServer(state)).ifPresent(name -> status.put("activeServer", name));
        status.put("engine", engine.running().isPresent() ? "running" : "stopped").put("flink", settings.externalFlink() ? "external" : "embedded")
                .put("sharedCheckpoints", settings.sharesCheckpoints() && !server.lacksCheckpoints())
                .put("queries", state.queries().size()).put("failedQueries", failures(state).size());
        status.putObject("limits").put("queries", settings.maxQueries()).put("interactiveQueries", settings.maxInteractiveQueries())
                .put("resultRows", settings.maxResultRows()).put("resultBytes", settings.maxResultBytes())
                .put("stateBytes", settings.maxStateBytes());
        return status;
    }

    public ServiceStatus report() {
        StoreState state = store.cached().orElseGet(StoreState::new);
        Optional<String> problem = store.problem();
        return new ServiceStatus(problem.isPresent() ? ServiceStatus.State.WAITING : ServiceStatus.State.RUNNING, problem.orElse(""),
                failures(state), metrics(state));
    }

    private List<Failure> failures(StoreState state) {
        return state.queries().stream().flatMap(query -> views.failure(state, query).map(cause -> new Failure(query.name(), -1, cause)).stream())
                .toList();
    }

    /** Only the active server reports the figures of queries, so that a sum over all servers counts them once. */
    private List<Metric> metrics(StoreState state) {
        List<Metric> metrics = new ArrayList<>(List.of(
                SqlMetricFamilies.ACTIVE.sample(server.isActive() ? 1 : 0),
                SqlMetricFamilies.ENGINE_RUNNING.sample(engine.running().isPresent() ? 1 : 0),
                SqlMetricFamilies.ENGINE_STARTS.sample(engine.starts()),
                SqlMetricFamilies.INTERACTIVE_QUERIES.sample(results.running())));
        List<ObjectNode> queries = new ArrayList<>();
        for (StoredQuery query : state.queries()) {
            queries.add(views.describe(state, query, false));
        }
        for (String name : STATES) {
            metrics.add(SqlMetricFamilies.QUERIES.sample(queries.stream().filter(query -> query.get("state").asText().equals(name)).count(), name));
        }
        for (Figure figure : server.isActive() ? FIGURES : List.<Figure>of()) {
            queries.stream().filter(query -> query.has(figure.member())).forEach(query -> metrics.add(figure.family()
                    .sample(query.get(figure.member()).asDouble() / figure.divisor(), query.get("name").asText())));
        }
        return metrics;
    }
}
