package org.milena.broker.operation.routing;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.CoordinatorLoadInProgressException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.errors.RetriableException;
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
    private static final Backoff IDEMPOTENT_BACKOFF = new Backoff(5, 250);
    private static final int IDEMPOTENT_ATTEMPTS = 85;

    private final RequestRouter router;
    private final LongFunction<CompletableFuture<Void>> delay;
    private final Backoff backoff;
    private final int attempts;
    private final Predicate<Throwable> retriable;

    /** @param delay returns a future that completes after the given number of milliseconds */
    public CoordinatorClient(RequestRouter router, LongFunction<CompletableFuture<Void>> delay) {
        this(router, delay, BACKOFF, ATTEMPTS, CoordinatorClient::hasNotReachedCoordinator);
    }

    private CoordinatorClient(RequestRouter router, LongFunction<CompletableFuture<Void>> delay, Backoff backoff, int attempts,
                              Predicate<Throwable> retriable) {
        this.router = router;
        this.delay = delay;
        this.backoff = backoff;
        this.attempts = attempts;
        this.retriable = retriable;
    }

    /** Returns a client for requests that may be repeated. Like a producer, it retries every retriable error, for about 20 seconds. */
    public static CoordinatorClient forIdempotentRequests(RequestRouter router, LongFunction<CompletableFuture<Void>> delay) {
        return new CoordinatorClient(router, delay, IDEMPOTENT_BACKOFF, IDEMPOTENT_ATTEMPTS,
                cause -> cause instanceof RetriableException || cause instanceof BrokerNotAvailableException);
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
        return attempt == attempts ? response : response.handle((result, error) -> !isRetriable(error) ? response
                : delay.apply(backoff.delayMs(attempt - 1)).thenCompose(done -> withRetries(request, attempt + 1)))
                .thenCompose(chosen -> chosen);
    }

    private boolean isRetriable(Throwable error) {
        return error != null && retriable.test(Errors.maybeUnwrapException(error));
    }

    private static boolean hasNotReachedCoordinator(Throwable cause) {
        return cause instanceof CoordinatorLoadInProgressException || cause instanceof NotCoordinatorException
                || cause instanceof CoordinatorNotFoundException;
    }
}
