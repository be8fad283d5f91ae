package org.milena.broker.api.security;

/**
 * What ACLs do to the requests of Kafka clients. In every mode, changes of users, credentials, ACLs, quotas and security configs are authorized as if
 * ACLs were enforced.
 */
public enum AclMode {
    /** Every request is served. */
    OFF,
    /** Every request is served, and what enforcement would deny is recorded. */
    SHADOW,
    /** A request is served only as far as it is allowed. */
    ENFORCE
}
