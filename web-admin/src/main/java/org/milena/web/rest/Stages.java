package org.milena.web.rest;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.milena.broker.api.operation.OperationException;

/** Helpers for composing the {@link CompletionStage}s of broker operations. */
final class Stages {

    private Stages() {
    }

    /** Starts the operation for all inputs concurrently, and returns the results in input order. Fails if any operation fails. */
    static <Q, R> CompletionStage<List<R>> all(List<Q> inputs, Function<Q, CompletionStage<R>> operation) {
        List<CompletableFuture<R>> futures = inputs.stream().map(operation).map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
                .thenApply(done -> futures.stream().map(CompletableFuture::join).toList());
    }

    /** Treats a failure with the named Kafka error as success. */
    static CompletionStage<Void> ignoringError(String error, CompletionStage<Void> stage) {
        return stage.exceptionally(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause instanceof OperationException refused && refused.error().equals(error)) {
                return null;
            }
            throw new CompletionException(cause);
        });
    }
}
