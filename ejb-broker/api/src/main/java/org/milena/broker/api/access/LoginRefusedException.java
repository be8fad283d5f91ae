package org.milena.broker.api.access;

import java.time.Duration;

/** Thrown when a login fails. The message is safe to show to the client: it does not reveal whether the user exists. */
public class LoginRefusedException extends Exception {

    private static final long serialVersionUID = 1;

    private final Duration wait;

    /** @param wait the time during which further attempts are rejected; zero if the client may retry immediately */
    public LoginRefusedException(String message, Duration wait) {
        super(message);
        this.wait = wait;
    }

    /** Returns how long further login attempts are rejected; zero if the client may retry immediately. */
    public Duration getWait() {
        return wait;
    }
}
