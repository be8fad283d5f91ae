package org.milena.broker.cluster;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The peers of a standalone broker: there is no other broker, so every request fails. */
public final class NoPeers implements InterBrokerSender {

    @Override
    public CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request) {
        return unavailable(broker);
    }

    @Override
    public CompletableFuture<ApiMessage> sendPrivate(int broker, short version, ApiMessage request) {
        return unavailable(broker);
    }

    private static <T> CompletableFuture<T> unavailable(int broker) {
        return CompletableFuture.failedFuture(new BrokerNotAvailableException("A standalone broker has no connection to broker " + broker));
    }
}
