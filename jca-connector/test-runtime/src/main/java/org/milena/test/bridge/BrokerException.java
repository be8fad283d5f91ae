package org.milena.test.bridge;

/** The broker has refused a request. */
public final class BrokerException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String error;

    public BrokerException(String error, String message) {
        super(message);
        this.error = error;
    }

    /** The name of Kafka's error, such as {@code MESSAGE_TOO_LARGE}. */
    public String error() {
        return error;
    }
}
