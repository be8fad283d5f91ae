package org.milena.web.sql;

import org.milena.web.page.InputException;

/** The SQL service returned an error. A page shows the service's message. */
final class RefusedException extends InputException {

    private static final long serialVersionUID = 1L;

    private final int status;

    RefusedException(int status, String message) {
        super(message);
        this.status = status;
    }

    int status() {
        return status;
    }
}
