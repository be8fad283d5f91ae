package org.milena.sql.query;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.milena.sql.common.Json;
import org.milena.sql.store.Heartbeat;
import org.milena.sql.store.QueryDefinition;
import org.milena.sql.store.QueryStatus;
import org.milena.sql.store.StoreState;
import org.milena.sql.store.StoredQuery;

/** Shows persistent queries as the REST API does. It never blocks, and does not report a query as running when no server runs it. */
public final class QueryViews {

    private static final Duration SILENCE = Duration.ofSeconds(20);
    /** By the wall clock, which may differ between servers. It matters for a heartbeat that this server read when it started. */
    private static final Duration OLD = Duration.ofMinutes(5);

    private final ThisServer server;

    public QueryViews(ThisServer server) {
        this.server = server;
    }

    /** @param withRecords whether the caller may see a cause that quotes records */
    public ObjectNode describe(StoreState state, StoredQuery query, boolean withRecords) {
        QueryDefinition definition = query.definition();
        ObjectNode view = Json.object().put("name", definition.name()).put("sql", definition.sql()).put("author", definition.author())
                .put("created", definition.created()).put("sink", definition.sink()).put("onError", definition.onError());
        view.set("sources", Json.tree(definition.sources()));
        putIfPresent(view, "deadLetterTopic", definition.deadLetterTopic());
        QueryStatus status = query.status();
        if (status != null && status.figures() instanceof ObjectNode figures) {
            view.setAll(figures);
        }
        if (isWaiting(state, query)) {
            view.put("state", "waiting").put("cause", whyWaiting(state));
        } else if (status == null || status.generation() != query.generation()) {
            view.put("state", query.target().paused() ? "pausing" : "starting");
        } else {
            view.put("state", status.state().name().toLowerCase(Locale.ROOT));
            putIfPresent(view, "cause", withRecords ? status.cause() : status.summary());
            if (!query.isAtRest()) {
                putIfPresent(view, "server", activeServer(state).orElse(null));
            }
        }
        if (!view.has("server")) {
            view.remove(QueryJob.LIVE_FIGURES);
        }
        return view;
    }

    /** Why the query needs an operator's attention, without record contents. */
    public Optional<String> failure(StoreState state, StoredQuery query) {
        if (isWaiting(state, query)) {
            return Optional.of(whyWaiting(state));
        }
        return Optional.ofNullable(query.status()).filter(status -> status.generation() == query.generation()).map(QueryStatus::summary);
    }

    public Optional<String> activeServer(StoreState state) {
        return state.heartbeat().filter(heartbeat -> !heartbeat.released() && state.heartbeatAge().compareTo(SILENCE) < 0
                && System.currentTimeMillis() - heartbeat.time() < OLD.toMillis()).map(Heartbeat::server);
    }

    private boolean isWaiting(StoreState state, StoredQuery query) {
        boolean answered = query.status() != null && query.status().generation() == query.generation();
        boolean justRequested = System.currentTimeMillis() - Math.max(query.definition().created(), query.target().time()) < SILENCE.toMillis();
        return !query.isAtRest() && activeServer(state).isEmpty() && (answered || !justRequested);
    }

    private String whyWaiting(StoreState state) {
        String last = state.heartbeat().map(Heartbeat::server).orElse("that ran them");
        return server.lacksCheckpoints()
                ? "The checkpoints of the persistent queries are not in this server's checkpoint directory, so the queries wait for the server "
                        + last + ". For failover, milena.sql.checkpoint.dir must be the same shared directory on all servers."
                : "No server runs the persistent queries at the moment. One takes over within a minute if the brokers are available.";
    }

    private static void putIfPresent(ObjectNode view, String member, String value) {
        if (value != null) {
            view.put(member, value);
        }
    }
}
