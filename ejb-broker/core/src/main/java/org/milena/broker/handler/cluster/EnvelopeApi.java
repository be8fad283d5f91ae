package org.milena.broker.handler.cluster;

import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.handler.Api;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.BrokerEnvelopeRequestData;

/**
 * The descriptor of the envelope in which brokers forward a request with its principal. The network layer opens an envelope when it parses it, and
 * the descriptor of the request inside applies. So the handler here sees only an envelope inside another.
 */
public final class EnvelopeApi {

    private EnvelopeApi() {
    }

    public static Api<BrokerEnvelopeRequestData, ApiMessage> api() {
        return Api.interBroker(PrivateApiKey.ENVELOPE, (context, request) -> {
            throw new InvalidRequestException("An envelope must not contain another envelope");
        });
    }
}
