package org.milena.records;

/** Too much is being searched. The message can be shown to a user. */
public final class BusyException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    BusyException(String message) {
        super(message);
    }
}
