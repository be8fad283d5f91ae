package org.milena.broker.handler.audit;

import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * What the audit log records of an API.
 *
 * @param <Q> the request
 * @param <R> the response
 */
public final class Audit<Q, R> {

    private enum Scope { NONE, OPERATORS, ALL }

    @FunctionalInterface
    private interface Reader<Q, R> {
        AuditedRequest<R> read(String api, Q request, PreviousState former);
    }

    private final Scope scope;
    private final Reader<Q, R> reader;

    private Audit(Scope scope, Reader<Q, R> reader) {
        this.scope = scope;
        this.reader = reader;
    }

    /** For an API that administers nothing. */
    public static <Q, R> Audit<Q, R> none() {
        return new Audit<>(Scope.NONE, null);
    }

    /**
     * @param changes names what a request is to change; called before the request is authorized or served
     * @param results reads the error codes from the response, under the same names
     */
    public static <Q, R> Audit<Q, R> always(BiConsumer<Q, Changes> changes, BiConsumer<R, Results> results) {
        return new Audit<>(Scope.ALL, reader(changes, results));
    }

    /** For an API whose outcomes are more than an error code for each change. */
    public static <Q, R> Audit<Q, R> always(Function<Q, AuditedRequest<R>> reader) {
        return new Audit<>(Scope.ALL, (api, request, former) -> reader.apply(request));
    }

    /** For an API that is routine for clients, such as OffsetCommit: only requests from inside the server are recorded. */
    public static <Q, R> Audit<Q, R> ofOperators(BiConsumer<Q, Changes> changes, BiConsumer<R, Results> results) {
        return new Audit<>(Scope.OPERATORS, reader(changes, results));
    }

    /** As {@link #ofOperators(BiConsumer, BiConsumer)}, for an API whose outcomes are more than an error code for each change. */
    public static <Q, R> Audit<Q, R> ofOperators(Function<Q, AuditedRequest<R>> reader) {
        return new Audit<>(Scope.OPERATORS, (api, request, former) -> reader.apply(request));
    }

    private static <Q, R> Reader<Q, R> reader(BiConsumer<Q, Changes> readChanges, BiConsumer<R, Results> readResults) {
        return (api, request, former) -> {
            Changes changes = new Changes();
            readChanges.accept(request, changes);
            return new AuditedRequest<>(api, changes.before(former), response -> {
                Results results = new Results();
                readResults.accept(response, results);
                return changes.outcomes(results);
            }, error -> changes.outcomes(new Results().others(error.code())));
        };
    }

    /** Whether a request is recorded. Does not allocate: it is called for every produce and fetch. */
    public boolean covers(boolean byOperator) {
        return scope == Scope.ALL || scope == Scope.OPERATORS && byOperator;
    }

    AuditedRequest<R> read(String api, Q request, PreviousState former) {
        return reader.read(api, request, former);
    }
}
