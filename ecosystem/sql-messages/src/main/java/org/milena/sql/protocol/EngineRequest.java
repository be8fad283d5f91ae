package org.milena.sql.protocol;

import com.fasterxml.jackson.databind.JavaType;
import java.util.List;
import java.util.Map;
import org.milena.sql.message.DroppedRecords;
import org.milena.sql.message.LookupResult;
import org.milena.sql.message.TableDescription;

/**
 * A request to the engine. Its line has an {@code id}, the record's name in lower case as {@code op}, and the record's members. The line of the
 * response has the same {@code id}, and either a {@code result} or an {@code error}, which is a {@link Failure}.
 *
 * @param <R> the type of the result
 */
public sealed interface EngineRequest<R> {
    /** The result of a request that returns nothing. */
    record Done() {
    }

    /** The result of {@link Configure}. */
    record Configured(String flinkVersion) {
    }

    /** The result of {@link Functions}. */
    record FunctionNames(List<String> functions) {
    }

    /** The result of {@link Status}, by query id. */
    record Jobs(Map<String, JobStatus> queries) {
    }

    /** The result of {@link Pause}. {@code drops} has the job's final counts, or is null if they are unknown. */
    record Paused(DroppedRecords drops, long reachedCheckpoint) {
    }

    /** Shows that the engine responds. It is served at any time. */
    record Ping() implements EngineRequest<Done> {
    }

    /** The first request, which is sent once. */
    record Configure(Settings settings) implements EngineRequest<Configured> {
    }

    /** Lists the functions that statements may call. */
    record Functions() implements EngineRequest<FunctionNames> {
    }

    /** Describes a table with the session's correction. A correction that is not stored yet is checked more strictly. */
    record Describe(Session session, String table, boolean newCorrection) implements EngineRequest<TableDescription> {
    }

    /** Plans a statement without side effects. */
    record Check(Session session, String statement, QueryOptions options) implements EngineRequest<Planned> {
    }

    /** Describes the plan of a statement without side effects. The statement does not start with EXPLAIN. */
    record Explain(Session session, String statement, QueryOptions options) implements EngineRequest<Explained> {
    }

    /** Plans a persistent query, and creates the topics and schemas that it needs. */
    record Compile(Session session, String statement, QueryOptions options) implements EngineRequest<Planned> {
    }

    /** Starts a SELECT. Without a limit, the configured maximum applies. */
    record Query(Session session, String statement, QueryOptions options, Integer limit) implements EngineRequest<Started> {
    }

    /** Returns up to {@code max} rows of a SELECT, each of them once. */
    record Fetch(String query, int max, long waitMs) implements EngineRequest<Page> {
    }

    /** Ends a SELECT. */
    record Cancel(String query) implements EngineRequest<Done> {
    }

    /** Finds a row by the texts of its key columns, where null stands for NULL. The limits apply to all indexes together. */
    record Lookup(Session session, String table, Map<String, String> key, int maxTables, long maxBytes) implements EngineRequest<LookupResult> {
    }

    /**
     * Submits the job of a persistent query, unless it runs already.
     *
     * @param resume whether the query was started before, so that its checkpoint directory must exist
     * @param acceptLoss whether to resume although output of the last checkpoint is lost
     * @param acceptDuplicates whether to resume although the checkpoint is outdated
     * @param reachedCheckpoint the position (epoch and id in one number) of the newest checkpoint that the query is known to have
     * @param stateTtlMs replaces the state TTL of the plan, unless it is null
     * @param olderServers whether a server of release 0.4 may resume from the job's checkpoints
     */
    record Start(String query, Session session, String plan, QueryOptions options, boolean resume, boolean acceptLoss, boolean acceptDuplicates,
            long reachedCheckpoint, Long stateTtlMs, boolean olderServers) implements EngineRequest<Done> {
    }

    /** Reports the persistent queries that were started and not paused, stopped or dropped. */
    record Status() implements EngineRequest<Jobs> {
    }

    /** Lets the engine run for this long, after which it halts itself. 0 lifts the limit. */
    record Lease(long ms) implements EngineRequest<Done> {
    }

    /** Ends a persistent query's job with a savepoint. */
    record Pause(String query) implements EngineRequest<Paused> {
    }

    /** Cancels a persistent query's job and keeps its checkpoints. */
    record Stop(String query) implements EngineRequest<Done> {
    }

    /** Cancels a persistent query's job and deletes its state. The session is null if the author no longer exists. */
    record Drop(String query, Session session) implements EngineRequest<Done> {
    }

    /** The type argument with which this request's record implements the interface. */
    default JavaType responseType() {
        return Json.MAPPER.constructType(getClass()).findTypeParameters(EngineRequest.class)[0];
    }
}
