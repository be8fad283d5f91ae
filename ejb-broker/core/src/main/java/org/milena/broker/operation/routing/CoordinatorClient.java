package org.milena.broker.operation.routing;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.common.retry.Backoff;

/**
 * Sends requests to group and transaction coordinators. Like a Kafka client, it retries with backoff on NOT_COORDINATOR and
 * COORDINATOR_LOAD_IN_PROGRESS, and if FindCoordinator returns COORDINATOR_NOT_AVAILABLE. These occur while a coordinator moves to another broker.
 * Other errors are not retried. That includes COORDINATOR_NOT_AVAILABLE from the coordinator itself, because the failed write may still take effect.
 * Thread-safe.
 */
public final class CoordinatorClient {

    private static final Backoff BACKOFF = new Backoff(25, 3_200);
    /** The backoff between these attempts adds up to about six seconds. */
    private static final int ATTEMPTS = 9;

    private final RequestRouter router;
    private final LongFunction<CompletableFuture<Void>> delay;

    /** @param delay returns a future that completes after the given number of milliseconds */
    public CoordinatorClient(RequestRouter router, LongFunction<CompletableFuture<Void>> delay) {
        this.router = router;
        this.delay = delay;
    }

    /**
     * Runs {@code request} with retries.
     *
     * @param request receives a target that routes each request to its coordinator. The function must turn an error code in a response into a failed
     *                future, or the error is not retried
     */
    public <R> CompletableFuture<R> call(Function<RequestTarget, CompletableFuture<R>> request) {
        return withRetries(() -> request.apply(router), 1);
    }

    /** Runs {@code request} against every live broker, each with its own retries. The function must report errors as described for {@link #call}. */
    public <R> CompletableFuture<List<R>> callAllBrokers(Function<RequestTarget, CompletableFuture<R>> request) {
        return FutureUtils.mapAll(router.brokers(), broker -> withRetries(() -> request.apply(broker), 1));
    }

    private <R> CompletableFuture<R> withRetries(Supplier<CompletableFuture<R>> request, int attempt) {
        CompletableFuture<R> response = request.get();
        return attempt == ATTEMPTS ? response : response.handle((result, error) -> !isRetriable(error) ? response
                : delay.apply(BACKOFF.delayMs(attempt - 1)).thenCompose(done -> withRetries(request, attempt + 1)))
                .thenCompose(chosen -> chosen);
    }

    private static boolean isRetriable(Throwable error) {
        Throwable cause = error == null ? null : Errors.maybeUnwrapException(error);
        return cause instanceof CoordinatorLoadInProgressException || cause instanceof NotCoordinatorException
                || cause instanceof CoordinatorNotFoundException;
    }
}
