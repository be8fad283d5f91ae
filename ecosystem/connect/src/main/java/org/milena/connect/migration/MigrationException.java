package org.milena.connect.migration;

import org.apache.kafka.connect.runtime.rest.errors.ConnectRestException;

/** A step of a migration that was refused or has failed, with the HTTP status to report. */
final class MigrationException extends ConnectRestException {

    static final int INVALID = 400;
    static final int FORBIDDEN = 403;
    static final int NOT_FOUND = 404;
    static final int CONFLICT = 409;
    static final int BUSY = 429;
    /** A cluster or a registry did not respond, or refused a request. */
    static final int UPSTREAM = 502;

    private static final long serialVersionUID = 1L;

    MigrationException(int status, String message) {
        super(status, message);
    }
}
