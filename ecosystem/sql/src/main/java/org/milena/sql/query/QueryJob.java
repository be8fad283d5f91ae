package org.milena.sql.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.milena.common.retry.Backoff;
import org.milena.service.BrokerUnavailableException;
import org.milena.service.UserGoneException;
import org.milena.sql.common.Json;
import org.milena.sql.common.SqlException;
import org.milena.sql.common.SqlException.Code;
import org.milena.sql.process.Engine;
import org.milena.sql.process.EngineProcess;
import org.milena.sql.store.QueryDefinition;
import org.milena.sql.store.QueryStatus;
import org.milena.sql.store.QueryStatus.State;
import org.milena.sql.store.QueryStore;
import org.milena.sql.store.StoredQuery;

/**
 * Brings one persistent query to the state that users requested, on the active server.
 *
 * <p>The runner's thread calls {@link #step}, which never blocks. What may block runs as an action on another thread, one at a time, and until it
 * ends only that thread changes this object. Every action can be repeated, by this server or a successor.
 */
final class QueryJob {

    /** The figures that mean nothing once the job has stopped. */
    static final List<String> LIVE_FIGURES = List.of("lag", "recordsInPerSecond", "recordsOutPerSecond");

    private static final Logger LOG = System.getLogger(QueryJob.class.getName());
    private static final List<String> TOTALS = List.of("recordsIn", "recordsOut", "lateRecords", "unreadableRecords", "stateBytes", "restarts");
    private static final Duration RIGHTS_INTERVAL = Duration.ofSeconds(3);
    private static final Duration STABLE_AFTER = Duration.ofMinutes(2);
    private static final Backoff BACKOFF = new Backoff(1_000, 60_000);
    private static final int ATTEMPTS_BEFORE_ALERT = 3;
    private static final int MAX_CAUSE = 2000;

    private final QueryRunner.Context context;
    private final QueryStore store;
    private final QueryDefinition query;
    private final Executor actions;
    private volatile QueryStatus status;
    private volatile boolean busy;
    private volatile boolean removed;
    /** The process that runs the job, or null. */
    private volatile EngineProcess process;
    private volatile long startedNanos;
    /** Whether the job was started with a login that ends with the query. */
    private volatile boolean boundLogin;
    private QueryStatus written;
    private long nextActionNanos = System.nanoTime();
    private long request;
    private boolean dropping;
    private int failedAttempts;

    /** The engine's {@code status} of all jobs, requested at {@code nanos}. */
    record Report(EngineProcess process, long nanos, JsonNode queries) {
    }

    QueryJob(QueryRunner.Context context, QueryStore store, StoredQuery stored, Executor actions) {
        this.context = context;
        this.store = store;
        this.actions = actions;
        query = stored.definition();
        request = stored.generation();
        written = stored.status();
        status = written == null ? new QueryStatus(State.STARTING, -1, null, null, context.storage(), false, null)
                : written.state() == State.RUNNING ? written.withState(State.RESTARTING, null, null) : written;
    }

    QueryStatus status() {
        return status;
    }

    /** Whether the query's state has been deleted, so that its records can be too. */
    boolean isRemoved() {
        return removed;
    }

    boolean isActive() {
        return !removed && (busy || !status.state().isAtRest());
    }

    boolean mayUseUnboundLogin() {
        return isActive() && !boundLogin;
    }

    boolean runsOn(EngineProcess engine) {
        return process == engine;
    }

    /** Whether more than the figures has changed since the last write. */
    boolean hasNews() {
        return written == null || !status.withFigures(null).equals(written.withFigures(null));
    }

    void written(QueryStatus committed) {
        written = committed;
    }

    /** @param report null if there is no new one */
    void step(StoredQuery stored, Report report) {
        if (busy || removed) {
            return;
        }
        if (stored.generation() != request || stored.dropped() != dropping) { // a user's request does not wait for a backoff
            request = stored.generation();
            dropping = stored.dropped();
            failedAttempts = 0;
            nextActionNanos = System.nanoTime();
        }
        if (dropping) {
            act(this::drop);
        } else if (status.generation() != request && stored.target().paused()) {
            act(this::pause);
        } else if (status.generation() != request) {
            status = status.withGeneration(request);
            if (process == null) {
                change(State.STARTING, null, null);
            }
        } else if (process != null) {
            watch(report);
        } else if (!status.state().isAtRest() && !hasNews()) { // the store must first have the checkpoint directory and the lease
            act(() -> start(stored.target().acceptLoss() && status.state() == State.STARTING));
        }
    }

