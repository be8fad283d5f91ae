package org.milena.web.rest.json;

/** Thrown if a request body is not a valid JSON object. */
public class InvalidBodyException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    InvalidBodyException(String message) {
        super(message);
    }
}
