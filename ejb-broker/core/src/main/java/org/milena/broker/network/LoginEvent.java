package org.milena.broker.network;

/** What is counted for each listener that uses TLS or SASL. */
public enum LoginEvent {
    /** A first authentication has succeeded. */
    AUTHENTICATED,
    /** The same, by a client that is too old to re-authenticate. It is counted as {@link #AUTHENTICATED} too. */
    AUTHENTICATED_WITHOUT_REAUTH,
    /** A first authentication has failed. */
    FAILED,
    /** A re-authentication has succeeded. */
    REAUTHENTICATED,
    /** A re-authentication has failed. */
    REAUTHENTICATION_FAILED,
    /** A connection was closed because it sent a request after its session had expired. */
    EXPIRED,
    /** A connection was closed because its user was deleted or its credential revoked. */
    REVOKED
}
