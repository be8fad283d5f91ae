package org.milena.web.page;

/** Thrown if user input is invalid. The message is shown to the user and explains what to enter instead. */
public class InputException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public InputException(String message) {
        super(message);
    }
}
