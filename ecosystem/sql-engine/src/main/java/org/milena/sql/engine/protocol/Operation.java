package org.milena.sql.engine.protocol;

import com.fasterxml.jackson.databind.JsonNode;

/** The handler of one kind of request. It is called by several threads at once and may block. */
@FunctionalInterface
public interface Operation {
    /**
     * Returns the response's {@code result}: a record, map, list or {@link JsonNode}, or null for an empty result.
     *
     * @throws EngineException for an error with a code; any other exception is reported as {@link ErrorCode#INTERNAL}
     */
    Object call(JsonNode request) throws Exception;
}
