package org.milena.broker.cluster;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.authorizer.Principal;
import org.milena.protocol.PrivateApiKey;

/**
 * Sends requests to the other brokers of the cluster. No method blocks. The returned futures complete on any thread, so their callbacks must not
 * block. If no response can arrive any more, the future fails with a {@link org.apache.kafka.common.errors.RetriableException}; the request may or
 * may not have been executed.
 */
public interface Peers {

    /**
     * Sends a request of the Kafka protocol. The caller must choose a version that the other broker supports.
     *
     * @param broker the id of the receiver, whose address is taken from the metadata image
     */
    CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request);

    /**
     * Sends a Fetch whose response may be in pooled memory.
     *
     * @param consumed releases the response's memory. The caller must complete it after the returned future has succeeded or failed, and must not
     *     read the records afterwards
     */
    default CompletableFuture<ApiMessage> fetch(int broker, short version, FetchRequestData request, CompletionStage<?> consumed) {
        return send(broker, ApiKeys.FETCH, version, request);
    }

    /** Sends a request of Milena's own APIs. An {@linkplain PrivateApiKey#isOptional optional} API may fail with UnsupportedVersionException. */
    CompletableFuture<Struct> send(int broker, PrivateApiKey api, Struct request);

    /**
     * Returns a sender whose requests the receiver authorizes for the given principal, not for this broker. A receiver whose release does not support
     * forwarded principals relies on this broker's authorization, so the caller must always authorize the request first.
     */
    default Peers onBehalfOf(Principal principal) {
        return this;
    }
}
