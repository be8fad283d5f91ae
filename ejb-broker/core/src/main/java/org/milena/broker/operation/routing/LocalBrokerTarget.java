package org.milena.broker.operation.routing;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.time.Timer;

/**
 * Serves requests on this broker. A request passes through the same {@link RequestProcessor} as a client's, including authorization and the audit
 * log, but is never serialized.
 *
 * <p>The handler runs on an event loop and the future completes on the response executor, so a slow caller cannot hold up Kafka clients. Every future
 * completes, at the latest after {@link #TIMEOUT_MS} or when this target is closed. Thread-safe.
 */
public final class LocalBrokerTarget implements RequestTarget, AutoCloseable {

    /** Longer than the timeout field of any request sent here, so that the handler's more specific timeout error comes first. */
    static final long TIMEOUT_MS = 40_000;

    private final ApiRegistry registry;
    private final RequestProcessor processor;
    private final Supplier<Executor> eventLoops;
    private final Executor responseExecutor;
    private final Timer timer;
    private final Set<LocalRequest> pending = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Void>> pendingDelays = ConcurrentHashMap.newKeySet();
    private final AtomicInteger correlationIds = new AtomicInteger();
    private volatile boolean closed;

    /**
     * @param eventLoops       supplies an event loop for each request; it must be one that never blocks on a disk
     * @param responseExecutor completes the futures, and so runs the callers' callbacks, which may be slow
     */
    public LocalBrokerTarget(ApiRegistry registry, Supplier<Executor> eventLoops, Executor responseExecutor, Timer timer) {
        this.registry = registry;
        this.processor = new RequestProcessor(registry);
        this.eventLoops = eventLoops;
        this.responseExecutor = responseExecutor;
        this.timer = timer;
    }

    @Override
    public <R extends ApiMessage> CompletableFuture<R> send(Caller caller, ApiMessage message, Class<R> responseType) {
        return send(caller, message, responseType, null);
    }

    /** Authorizes the caller first, and records the rejection in the audit log. */
    @Override
    public <R extends ApiMessage> CompletableFuture<R> reject(Caller caller, ApiMessage request, Class<R> responseType, ApiException reason) {
        return send(caller, request, responseType, (context, refused) -> context.fail(reason));
    }

    /** @param substitute serves the authorized request in place of the API's own handler; null for none */
    <R extends ApiMessage> CompletableFuture<R> send(Caller caller, ApiMessage message, Class<R> responseType,
            RequestHandler<ApiMessage> substitute) {
        ApiSpec api = registry.of(message).spec();
        LocalRequest request = new LocalRequest(caller, registry.authorizer(), api.kafkaKey(), api.versionOf(message),
                correlationIds.incrementAndGet(), eventLoops.get(), responseExecutor, timer);
        pending.add(request);
        request.responseFuture().whenComplete((done, error) -> pending.remove(request));
        try {
            request.executor().execute(() -> {
                request.failAfter(TIMEOUT_MS);
                processor.process(request, message, substitute);
            });
        } catch (RejectedExecutionException e) {
            closed = true;
        }
        if (closed) { // checked after adding to pending, so either close() sees the request or this check sees the flag
            request.abandon(brokerStopped());
        }
        return request.responseFuture().thenApply(responseType::cast);
    }

    /** Returns a future that completes on the response executor after the delay, or fails when the broker stops. */
    public CompletableFuture<Void> delay(long delayMs) {
        CompletableFuture<Void> delay = new CompletableFuture<>();
        pendingDelays.add(delay);
        delay.whenComplete((done, error) -> pendingDelays.remove(delay));
        try {
            timer.schedule(delayMs, () -> responseExecutor.execute(() -> delay.complete(null)));
        } catch (RejectedExecutionException e) {
            closed = true;
        }
        if (closed) {
            delay.completeExceptionally(brokerStopped());
        }
        return delay;
    }

    private static RuntimeException brokerStopped() {
        return Errors.BROKER_NOT_AVAILABLE.exception("The broker has stopped");
    }

    /** Fails all pending requests and delays. */
    @Override
    public void close() {
        closed = true;
        pending.forEach(request -> request.abandon(brokerStopped()));
        pendingDelays.forEach(delay -> delay.completeExceptionally(brokerStopped()));
    }
}
