package org.milena.sql.engine.format;

/** The schema registry is unavailable or refused a request. This says nothing about a record, so no record is skipped because of it. */
public final class RegistryFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int status;

    RegistryFailure(String message, int status, Throwable cause) {
        super(message, cause);
        this.status = status;
    }

    /** Whether the registry works, and refused the request for its content or for the user's rights. */
    public boolean isRefusal() {
        return isForbidden() || status == 409 || status == 422;
    }

    /** Whether the user lacks a right on the subject or the schema. */
    public boolean isForbidden() {
        return status == 403;
    }
}
