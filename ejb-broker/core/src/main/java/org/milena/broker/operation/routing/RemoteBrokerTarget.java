package org.milena.broker.operation.routing;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.handler.RequestContext;

/**
 * Sends requests to another broker of the cluster. A request is authorized and audited on this broker, like a local one, and then forwarded with the
 * caller's principal. If forwarding fails, the request fails with BROKER_NOT_AVAILABLE.
 */
public record RemoteBrokerTarget(int id, LocalBrokerTarget localBroker, InterBrokerSender peers) implements RequestTarget {

    @Override
    public <R extends ApiMessage> CompletableFuture<R> send(Caller caller, ApiMessage request, Class<R> responseType) {
        return localBroker.send(caller, request, responseType, this::forward);
    }

    private void forward(RequestContext context, ApiMessage request) {
        InterBrokerSender brokers = peers.onBehalfOf(context.authorization().forwardedPrincipal());
        CompletableFuture<ApiMessage> future = context.apiKey() == null ? brokers.sendPrivate(id, context.apiVersion(), request)
                : brokers.send(id, context.apiKey(), context.apiVersion(), request);
        future.whenComplete((response, error) -> {
            if (error == null) {
                context.reply(response);
            } else {
                context.fail(Errors.BROKER_NOT_AVAILABLE.exception("Broker " + id + " is unavailable: "
                        + Errors.maybeUnwrapException(error).getMessage()));
            }
        });
    }
}
