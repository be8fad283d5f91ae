package org.milena.broker.handler.transaction;

import org.apache.kafka.common.errors.InvalidRequestException;
import org.milena.broker.handler.AccessRule;
import org.milena.broker.handler.Api;
import org.milena.broker.handler.ApiSpec;
import org.milena.broker.handler.ResponseFilter;
import org.milena.broker.handler.Routing;
import org.milena.broker.handler.Throttling;
import org.milena.broker.handler.audit.Audit;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.message.RequestChainRequestData;
import org.milena.protocol.message.RequestChainResponseData;

/**
 * The descriptor of RequestChain. The network layer opens a chain, and the descriptors of the requests inside apply. So the handler here sees
 * only a chain that another broker has forwarded.
 */
final class RequestChainApi {

    private RequestChainApi() {
    }

    static Api<RequestChainRequestData, RequestChainResponseData> api() {
        return new Api<>(ApiSpec.of(PrivateApiKey.REQUEST_CHAIN),
                Routing.addressed(),
                AccessRule.forClients((request, check) -> { }),
                ResponseFilter.none(),
                Audit.none(),
                Throttling.REQUEST,
                (context, request) -> {
                    throw new InvalidRequestException("A chain of requests cannot be forwarded");
                });
    }
}
