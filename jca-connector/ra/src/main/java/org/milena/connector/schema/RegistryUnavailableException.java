package org.milena.connector.schema;

/** The registry cannot be reached or refuses the login. The record is not at fault, so its delivery is retried and does not count as failed. */
public final class RegistryUnavailableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    RegistryUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }
}
