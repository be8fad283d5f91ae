package org.milena.broker.controller.channel;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractResponse;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * Sends admin requests to the cluster's controller, and retries while no controller is known or reachable. A request whose response was lost is
 * executed twice, as when a client retries. After a response, this broker refreshes its metadata image before it passes the response on, so that
 * the client sees its own change. Thread-safe; nothing blocks.
 */
public final class ControllerForwarder implements ControllerRequests {

    private static final long RETRY_BACKOFF_MS = 100;
    /** The longest time for which an unresponsive metadata store delays the response to the client. */
    private static final long CATCH_UP_TIMEOUT_MS = 1_000;

    private final int self;
    private final Supplier<MetadataImage> image;
    private final InterBrokerSender peers;
    private final Timer timer;
    private final BrokerClock clock;
    private final Supplier<CompletableFuture<Void>> catchUp;

    /**
     * @param self    the id of this broker
     * @param catchUp updates this broker's image to the current content of the metadata store
     */
    public ControllerForwarder(int self, Supplier<MetadataImage> image, InterBrokerSender peers, Timer timer, BrokerClock clock,
            Supplier<CompletableFuture<Void>> catchUp) {
        this.self = self;
        this.image = image;
        this.peers = peers;
        this.timer = timer;
        this.clock = clock;
        this.catchUp = catchUp;
    }

    @Override
    public boolean isLocalController() {
        return image.get().controllerId() == self;
    }

    @Override
    public CompletableFuture<ApiMessage> send(ApiKeys api, short version, ApiMessage request, int timeoutMs) {
        return send(peers, api, version, request, timeoutMs);
    }

    @Override
    public CompletableFuture<ApiMessage> forward(Authorization sender, ApiKeys api, short version, ApiMessage request, int timeoutMs) {
        return send(peers.onBehalfOf(sender.forwardedPrincipal()), api, version, request, timeoutMs);
    }

    private CompletableFuture<ApiMessage> send(InterBrokerSender route, ApiKeys api, short version, ApiMessage request, int timeoutMs) {
        CompletableFuture<ApiMessage> result = new CompletableFuture<>();
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(Math.max(0, Math.min(MAX_WAIT_MS, timeoutMs)));
        new Attempt(route, api, version, request, clock.nanoTime() + timeoutNanos, result).run();
        // A failure to catch up is ignored: a client that sees stale metadata only has to retry.
        return result.thenCompose(response -> awaitCatchUp().handle((ignored, error) -> response));
    }

    private CompletableFuture<Void> awaitCatchUp() {
        CompletableFuture<Void> caughtUp = catchUp.get();
        Timer.Task timeout = timer.schedule(CATCH_UP_TIMEOUT_MS, () -> caughtUp.complete(null));
        caughtUp.whenComplete((done, error) -> timeout.cancel());
        return caughtUp;
    }

    private final class Attempt implements Runnable {

        private final InterBrokerSender route;
        private final ApiKeys api;
        private final short version;
        private final ApiMessage request;
        private final long deadlineNanos;
        private final CompletableFuture<ApiMessage> result;

        private Attempt(InterBrokerSender route, ApiKeys api, short version, ApiMessage request, long deadlineNanos,
                        CompletableFuture<ApiMessage> result) {
            this.route = route;
            this.api = api;
            this.version = version;
            this.request = request;
            this.deadlineNanos = deadlineNanos;
            this.result = result;
        }

        @Override
        public void run() {
            int controller = image.get().controllerId();
            if (controller == self) {
                result.completeExceptionally(new NotControllerException("This broker has become the controller"));
            } else if (controller < 0) {
                retryLater(null);
            } else {
                route.send(controller, api, version, request).whenComplete(this::onResponse);
            }
        }

        private void onResponse(ApiMessage response, Throwable error) {
            Throwable cause = error == null ? null : Errors.maybeUnwrapException(error);
            if (cause instanceof RetriableException || error == null && isNotController(api, version, response)) {
                retryLater(cause);
            } else if (error == null) {
                result.complete(response);
            } else {
                result.completeExceptionally(cause);
            }
        }

        private void retryLater(Throwable cause) {
            if (clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(RETRY_BACKOFF_MS) > deadlineNanos) {
                result.completeExceptionally(new NotControllerException("No controller is available", cause));
            } else {
                timer.schedule(RETRY_BACKOFF_MS, this);
            }
        }
    }

    /** Whether every result is NOT_CONTROLLER, which means that the recipient has executed no part of the request. */
    private static boolean isNotController(ApiKeys api, short version, ApiMessage message) {
        AbstractResponse response = AbstractResponse.parseResponse(api, MessageUtil.toByteBufferAccessor(message, version), version);
        return response.errorCounts().keySet().equals(Set.of(Errors.NOT_CONTROLLER));
    }
}
