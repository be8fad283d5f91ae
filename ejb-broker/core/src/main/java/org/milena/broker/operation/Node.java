package org.milena.broker.operation;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.api.operation.Caller;

/** A broker that can be asked: this one, or another one over the network. */
interface Node {

    /**
     * Asks in the version that {@link Versions} says.
     *
     * @param request one of Kafka's, or a {@link org.milena.protocol.StructMessage}
     * @return the response, with all records in memory; or an {@link ApiException}. Comes in any case, after some time
     */
    <R extends ApiMessage> CompletableFuture<R> ask(Caller caller, ApiMessage request, Class<R> response);

    /** Fails a request without serving it. */
    default <R extends ApiMessage> CompletableFuture<R> refuse(Caller caller, ApiMessage request, Class<R> response, ApiException reason) {
        return CompletableFuture.failedFuture(reason);
    }
}