    private void watch(Report report) {
        if (!process.isAlive()) {
            lost(process.exitReason());
            return;
        }
        if (report != null && report.process() == process && report.nanos() - startedNanos > 0) {
            JsonNode job = report.queries().get(query.id());
            if (job == null) {
                lost("The SQL engine no longer has the query's job.");
                return;
            }
            observe(job);
        }
        if (process != null) {
            act(this::checkRightsAndTopics);
        }
    }

    private void lost(String cause) {
        process = null;
        if (System.nanoTime() - startedNanos > STABLE_AFTER.toNanos()) {
            failedAttempts = 0;
        }
        backOff();
        change(State.RESTARTING, cause, failedAttempts < ATTEMPTS_BEFORE_ALERT ? null : cause);
    }

    private void observe(JsonNode job) {
        ObjectNode figures = status.figures() instanceof ObjectNode old ? old.deepCopy().remove(LIVE_FIGURES) : Json.object();
        for (List<String> names : List.of(LIVE_FIGURES, TOTALS)) {
            names.stream().filter(job::hasNonNull).forEach(name -> figures.set(name, job.get(name)));
        }
        if (job.path("lastCheckpointTime").asLong() > 0) {
            figures.set("lastCheckpoint", job.get("lastCheckpointTime"));
        }
        status = status.withFigures(figures);
        State state = State.valueOf(job.path("state").asText());
        SqlException failure = job.hasNonNull("failure") ? SqlException.ofEngine(job.get("failure")) : null;
        if (state == State.FAILED && failure != null && failure.code() == Code.UNAVAILABLE) {
            lost(failure.getMessage());
        } else if (state == State.FAILED) {
            fail(failure != null ? failure : new SqlException(Code.QUERY_FAILED, "The query's job has ended. Resume the query to restart it."));
        } else if (state == State.RESTARTING && failure != null) {
            change(state, failure.getMessage(), job.path("restarts").asInt() < ATTEMPTS_BEFORE_ALERT ? null : "The query restarts repeatedly.");
        } else if (state != State.STARTING) {
            change(state, null, null);
            process = state == State.FINISHED ? null : process;
        }
    }

    private void act(Runnable action) {
        if (System.nanoTime() - nextActionNanos < 0) {
            return;
        }
        busy = true;
        actions.execute(() -> {
            try {
                action.run();
            } catch (RuntimeException e) {
                retryLater(e);
            } finally {
                busy = false;
            }
        });
    }

    private void retryLater(RuntimeException e) {
        boolean expected = e instanceof SqlException || e instanceof BrokerUnavailableException;
        String cause = expected ? e.getMessage() : "An unexpected error occurred. The server's log has details.";
        backOff();
        if (expected || Thread.currentThread().isInterrupted()) {
            LOG.log(Thread.currentThread().isInterrupted() ? Level.DEBUG : Level.INFO, "An operation on the query {0} will be retried: {1}",
                    query.name(), e.getMessage());
        } else {
            LOG.log(Level.ERROR, "An operation on the query " + query.name() + " failed unexpectedly, and will be retried", e);
        }
        if (process == null && !status.state().isAtRest()) {
            status = status.withState(status.state(), shortened(cause), failedAttempts < ATTEMPTS_BEFORE_ALERT ? null : "The query cannot start.");
        }
    }

    private void backOff() {
        nextActionNanos = System.nanoTime() + Duration.ofMillis(BACKOFF.delayMs(failedAttempts++)).toNanos();
    }

    private void start(boolean acceptLoss) {
        if (!authorHasRights() || !topicsAreUnchanged()) {
            return;
        }
        boundLogin = context.access().bindLogins();
        EngineProcess engine = context.engine().process();
        context.lease().bind(engine);
        ObjectNode start = context.access().request(query.grant(), query.id(), Map.of()).put("query", query.id()).put("plan", query.plan())
                .put("resume", status.started()).put("acceptLoss", acceptLoss).set("options", query.options());
        try {
            engine.call("start", start, Engine.TIMEOUT);
        } catch (SqlException e) {
            if (e.code() == Code.UNAVAILABLE) {
                throw e;
            }
            fail(e);
            return;
        }
        status = status.asStarted();
        startedNanos = System.nanoTime();
        process = engine;
    }

