package org.milena.broker.handler;

import java.util.Objects;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.handler.audit.Audit;
import org.milena.protocol.PrivateApiKey;

/**
 * The descriptor of one API, Kafka's or private: everything that the broker has to know to serve it. {@link RequestProcessor} applies the parts in
 * the same way to requests from sockets, from the console and from other brokers. No part has a default, so an API cannot be registered without a
 * decision on each.
 *
 * @param <Q>        the request
 * @param <R>        the response
 * @param spec       the key and the supported versions
 * @param routing    the broker and the event loop that serve a request
 * @param access     the resources and operations that a request needs
 * @param filter     what is removed from a response because the caller may not see it
 * @param audit      what the audit log records
 * @param throttling the quotas that a request counts against
 * @param handler    serves the authorized part of a request
 */
public record Api<Q extends ApiMessage, R extends ApiMessage>(ApiSpec spec, Routing<Q> routing, AccessRule<Q, R> access, ResponseFilter<R> filter,
                                                              Audit<Q, R> audit, Throttling throttling, RequestHandler<Q> handler) {

    public Api {
        Objects.requireNonNull(spec, "spec");
        Objects.requireNonNull(routing, "routing");
        Objects.requireNonNull(access, "access");
        Objects.requireNonNull(filter, "filter");
        Objects.requireNonNull(audit, "audit");
        Objects.requireNonNull(throttling, "throttling");
        Objects.requireNonNull(handler, "handler");
    }

    /** A private API that only authenticated brokers of this cluster may call. Brokers see everything, and are neither audited nor throttled. */
    public static <Q extends ApiMessage> Api<Q, ApiMessage> interBroker(PrivateApiKey key, RequestHandler<Q> handler) {
        return new Api<>(ApiSpec.of(key), Routing.addressed(), AccessRule.brokersOnly(), ResponseFilter.none(), Audit.none(), Throttling.EXEMPT,
                handler);
    }
}
