package org.milena.broker.handler.admin;

import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/**
 * SaslHandshake (key 17) and SaslAuthenticate (key 36). A connection serves the requests of a login itself. These handlers get the others, which
 * arrive on a listener without SASL or after a login that needs no renewal, and return ILLEGAL_SASL_STATE as Kafka does.
 */
public final class SaslApis {

    private SaslApis() {
    }

    public static void register(ApiRegistry registry) {
        short error = Errors.ILLEGAL_SASL_STATE.code();
        registry.register(api(ApiSpec.of(ApiKeys.SASL_HANDSHAKE, 0, 1),
                (context, request) -> context.reply(new SaslHandshakeResponseData().setErrorCode(error))));
        registry.register(api(ApiSpec.of(ApiKeys.SASL_AUTHENTICATE, 0, 2),
                (context, request) -> context.reply(new SaslAuthenticateResponseData().setErrorCode(error)
                        .setErrorMessage("No SASL authentication is in progress on this connection"))));
    }

    private static Api<ApiMessage, ApiMessage> api(ApiSpec spec, RequestHandler<ApiMessage> handler) {
        return new Api<>(spec, Routing.addressed(), AccessRule.onCluster(Operation.CONNECT), ResponseFilter.none(), Audit.none(), Throttling.REQUEST,
                handler);
    }
}
