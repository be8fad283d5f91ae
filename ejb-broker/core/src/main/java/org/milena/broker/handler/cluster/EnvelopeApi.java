package org.milena.broker.handler.cluster;

import org.apache.kafka.common.errors.InvalidRequestException;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.Routing;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.StructMessage;

/**
 * The descriptor of the envelope in which brokers forward a request with its principal. The network layer opens an envelope when it parses it, and
 * the descriptor of the request inside applies. So the handler here sees only an envelope inside another.
 */
public final class EnvelopeApi {

    private EnvelopeApi() {
    }

    public static Api<StructMessage, StructMessage> api() {
        return Api.interBroker(PrivateApiKey.ENVELOPE, Routing.addressed(), (context, request) -> {
            throw new InvalidRequestException("An envelope must not contain another envelope");
        });
    }
}
