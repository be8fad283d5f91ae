package org.milena.broker.controller.channel;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.authorizer.Authorization;

/** Routes the admin requests that only the controller can serve. The implementation for a cluster is {@link ControllerForwarder}. */
public interface ControllerRequests {

    /** The longest wait for a controller. It is longer than a controller failover takes, and shorter than the request timeout of clients. */
    int MAX_WAIT_MS = 15_000;

    /** For a standalone broker, which is its own controller. {@link #send} and {@link #forward} always fail with {@link NotControllerException}. */
    ControllerRequests STANDALONE = new ControllerRequests() {
        @Override
        public boolean isLocalController() {
            return true;
        }

        @Override
        public CompletableFuture<ApiMessage> send(ApiKeys api, short version, ApiMessage request, int timeoutMs) {
            return CompletableFuture.failedFuture(new NotControllerException("A standalone broker does not forward " + api + " requests"));
        }

        @Override
        public CompletableFuture<ApiMessage> forward(Authorization sender, ApiKeys api, short version, ApiMessage request, int timeoutMs) {
            return send(api, version, request, timeoutMs);
        }
    };

    /** Whether this broker is the controller, and so serves these requests itself. */
    boolean isLocalController();

    /**
     * Sends a request on this broker's own behalf to the controller. When the response arrives, or very soon after, this broker's metadata image
     * includes the change, so a client that has created a topic finds it in this broker's metadata.
     *
     * @param timeoutMs how long to wait for a controller, up to {@value #MAX_WAIT_MS}
     * @return fails with {@link NotControllerException}, which clients retry, if there is no controller or this broker has become the controller
     */
    CompletableFuture<ApiMessage> send(ApiKeys api, short version, ApiMessage request, int timeoutMs);

    /** Like {@link #send}, for the request of a client or user: the controller authorizes it for that principal. */
    CompletableFuture<ApiMessage> forward(Authorization sender, ApiKeys api, short version, ApiMessage request, int timeoutMs);
}
