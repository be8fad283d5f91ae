package org.milena.web.page;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Blocks the calling thread until an asynchronous broker operation has completed. */
public final class Await {

    private Await() {
    }

    /**
     * Waits without a timeout and returns the result. An unchecked cause of a failure is rethrown unwrapped.
     *
     * @throws org.milena.broker.api.operation.OperationException if the operation failed; {@link ProblemHandler} shows the error on the page
     */
    public static <T> T result(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }
}
