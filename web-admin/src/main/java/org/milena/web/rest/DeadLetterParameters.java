package org.milena.web.rest;

import jakarta.ws.rs.QueryParam;
import org.milena.web.deadletters.LetterCursor;
import org.milena.web.deadletters.LetterFilter;
import org.milena.web.rest.view.DeadLetterSelectionInput;

/** The query parameters that select a page of dead letters. */
public class DeadLetterParameters {

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_LIMIT = 1_000;

    @QueryParam("group")
    private String group;

    @QueryParam("cause")
    private String cause;

    @QueryParam("q")
    private String search;

    @QueryParam("closed")
    private String closed;

    @QueryParam("from")
    private String from;

    @QueryParam("limit")
    private String limit;

    LetterFilter filter() {
        return new LetterFilter(group, cause, search);
    }

    boolean includesClosed() {
        return Parameters.bool("closed", closed, false);
    }

    LetterCursor from() {
        return DeadLetterSelectionInput.cursor("from", from, LetterCursor.START);
    }

    int limit() {
        return Parameters.number("limit", limit, DEFAULT_LIMIT, 1, MAX_LIMIT);
    }
}
