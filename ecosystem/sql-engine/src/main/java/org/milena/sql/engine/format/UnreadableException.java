package org.milena.sql.engine.format;

/**
 * A key or value does not fit its table's columns, or a row does not fit its topic's schema. The message is a clause such as "amount: expected
 * BIGINT, but found 1.5". It has no stack trace, because a producer can cause one for every record.
 */
public final class UnreadableException extends Exception {

    private static final long serialVersionUID = 1L;

    public UnreadableException(String message) {
        super(message, null, false, false);
    }

    /** Returns the same problem, prefixed with the field or the part of the record that has it. */
    public UnreadableException in(String place) {
        return new UnreadableException(place + ": " + getMessage());
    }
}
