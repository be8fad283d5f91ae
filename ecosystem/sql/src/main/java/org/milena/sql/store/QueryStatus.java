package org.milena.sql.store;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * What the active server reports about a persistent query.
 *
 * @param generation the {@link StoredQuery#generation()} that this status responds to
 * @param cause      why the query failed or restarts, or null. It may quote records
 * @param summary    the cause without record contents, or null
 * @param storage    the id of the directory that has the query's checkpoints
 * @param started    whether the query may have written output, so that it must never start without its checkpoints
 * @param figures    lag, throughput and the like, or null
 */
public record QueryStatus(State state, long generation, String cause, String summary, String storage, boolean started, JsonNode figures) {

    /** The state of the query's job. */
    public enum State {
        STARTING, RUNNING, RESTARTING, PAUSED, FINISHED, FAILED;

        /** Whether the state lasts until a user's next request. */
        public boolean isAtRest() {
            return this == PAUSED || this == FINISHED || this == FAILED;
        }
    }

    public QueryStatus withState(State newState, String newCause, String newSummary) {
        return new QueryStatus(newState, generation, newCause, newSummary, storage, started, figures);
    }

    public QueryStatus withFigures(JsonNode newFigures) {
        return new QueryStatus(state, generation, cause, summary, storage, started, newFigures);
    }

    public QueryStatus withGeneration(long newGeneration) {
        return new QueryStatus(state, newGeneration, cause, summary, storage, started, figures);
    }

    public QueryStatus asStarted() {
        return new QueryStatus(state, generation, cause, summary, storage, true, figures);
    }
}
