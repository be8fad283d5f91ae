package org.milena.registry.model;

/** The error codes of Confluent's REST API, on which clients act. The first three digits are the HTTP status. */
public enum RegistryError {
    BAD_REQUEST(400),
    FORBIDDEN(40301),
    NOT_FOUND(404),
    SUBJECT_NOT_FOUND(40401),
    VERSION_NOT_FOUND(40402),
    SCHEMA_NOT_FOUND(40403),
    SUBJECT_SOFT_DELETED(40404),
    SUBJECT_NOT_SOFT_DELETED(40405),
    VERSION_SOFT_DELETED(40406),
    VERSION_NOT_SOFT_DELETED(40407),
    CONFIG_NOT_FOUND(40408),
    MODE_NOT_FOUND(40409),
    METHOD_NOT_ALLOWED(405),
    INCOMPATIBLE_SCHEMA(409),
    REQUEST_TOO_LARGE(413),
    UNSUPPORTED_MEDIA_TYPE(415),
    INVALID_SCHEMA(42201),
    INVALID_VERSION(42202),
    INVALID_COMPATIBILITY_LEVEL(42203),
    INVALID_MODE(42204),
    NOT_PERMITTED(42205),
    REFERENCE_EXISTS(42206),
    INVALID_SUBJECT(42208),
    SCHEMA_TOO_LARGE(42209),
    INVALID_RULE_SET(42210),
    TOO_MANY_REQUESTS(429),
    /** The storage has failed or timed out. A change may have been applied. */
    UNAVAILABLE(50001);

    private final int code;

    RegistryError(int code) {
        this.code = code;
    }

    public int code() {
        return code;
    }

    public int status() {
        return code < 1000 ? code : code / 100;
    }

    public RegistryException exception(String message) {
        return new RegistryException(this, message);
    }
}
