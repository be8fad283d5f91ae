package org.milena.setup.move;

/** A move cannot go on. The message is for the operator. */
public final class MoveException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MoveException(String message) {
        super(message);
    }
}
