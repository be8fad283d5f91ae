package org.milena.service;

/** The user that a grant names has been deleted. A new user of the same name does not inherit the grant. */
public final class UserGoneException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public UserGoneException(String message) {
        super(message);
    }
}
