package org.milena.records;

/** Thrown when a search cannot start because too many searches are running or queued. The message can be shown to a user. */
public final class TooManySearchesException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    TooManySearchesException(String message) {
        super(message);
    }
}
