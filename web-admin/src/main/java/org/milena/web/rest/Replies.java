package org.milena.web.rest;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorDefinition;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Completes asynchronous REST responses on a dedicated executor, because writing a response may block on a slow client. The broker's threads must
 * not block, and the application server has only a few threads of its own.
 */
@ApplicationScoped
@ManagedExecutorDefinition(name = Replies.EXECUTOR_NAME, maxAsync = 32)
public class Replies {

    static final String EXECUTOR_NAME = "java:module/concurrent/MilenaRest";

    @Resource(lookup = EXECUTOR_NAME)
    private ManagedExecutorService executor;

    /** Converts the result of a broker operation with {@code view}. The executor completes the returned stage, also if the operation fails. */
    <T, R> CompletionStage<R> respond(CompletionStage<T> operation, Function<T, R> view) {
        return operation.handleAsync((result, failure) -> failure == null ? CompletableFuture.completedStage(view.apply(result))
                : CompletableFuture.<R>failedStage(failure), executor).thenCompose(Function.identity());
    }

    /** The executor for intermediate steps of a request that chains several broker operations. */
    Executor executor() {
        return executor;
    }
}
