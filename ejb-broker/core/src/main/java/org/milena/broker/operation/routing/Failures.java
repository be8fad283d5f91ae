package org.milena.broker.operation.routing;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.OperationException;

/**
 * Translates errors. The operations layer throws Kafka's exceptions internally, but its callers do not depend on Kafka and receive an
 * {@link OperationException}.
 */
public final class Failures {

    private static final Logger LOG = System.getLogger(Failures.class.getName());

    private Failures() {
    }

    /** Throws Kafka's exception for an error code in a response, unless the code is NONE. A null message selects Kafka's default text. */
    public static void check(short code, String message) {
        if (code != Errors.NONE.code()) {
            throw Errors.forCode(code).exception(message);
        }
    }

    /**
     * Runs an operation. If it throws or its future fails, the returned stage fails with an {@link OperationException}. An error that is not one of
     * Kafka's API exceptions is logged, and its message is not passed to the caller.
     *
     * @param summary the start of the exception's message, to which the reason is appended
     */
    public static <T> CompletionStage<T> wrap(String summary, Supplier<CompletableFuture<T>> operation) {
        CompletableFuture<T> future;
        try {
            future = operation.get();
        } catch (RuntimeException e) {
            future = CompletableFuture.failedFuture(e);
        }
        CompletableFuture<T> translated = new CompletableFuture<>();
        future.whenComplete((result, error) -> {
            if (error == null) {
                translated.complete(result);
            } else {
                translated.completeExceptionally(toOperationException(summary, Errors.maybeUnwrapException(error)));
            }
        });
        return translated;
    }

    /** Translates an error as {@link #wrap} does. */
    public static OperationException toOperationException(String summary, Throwable error) {
        Errors code = Errors.forException(error);
        boolean expected = error instanceof ApiException;
        if (!expected) {
            LOG.log(Level.ERROR, summary, error);
        }
        String reason = expected && error.getMessage() != null ? error.getMessage() : code.message();
        return new OperationException(code.code(), code.name(), code.exception() instanceof RetriableException, summary + ": " + reason);
    }
}
