package org.milena.records.content;

/** A schema that can't be had. The message says why, and can be shown to a user. */
final class RegistryException extends Exception {

    private static final long serialVersionUID = 1L;

    private final boolean unknown;

    private RegistryException(String message, boolean unknown, Throwable cause) {
        super(message, cause);
        this.unknown = unknown;
    }

    static RegistryException failed(String message, Throwable cause) {
        return new RegistryException(message, false, cause);
    }

    /** The registry answers, and has no such schema. */
    static RegistryException unknown(String message) {
        return new RegistryException(message, true, null);
    }

    boolean isUnknown() {
        return unknown;
    }
}
