package org.milena.broker.handler.audit;

import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/**
 * The result of a requested change on one resource.
 *
 * @param name   the resource's name as shown to operators; may contain client-supplied text
 * @param result "done", or the name of an error
 * @param before the previous value, if the response reports it; else null
 */
public record Outcome(String name, RequestedChange change, String result, String before) {

    public static final String DONE = "done";

    /** These errors occur while the coordinator moves or loads. Nothing has changed, and the client retries the request. */
    private static final Set<String> RETRIED_ERRORS = Set.of(Errors.COORDINATOR_LOAD_IN_PROGRESS.name(), Errors.NOT_COORDINATOR.name());

    public Outcome(String name, RequestedChange intent, String result) {
        this(name, intent, result, null);
    }

    boolean willBeRetried() {
        return RETRIED_ERRORS.contains(result);
    }

    /** Returns the resource's name and the requested change, for the log line. */
    String description() {
        return name + change.logSuffix();
    }

    public static Outcome of(String name, RequestedChange intent, short errorCode) {
        return new Outcome(name, intent, errorCode == Errors.NONE.code() ? DONE : Errors.forCode(errorCode).name());
    }
}
