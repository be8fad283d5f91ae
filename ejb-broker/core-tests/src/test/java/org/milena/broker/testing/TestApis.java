package org.milena.broker.testing;

import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.RequestHandler;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;

/** Descriptors around the handlers of tests that concern the network, not authorization or audit. */
public final class TestApis {

    private TestApis() {
    }

    /** In all stable versions. */
    public static <Q extends ApiMessage> Api<Q, ApiMessage> api(ApiKeys key, RequestHandler<Q> handler) {
        return api(ApiSpec.of(key), AccessRule.onCluster(Operation.CONNECT), handler);
    }

    public static <Q extends ApiMessage> Api<Q, ApiMessage> api(ApiSpec spec, AccessRule<Q, ApiMessage> access, RequestHandler<Q> handler) {
        return new Api<>(spec, Routing.addressed(), access, ResponseFilter.none(), Audit.none(), Throttling.REQUEST, handler);
    }
}
