package org.milena.broker.cache;

import java.util.concurrent.CompletableFuture;

/** The remote chunks in the segment caches of the other brokers. */
public interface PeerChunks {

    /** The peers of a standalone broker. */
    PeerChunks NONE = key -> CompletableFuture.completedFuture(null);

    /** Completes soon with bytes that match the key's checksum, or with null if no other broker provides them. Never completes exceptionally. */
    CompletableFuture<byte[]> fetch(RemoteChunks.Key key);
}
