package org.milena.client.security;

import java.io.IOException;

/** TLS or the login failed for a reason that an immediate retry does not fix. The message has the cause and the remedy, and no secret. */
public final class HandshakeException extends IOException {

    private static final long serialVersionUID = 1L;

    public HandshakeException(String message) {
        super(message);
    }

    public HandshakeException(String message, Throwable cause) {
        super(message, cause);
    }
}
