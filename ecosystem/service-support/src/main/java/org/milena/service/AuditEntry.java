package org.milena.service;

import java.lang.System.Logger.Level;

/**
 * An entry for the audit log. No part of it may hold a secret, and all but the first three may be null.
 *
 * @param action  such as {@code CreateConnector}
 * @param address the client's IP address
 * @param error   null if the action succeeded, otherwise a short code such as {@link #DENIED} or {@link #FAILED}
 * @param origin  see {@link Caller#origin()}
 */
public record AuditEntry(String grant, String action, String resource, String address, String before, String after, String error, String message,
        String origin) {

    public static final String DENIED = "DENIED";
    public static final String FAILED = "FAILED";

    private static final System.Logger LOG = System.getLogger("org.milena.service.audit");

    /** A request that succeeded. */
    public static AuditEntry of(Caller caller, String action, String resource) {
        return new AuditEntry(caller.grant(), action, resource, caller.address(), null, null, null, null, caller.origin());
    }

    /** An action that succeeded outside a request. */
    public static AuditEntry of(String grant, String action, String resource, String address) {
        return new AuditEntry(grant, action, resource, address, null, null, null, null, null);
    }

    public AuditEntry withChange(String oldValue, String newValue) {
        return new AuditEntry(grant, action, resource, address, oldValue, newValue, error, message, origin);
    }

    public AuditEntry withError(String code, String cause) {
        return new AuditEntry(grant, action, resource, address, before, after, code, cause, origin);
    }

    /** Writes the entry to the server's log, in one line. */
    void log() {
        LOG.log(Level.INFO, "{0}", toString().replaceAll("[\\p{Cc}\\u2028\\u2029]", " "));
    }
}
