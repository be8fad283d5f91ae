package org.milena.broker.api.access;

import java.time.Instant;
import java.util.List;
import org.milena.broker.api.operation.Caller;

/** The audit log of changes made through the console, the REST API and Kafka's tools. */
public interface AuditTrail {

    /** Returns the matching entries, newest first. Requires the administrator role; other users can call {@link #latest}. */
    List<Entry> search(Caller caller, Query query);

    /** Returns the latest changes to resources that the caller may see. */
    List<Entry> latest(Caller caller, int count);

    /**
     * A search of the audit log.
     *
     * @param text a case-insensitive substring of the user, operation or subject; "" matches all entries
     * @param from the start of the time range; null for no lower bound
     * @param until the end of the time range; null for the current time
     * @param before returns only entries with a smaller id, for paging; {@link Long#MAX_VALUE} for the first page
     * @param limit the maximum number of entries, up to 1000
     */
    record Query(String text, Instant from, Instant until, long before, int limit) {
    }

    /**
     * A change, or a rejected attempt to make one.
     *
     * @param at the time of the change
     * @param origin {@code console}, {@code rest}, {@code application}, or the listener that a Kafka client connected to
     * @param operation Kafka's name of the operation, such as {@code CreateTopics}
     * @param subject the affected resource, such as a topic name
     * @param before the previous value; null if unknown
     * @param after the requested value; null if the operation has none
     * @param result {@code done}, or Kafka's name of the error
     */
    record Entry(long id, Instant at, String user, String address, String origin, String operation, String subject, String before, String after,
                 String result) {
    }
}
