package org.milena.broker.handler;

import org.apache.kafka.common.protocol.ApiMessage;

/** The quotas of one request's sender, for the charges that depend on what the request reads or changes. Called on the request's event loop. */
public interface RequestQuota {

    /** For a sender that is exempt, and for everyone while no quota is set. */
    RequestQuota UNLIMITED = new RequestQuota() { };

    /** The most bytes that a fetch should read: more would not fit into a quota window. */
    default int maxFetchBytes() {
        return Integer.MAX_VALUE;
    }

    /** Charges the records of a fetch response. If this returns false, nothing is charged and the response must be empty. */
    default boolean admitFetch(int recordBytes) {
        return true;
    }

    /** Charges the automatic creation of one topic. If this returns false, the topic must not be created now. */
    default boolean admitAutoCreation() {
        return true;
    }

    /** Charges an authorized {@link Throttling#CONTROLLER_MUTATION} request, and passes the topics that are within the quota to {@code next}. */
    default <Q extends ApiMessage> void admitMutations(RequestContext context, Q request, RequestHandler<Q> next) {
        next.handle(context, request);
    }
}
