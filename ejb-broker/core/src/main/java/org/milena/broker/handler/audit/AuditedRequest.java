package org.milena.broker.handler.audit;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/**
 * A request whose outcome is still to be recorded.
 *
 * @param operation  its name in the audit log
 * @param before     the values before the request, by the names of the outcomes
 * @param onResponse the outcomes according to a response
 * @param onFailure  the outcomes if the request fails as a whole
 */
public record AuditedRequest<R>(String operation, CompletableFuture<Map<String, String>> before, Function<R, List<Outcome>> onResponse,
                                Function<Errors, List<Outcome>> onFailure) {

    /** Without values from before the request, other than those in the outcomes. */
    public AuditedRequest(String operation, Function<R, List<Outcome>> onResponse, Function<Errors, List<Outcome>> onFailure) {
        this(operation, PreviousState.NO_VALUES, onResponse, onFailure);
    }
}
