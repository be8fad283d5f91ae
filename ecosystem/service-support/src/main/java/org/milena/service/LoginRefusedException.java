package org.milena.service;

import java.time.Duration;

/** The credentials of a request are missing or wrong. The message may be shown to the client. */
public final class LoginRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Duration retryAfter;

    public LoginRefusedException(String message, Duration retryAfter) {
        super(message);
        this.retryAfter = retryAfter;
    }

    /** How long further attempts are refused after too many failures, or zero. */
    public Duration retryAfter() {
        return retryAfter;
    }
}
