package org.milena.sql.store;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.milena.sql.message.rest.QueryFigures;

/**
 * What the active server reports about a persistent query.
 *
 * @param generation the {@link StoredQuery#generation()} that this status responds to
 * @param cause      why the query failed or restarts, or null. It may quote records
 * @param summary    the cause without record contents, or null
 * @param storage    the id of the directory that has the query's checkpoints
 * @param started    whether the query may have written output, so that it must never start without its checkpoints
 * @param figures    lag, throughput and the like, or null
 * @param history    null until the query has run on this release
 */
public record QueryStatus(State state, long generation, String cause, String summary, String storage, boolean started, QueryFigures figures,
                          QueryHistory history) {

    static final String READS_EXACT_PLANS = "readsExactPlans";

    /** How release 0.3, which stores no error code, reports a {@link QueryDefinition#withheldPlan()}. */
    private static final String NO_PLAN_IN_0_3 = "The request has no member 'plan'.";
    private static final String AWAITS_UPGRADE = "The query was created by a newer release than that of the active server. It starts when an "
            + "upgraded server is the active one. Finish the upgrade.";

    /** The state of the query's job. */
    public enum State {
        STARTING, RUNNING, RESTARTING, PAUSED, FINISHED, FAILED;

        /** Whether the state lasts until a user's next request. */
        public boolean isAtRest() {
            return this == PAUSED || this == FINISHED || this == FAILED;
        }
    }

    public QueryFigures knownFigures() {
        return figures == null ? QueryFigures.UNKNOWN : figures;
    }

    public QueryHistory knownHistory() {
        return history == null ? QueryHistory.startingWith(knownFigures()) : history;
    }

    /** Earlier releases omit this member from each status that they write. */
    @JsonProperty(value = READS_EXACT_PLANS, access = JsonProperty.Access.READ_ONLY)
    boolean readsExactPlans() {
        return true;
    }

    /**
     * A query that an earlier release could not start has not failed: the next upgraded server starts it without a request.
     *
     * @param hadNoPlan whether it is known that the writer of this status could not read the query's plan
     */
    QueryStatus withoutFailureOfOlderServer(boolean hadNoPlan) {
        boolean awaitsUpgrade = state == State.FAILED && (hadNoPlan || NO_PLAN_IN_0_3.equals(cause));
        return awaitsUpgrade ? withState(State.RESTARTING, AWAITS_UPGRADE, AWAITS_UPGRADE) : this;
    }

    public QueryStatus withState(State newState, String newCause, String newSummary) {
        return new QueryStatus(newState, generation, newCause, newSummary, storage, started, figures, history);
    }

    public QueryStatus withFigures(QueryFigures newFigures, QueryHistory newHistory) {
        return new QueryStatus(state, generation, cause, summary, storage, started, newFigures, newHistory);
    }

    public QueryStatus withGeneration(long newGeneration) {
        return new QueryStatus(state, newGeneration, cause, summary, storage, started, figures, history);
    }

    public QueryStatus asStarted() {
        return new QueryStatus(state, generation, cause, summary, storage, true, figures, history);
    }
}
