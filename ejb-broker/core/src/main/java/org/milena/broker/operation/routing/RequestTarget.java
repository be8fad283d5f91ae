package org.milena.broker.operation.routing;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.api.operation.Caller;

/** The destination of a request: this broker, another broker, or a router that chooses the broker for each request. */
public interface RequestTarget {

    /**
     * Sends a request in the version that {@link org.milena.broker.handler.ApiSpec#versionOf} returns. Error codes within the response are left for
     * the caller to check.
     *
     * @param request of one of Kafka's APIs, or of a private one
     * @return a future that always completes within a bounded time: with the response, whose records are all on the heap, or with an
     *         {@link ApiException}
     */
    <R extends ApiMessage> CompletableFuture<R> send(Caller caller, ApiMessage request, Class<R> responseType);

    /** Fails a request with {@code reason}, without serving it. An implementation may first authorize the caller and audit the rejection. */
    default <R extends ApiMessage> CompletableFuture<R> reject(Caller caller, ApiMessage request, Class<R> responseType, ApiException reason) {
        return CompletableFuture.failedFuture(reason);
    }
}
