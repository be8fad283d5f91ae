package org.milena.sql.engine.protocol;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The user's choices for one query. Every member is optional in a request.
 *
 * @param live whether sources keep reading past the current log end offsets; always true for a persistent query
 * @param fromLatest whether sources start at the log end offset when there is no checkpoint; upsert tables are always read from the start
 * @param deadLetterTopic the topic for unreadable records, or null
 * @param skipUnreadable whether unreadable records are only counted; with neither this nor a dead-letter topic, such a record stops the query
 */
public record QueryOptions(boolean live, boolean fromLatest, String deadLetterTopic, boolean skipUnreadable) {
    /** Reads the member {@code options} of a request. */
    public static QueryOptions of(JsonNode request) {
        return request.hasNonNull("options") ? Json.required(request, "options", QueryOptions.class) : new QueryOptions(false, false, null, false);
    }

    public QueryOptions asLive() {
        return new QueryOptions(true, fromLatest, deadLetterTopic, skipUnreadable);
    }
}
