package org.milena.records.content;

/** A schema cannot be obtained. The message states the cause and can be shown to a user. */
public final class RegistryException extends Exception {

    private static final long serialVersionUID = 1L;

    private enum Kind { UNKNOWN, UNAVAILABLE, FORBIDDEN, FAILED }

    private final Kind kind;

    private RegistryException(String message, Kind kind, Throwable cause) {
        super(message, cause, false, false); // A search can cause one for every record.
        this.kind = kind;
    }

    /** This one schema cannot be read or parsed. */
    public static RegistryException failed(String message, Throwable cause) {
        return new RegistryException(message, Kind.FAILED, cause);
    }

    /** The registry works, and has no such schema. */
    public static RegistryException unknown(String message) {
        return new RegistryException(message, Kind.UNKNOWN, null);
    }

    /** The registry cannot provide any schema at present. */
    public static RegistryException unavailable(String message) {
        return new RegistryException(message, Kind.UNAVAILABLE, null);
    }

    /** The user may not read the schema. */
    public static RegistryException forbidden(String message) {
        return new RegistryException(message, Kind.FORBIDDEN, null);
    }

    public boolean isForbidden() {
        return kind == Kind.FORBIDDEN;
    }

    public boolean isUnknown() {
        return kind == Kind.UNKNOWN;
    }

    public boolean isUnavailable() {
        return kind == Kind.UNAVAILABLE;
    }
}
