package org.milena.broker.operation.routing;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.authorizer.Principal;
import org.milena.broker.handler.RequestContext;
import org.milena.broker.time.Timer;

/**
 * The {@link RequestContext} of a request from inside the application server. To a handler it looks like a connection that is opened for this request
 * and closed after the response.
 *
 * <p>The request ends exactly once, with whichever comes first: the handler's response, the timeout, or the broker's shutdown. Any thread may end it.
 * The records of a fetch response that arrives too late are released.
 */
final class LocalRequest implements RequestContext {

    /** The state of the simulated connection. It changes once, from {@code OPEN} to one of the others. */
    private enum State { OPEN, ANSWERED, ABANDONED }

    private final Caller caller;
    private final Authorization authorization;
    private final ApiKeys key;
    private final short version;
    private final int correlationId;
    private final Executor eventLoop;
    private final Executor responseExecutor;
    private final Timer timer;
    private final CompletableFuture<ApiMessage> responseFuture = new CompletableFuture<>();
    private final AtomicBoolean ended = new AtomicBoolean();

    // The three fields below are confined to the event loop.
    /** Registered with {@link #onClose}. They run only if the request is abandoned, that is, failed without waiting for the handler. */
    private final List<Runnable> closeActions = new ArrayList<>();
    /** Registered with {@link #onDisconnect}. They run when the request ends, whether it was answered or abandoned. */
    private final List<Runnable> disconnectActions = new ArrayList<>();
    private State state = State.OPEN;

    /** @param key null for one of Milena's own APIs, which have no {@link ApiKeys} constant */
    LocalRequest(Caller caller, Authorizer authorizer, ApiKeys key, short version, int correlationId, Executor eventLoop,
                 Executor responseExecutor, Timer timer) {
        this.caller = caller;
        this.authorization = new Authorization(authorizer, Principal.of(caller));
        this.key = key;
        this.version = version;
        this.correlationId = correlationId;
        this.eventLoop = eventLoop;
        this.responseExecutor = responseExecutor;
        this.timer = timer;
    }

    CompletableFuture<ApiMessage> responseFuture() {
        return responseFuture;
    }

    /** Abandons the request with REQUEST_TIMED_OUT unless it ends within the delay. */
    void failAfter(long delayMs) {
        Timer.Task timeout = timer.schedule(delayMs, () ->
                abandon(Errors.REQUEST_TIMED_OUT.exception("The request timed out after " + delayMs + " ms")));
        responseFuture.whenComplete((done, error) -> timeout.cancel());
    }

    /** Fails the request without waiting for the handler, which sees its connection close. */
    void abandon(RuntimeException reason) {
        end(State.ABANDONED, () -> responseFuture.completeExceptionally(reason));
    }

    /**
     * Ends the request: closes the simulated connection on the event loop, and runs {@code completion} on the response executor. Returns false if
     * {@code completion} will not run, because the request has already ended or the response executor has shut down.
     */
    private boolean end(State outcome, Runnable completion) {
        if (!ended.compareAndSet(false, true)) {
            return false;
        }
        try {
            eventLoop.execute(() -> close(outcome));
        } catch (RejectedExecutionException e) {
            // the broker has stopped, so no handler is waiting
        }
        try {
            responseExecutor.execute(completion);
            return true;
        } catch (RejectedExecutionException e) {
            responseFuture.completeExceptionally(Errors.BROKER_NOT_AVAILABLE.exception("The broker has stopped"));
            return false;
        }
    }

    private void close(State outcome) {
        state = outcome;
        if (state == State.ABANDONED) {
            closeActions.forEach(Runnable::run);
        }
        disconnectActions.forEach(Runnable::run);
    }

    // ---- completing the request

    @Override
    public void reply(ApiMessage response) {
        boolean accepted = end(State.ANSWERED, () -> {
            try {
                if (response instanceof FetchResponseData fetch) {
                    FetchedRecords.copyToHeap(fetch);
                }
                responseFuture.complete(response);
            } catch (RuntimeException | Error e) {
                responseFuture.completeExceptionally(e);
            }
        });
        if (!accepted && response instanceof FetchResponseData fetch) {
            FetchedRecords.release(fetch);
        }
    }

    @Override
    public void noReply() {
        end(State.ANSWERED, () -> responseFuture.complete(null));
    }

    @Override
    public void fail(Throwable error) {
        end(State.ANSWERED, () -> responseFuture.completeExceptionally(error));
    }

    @Override
    public void closeConnection() {
        abandon(Errors.NETWORK_EXCEPTION.exception("The broker dropped the request"));
    }

    @Override
    public void onClose(Runnable action) {
        eventLoop.execute(() -> {
            if (state == State.OPEN) {
                closeActions.add(action);
            } else if (state == State.ABANDONED) {
                action.run();
            }
        });
    }

    @Override
    public void onDisconnect(Runnable action) {
        eventLoop.execute(() -> {
            if (state == State.OPEN) {
                disconnectActions.add(action);
            } else {
                action.run();
            }
        });
    }

    // ---- the caller and the simulated connection

    @Override
    public ApiKeys apiKey() {
        return key;
    }

    @Override
    public short apiVersion() {
        return version;
    }

    @Override
    public int correlationId() {
        return correlationId;
    }

    @Override
    public String clientId() {
        return listenerName();
    }

    @Override
    public InetAddress clientAddress() {
        return authorization.principal().host();
    }

    @Override
    public KafkaPrincipal principal() {
        return authorization.principal().identity();
    }

    @Override
    public Authorization authorization() {
        return authorization;
    }

    @Override
    public String listenerName() {
        return caller.origin().name().toLowerCase(Locale.ROOT);
    }

    @Override
    public boolean byOperator() {
        return caller != RequestRouter.STEP; // by identity, because an application can construct an equal caller
    }

    @Override
    public String connectionId() {
        return listenerName() + "-" + correlationId;
    }

    @Override
    public Executor executor() {
        return eventLoop;
    }

    /** Hands the action to this request's event loop, where the handler expects it; the timer may fire on any loop. */
    @Override
    public Timer.Task schedule(long delayMs, Runnable action) {
        AtomicBoolean cancelled = new AtomicBoolean();
        Timer.Task task = timer.schedule(delayMs, () -> eventLoop.execute(() -> {
            if (!cancelled.get()) {
                action.run();
            }
        }));
        return () -> {
            cancelled.set(true);
            task.cancel();
        };
    }
}
