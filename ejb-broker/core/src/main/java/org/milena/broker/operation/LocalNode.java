package org.milena.broker.operation;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.PrivateApi;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.RequestProcessor;
import org.milena.broker.time.Timer;
import org.milena.protocol.StructMessage;

/** This broker: requests go to the handlers as those of clients do, but without bytes. Thread-safe. */
final class LocalNode implements Node, AutoCloseable {

    /** Longer than any request's own timeout, which says more of the reason. */
    static final long PATIENCE_MS = 40_000;

    private final ApiRegistry registry;
    private final RequestProcessor processor;
    private final Supplier<Executor> loops;
    private final Executor answers;
    private final Timer timer;
    private final Set<LocalRequest> pending = ConcurrentHashMap.newKeySet();
    private final Set<CompletableFuture<Void>> pauses = ConcurrentHashMap.newKeySet();
    private final AtomicInteger numbers = new AtomicInteger();
    private volatile boolean closed;

    /**
     * @param loops   an event loop for each request; no disk ever blocks it
     * @param answers runs what is done with responses, which may take its time
     */
    LocalNode(ApiRegistry registry, Supplier<Executor> loops, Executor answers, Timer timer) {
        this.registry = registry;
        this.processor = new RequestProcessor(registry);
        this.loops = loops;
        this.answers = answers;
        this.timer = timer;
    }

    @Override
    public <R extends ApiMessage> CompletableFuture<R> ask(Caller caller, ApiMessage message, Class<R> response) {
        return ask(caller, message, response, null);
    }

    /** Checks the caller's role first, and records the refusal in the audit. */
    @Override
    public <R extends ApiMessage> CompletableFuture<R> refuse(Caller caller, ApiMessage request, Class<R> response, ApiException reason) {
        return ask(caller, request, response, (context, refused) -> context.fail(reason));
    }

    /** @param elsewhere serves the request in place of this broker's handler; null for that one */
    <R extends ApiMessage> CompletableFuture<R> ask(Caller caller, ApiMessage message, Class<R> response, RequestHandler<ApiMessage> elsewhere) {
        PrivateApi ours = registry.privateApi(message.apiKey());
        ApiKeys key = ours == null ? ApiKeys.forId(message.apiKey()) : null;
        short version = ours == null ? Versions.of(key, registry.get(key).maxVersion())
                : ours.key().versionOf(((StructMessage) message).struct());
        LocalRequest request = new LocalRequest(caller, key, version, numbers.incrementAndGet(), loops.get(), answers, timer);
        pending.add(request);
        request.answer().whenComplete((done, error) -> pending.remove(request));
        try {
            request.executor().execute(() -> {
                request.failAfter(PATIENCE_MS);
                if (elsewhere != null) {
                    processor.process(request, message, elsewhere, ours);
                } else if (ours == null) {
                    processor.process(request, message);
                } else {
                    processor.process(request, ours, (StructMessage) message);
                }
            });
        } catch (RejectedExecutionException e) {
            closed = true;
        }
        if (closed) { // after the sweep of close, or before: one of both sees it
            request.abandon(stopped());
        }
        return request.answer().thenApply(answer -> response.cast(answer == null ? null : registry.access().visible(request, answer)));
    }

    /** Over after so many milliseconds, or with the broker. */
    CompletableFuture<Void> pause(long delayMs) {
        CompletableFuture<Void> pause = new CompletableFuture<>();
        pauses.add(pause);
        pause.whenComplete((done, error) -> pauses.remove(pause));
        try {
            timer.schedule(delayMs, () -> answers.execute(() -> pause.complete(null)));
        } catch (RejectedExecutionException e) {
            closed = true;
        }
        if (closed) {
            pause.completeExceptionally(stopped());
        }
        return pause;
    }

    private static RuntimeException stopped() {
        return Errors.BROKER_NOT_AVAILABLE.exception("The broker has stopped");
    }

    /** Fails whatever is not answered yet. */
    @Override
    public void close() {
        closed = true;
        pending.forEach(request -> request.abandon(stopped()));
        pauses.forEach(pause -> pause.completeExceptionally(stopped()));
    }
}