    private void checkRightsAndTopics() {
        nextActionNanos = System.nanoTime() + RIGHTS_INTERVAL.toNanos();
        try {
            if (authorHasRights() && topicsAreUnchanged() && !boundLogin && context.access().bindLogins()) {
                context.engine().call("pause", request());
                process = null;
                nextActionNanos = System.nanoTime();
                change(State.RESTARTING, "The query switches to a login that ends with it.", null);
            }
        } catch (BrokerUnavailableException e) {
            LOG.log(Level.DEBUG, "The author's rights are checked again later; the brokers enforce them meanwhile", e);
        }
    }

    /** The brokers refuse the job's requests anyway. This also stops a job that is idle or only retries, and names the missing right. */
    private boolean authorHasRights() {
        String cause;
        try {
            context.access().requireAuthor(query);
            return true;
        } catch (UserGoneException e) {
            cause = "The query's author " + query.author() + " has been deleted. Drop the query and create it again.";
        } catch (SqlException e) {
            cause = e.getMessage() + " Restore the right and resume the query.";
        }
        if (mayBeRunning()) {
            context.engine().call("stop", request());
        }
        fail(new SqlException(Code.FORBIDDEN, cause));
        return false;
    }

    /**
     * Flink knows topics only by name. In a new source it would continue at the old offsets and skip records, and a new sink lacks the earlier
     * results. A missing topic proves nothing, because a broker may not know of it yet.
     */
    private boolean topicsAreUnchanged() {
        List<String> replaced = store.topicIds(query.topicIds().keySet()).entrySet().stream()
                .filter(topic -> !topic.getValue().equals(query.topicIds().get(topic.getKey()))).map(Map.Entry::getKey).sorted().toList();
        if (replaced.isEmpty()) {
            return true;
        }
        if (mayBeRunning()) {
            context.engine().call("stop", request());
        }
        fail(new SqlException(Code.QUERY_FAILED, "The topic " + replaced.get(0) + " was deleted and created again, so the query cannot continue "
                + "where it was. Drop the query and create it again."));
        return false;
    }

    private void pause() {
        if (mayBeRunning()) {
            context.engine().call("pause", request());
        }
        process = null;
        status = status.withState(State.PAUSED, null, null).withGeneration(request);
        LOG.log(Level.INFO, "The query " + query.name() + " is paused.");
    }

    private void drop() {
        ObjectNode drop;
        try {
            drop = context.access().request(query.grant(), query.id(), Map.of()).setAll(request());
        } catch (UserGoneException e) {
            drop = request(); // without a login, open transactions end by their timeout
        }
        context.engine().call("drop", drop);
        context.access().operations().jobLogins().end(query.id());
        process = null;
        removed = true;
        LOG.log(Level.INFO, "The query " + query.name() + " has been dropped, and its state deleted.");
    }

    /** A start that timed out may have succeeded, and an external Flink outlives the engine. */
    private boolean mayBeRunning() {
        return context.settings().externalFlink() || context.engine().running().isPresent();
    }

    private ObjectNode request() {
        return Json.object().put("query", query.id());
    }

    private void fail(SqlException failure) {
        process = null;
        String cause = failure.getMessage();
        change(State.FAILED, cause, switch (failure.code()) {
            case FORBIDDEN -> "The query's author has been deleted or lacks a right.";
            case LIMIT -> "The query has reached a limit.";
            case NO_CHECKPOINT -> "The query's checkpoints are missing.";
            case OUTPUT_LOST -> "The query does not resume because output may have been lost.";
            default -> "Users who may read its topics see the cause on its page.";
        });
        if (failure.code() == Code.OUTPUT_LOST) {
            status = status.withFigures((status.figures() instanceof ObjectNode old ? old.deepCopy() : Json.object()).put("outputLost", true));
        }
    }

    private void change(State state, String cause, String summary) {
        QueryStatus old = status;
        status = old.withState(state, shortened(cause), summary);
        if (old.figures() instanceof ObjectNode figures && figures.has("outputLost")) {
            status = status.withFigures(figures.deepCopy().without("outputLost"));
        }
        if (old.state() != state || !Objects.equals(old.cause(), status.cause())) {
            LOG.log(state == State.FAILED ? Level.WARNING : Level.INFO, "The query " + query.name() + " is now "
                    + state.name().toLowerCase(Locale.ROOT) + (cause == null ? "." : ": " + status.cause().replaceAll("\\R", " ")));
        }
    }

    private static String shortened(String cause) {
        return cause == null || cause.length() <= MAX_CAUSE ? cause : cause.substring(0, MAX_CAUSE) + "…";
    }
}
