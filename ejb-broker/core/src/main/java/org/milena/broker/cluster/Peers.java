package org.milena.broker.cluster;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;

/**
 * Requests to the other brokers of the cluster. No method blocks; answers come on any thread, which must not be kept. An answer that can't come any
 * more fails with a {@link org.apache.kafka.common.errors.RetriableException}: the request may have been carried out or not.
 */
public interface Peers {

    /**
     * Private requests from this key on are answered without asking any other broker. They never wait behind those that do, which may wait for them.
     */
    short FIRST_OF_NO_OTHER = 30_100;

    /**
     * The private request of the segment cache. It has one connection to each broker for itself, so it stays in order and holds up nothing else.
     */
    short CACHE = 30_018;

    /** The private request for what a broker's segment cache holds and has served. */
    short CACHE_USE = 30_019;

    /** The private request for a broker's followers that make no progress. */
    short STALLED_FOLLOWERS = 30_120;

    /** Private requests that not every release of a cluster serves. Where the other broker doesn't, they fail with UnsupportedVersionException. */
    Set<Short> OPTIONAL = Set.of(CACHE, CACHE_USE, STALLED_FOLLOWERS);

    /**
     * Sends one of Kafka's requests, in a version that the other side serves.
     *
     * @param broker a member's id; its addresses are those of the metadata image
     */
    CompletableFuture<ApiMessage> send(int broker, ApiKeys api, short version, ApiMessage request);

    /** Sends a request of our own; see {@code PrivateApi}. */
    CompletableFuture<Struct> send(int broker, short privateApi, Struct request, Schema answer);
}
