package org.milena.broker.handler.audit;

import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/**
 * What became of one thing that a request was to change.
 *
 * @param name   as an operator calls it; may hold a user's text
 * @param result "done", or the name of an error
 * @param before the previous value, if the response reports it; else null
 */
public record Outcome(String name, Intent intent, String result, String before) {

    public static final String DONE = "done";

    /** While a coordinator is being elected nothing happens, and whoever asked asks again. */
    private static final Set<String> TO_COME_AGAIN = Set.of(Errors.COORDINATOR_LOAD_IN_PROGRESS.name(), Errors.NOT_COORDINATOR.name());

    public Outcome(String name, Intent intent, String result) {
        this(name, intent, result, null);
    }

    boolean comesAgain() {
        return TO_COME_AGAIN.contains(result);
    }

    /** For a line of the log. */
    String what() {
        return name + intent.words();
    }

    public static Outcome of(String name, Intent intent, short errorCode) {
        return new Outcome(name, intent, errorCode == Errors.NONE.code() ? DONE : Errors.forCode(errorCode).name());
    }
}
