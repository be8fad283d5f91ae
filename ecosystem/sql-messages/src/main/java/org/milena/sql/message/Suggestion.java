package org.milena.sql.message;

/**
 * Another way to read a topic, which its recent records point to.
 *
 * @param correction complete: it includes what still applies of the table's correction, and replaces it
 */
public record Suggestion(Code code, String message, Correction correction) {

    /** What was detected. */
    public enum Code { DEBEZIUM, CONNECT_JSON, CSV, JSON_KEY, DECIMALS, TIME_UNIT, EVENT_TIME, MIXED_TYPES }
}
