package org.milena.web.service;

import org.milena.web.page.InputException;

/** A service is not deployed or did not respond. A page shows the message, which is in the user's language. */
public final class ServiceUnavailableException extends InputException {

    private static final long serialVersionUID = 1L;

    ServiceUnavailableException(String message) {
        super(message);
    }
}
