package org.milena.service;

/** The schema registry refused a request or could not be reached. */
public final class RegistryException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int status;
    private final int errorCode;

    public RegistryException(int status, int errorCode, String message, Throwable cause) {
        super(message, cause);
        this.status = status;
        this.errorCode = errorCode;
    }

    /** The HTTP status, or 0 if there was no response. */
    public int status() {
        return status;
    }

    /** The registry's error code, such as 40403, or 0 if the response did not come from a registry. */
    public int errorCode() {
        return errorCode;
    }

    /** Whether the registry is unavailable, as during a redeployment, so that the same request may succeed later. */
    public boolean isRetriable() {
        return status == 0 || status == 429 || status >= 500 || status == 404 && errorCode == 0;
    }
}
