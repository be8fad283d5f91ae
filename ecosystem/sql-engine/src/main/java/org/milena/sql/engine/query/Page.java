package org.milena.sql.engine.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The response to a fetch. {@code truncated} means that a limit ended the result before the query did. */
public record Page(List<Change> rows, boolean done, boolean truncated) {
    /** One row, and whether it is inserted (+I), the old or new row of an update (-U, +U), or deleted (-D). */
    public record Change(String op, List<JsonNode> values) {
    }
}
