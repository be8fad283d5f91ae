package org.milena.broker.cluster;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.PrivateApiKey;

/**
 * Requests to the other brokers of the cluster. No method blocks; answers come on any thread, which must not be kept. An answer that can't come any
 * more fails with a {@link org.apache.kafka.common.errors.RetriableException}: the request may have been carried out or not.
 */
public interface Peers {

    /**
     * Sends one of Kafka's requests, in a version that the other side serves.
     *
     * @param broker a member's id; its addresses are those of the metadata image
     */
    CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request);

    /** Sends a private request. An {@linkplain PrivateApiKey#isOptional optional} one may fail with UnsupportedVersionException. */
    CompletableFuture<Struct> send(int broker, PrivateApiKey api, Struct request);
}
