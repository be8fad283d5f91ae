package org.milena.sql.query;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.milena.sql.common.Json;

/**
 * A statement with the user's choices. Those that do not apply to its kind are ignored, because a client cannot know the kind.
 *
 * @param name            of a persistent query, or null for the default
 * @param deadLetterTopic null for the default
 */
public record Statement(String sql, boolean live, boolean fromLatest, int limit, String name, OnError onError, String deadLetterTopic) {

    /** What a record that cannot be read does to the query. */
    public enum OnError {
        FAIL("fail"), DEAD_LETTER("dead-letter"), SKIP("skip");

        private final String text;

        OnError(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** The {@code options} of the engine's requests. */
    ObjectNode options() {
        return Json.object().put("live", live).put("fromLatest", fromLatest).put("skipUnreadable", onError == OnError.SKIP);
    }
}
