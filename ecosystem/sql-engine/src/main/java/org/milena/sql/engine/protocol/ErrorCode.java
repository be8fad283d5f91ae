package org.milena.sql.engine.protocol;

/** The kinds of error in a response, and of a query's failure. */
public enum ErrorCode {
    /** A member of the request is missing or malformed. */
    BAD_REQUEST,
    /** The statement does not parse, refers to something unknown, or cannot be planned. */
    INVALID_STATEMENT,
    /** The statement uses something that is not on the allow lists. */
    NOT_ALLOWED,
    /** The author lacks a right, or no longer exists. */
    FORBIDDEN,
    /** The table or query does not exist. */
    NOT_FOUND,
    /** The table or query exists already. */
    CONFLICT,
    /** The limit on state size, result size or the number of queries was reached. */
    LIMIT,
    /** The broker, the schema registry or Flink cannot be reached. A later attempt may succeed. */
    UNAVAILABLE,
    /** A query that ran before has no checkpoint directory here. */
    NO_CHECKPOINT,
    /** Output that belongs to the last checkpoint was not committed in time, or may not have been. */
    OUTPUT_LOST,
    /** The query's job failed while it ran. */
    QUERY_FAILED,
    /** An unexpected error, which the engine logs. */
    INTERNAL
}
