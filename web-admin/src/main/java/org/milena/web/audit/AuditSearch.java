package org.milena.web.audit;

import java.time.Instant;
import java.util.function.UnaryOperator;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.web.jms.JmsLabels;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;
import org.milena.web.page.Times;

/**
 * A search of the audit log, read from query parameters.
 *
 * @param from   null for no lower bound
 * @param until  null for the current time
 * @param before only entries with a smaller id are shown; {@link Long#MAX_VALUE} for the first page
 */
record AuditSearch(String text, Instant from, Instant until, long before) {

    /**
     * @param parameters returns a parameter by its name, or null
     * @throws InputException if a time cannot be read, or the range is empty
     */
    static AuditSearch of(UnaryOperator<String> parameters) {
        Instant from = time(parameters.apply("from"));
        Instant until = time(parameters.apply("until"));
        if (from != null && until != null && from.isAfter(until)) {
            throw new InputException(Texts.of("Audit", "wrong.range"));
        }
        String text = parameters.apply("q");
        String before = parameters.apply("before");
        return new AuditSearch(text == null ? "" : text.strip(), from, until,
                before != null && before.matches("\\d{1,18}") ? Long.parseLong(before) : Long.MAX_VALUE);
    }

    private static Instant time(String text) {
        return text == null || text.isBlank() ? null : Times.parse(text);
    }

    boolean isUnfiltered() {
        return text.isEmpty() && from == null && until == null;
    }

    Query query(JmsLabels jmsLabels, long beforeId, int limit) {
        return new Query(jmsLabels.searchText(text), from, until, beforeId, limit);
    }
}
