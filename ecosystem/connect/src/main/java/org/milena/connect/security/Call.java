package org.milena.connect.security;

import java.util.Optional;
import org.milena.service.AuditEntry;
import org.milena.service.Caller;

/**
 * The REST request that a thread is serving. Kafka's resources pass no caller to the herder, so {@link RouteGuard} leaves it here, and
 * {@link GuardedHerder} adds what the audit needs. The herder's thread may set {@link #forwarded}.
 */
final class Call {

    private static final ThreadLocal<Call> CURRENT = new ThreadLocal<>();

    private final Caller caller;
    private final Route route;
    private String action;
    private String resource;
    private String before;
    private String after;
    private volatile boolean forwarded;

    Call(Caller caller, Route route) {
        this.caller = caller;
        this.route = route;
        this.action = route.action();
        this.resource = route.resource();
    }

    /** Empty on a thread that serves no request. */
    static Optional<Call> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    void begin() {
        CURRENT.set(this);
    }

    static void end() {
        CURRENT.remove();
    }

    Caller caller() {
        return caller;
    }

    Route route() {
        return route;
    }

    /** Neither value may contain a secret. */
    void changes(String newAction, String connector, String oldValue, String newValue) {
        action = newAction;
        resource = connector;
        before = oldValue;
        after = newValue;
    }

    /** Another worker serves the request, and audits it. */
    void forwarded() {
        forwarded = true;
    }

    /** Empty if the request changes nothing on this worker. */
    Optional<AuditEntry> auditEntry(int status) {
        if (action == null || forwarded || caller.grant() == null) {
            return Optional.empty();
        }
        AuditEntry entry = AuditEntry.of(caller, action, resource).withChange(before, after);
        return Optional.of(status < 400 ? entry : entry.withError(status == 403 ? AuditEntry.DENIED : AuditEntry.FAILED, "HTTP status " + status));
    }
}
