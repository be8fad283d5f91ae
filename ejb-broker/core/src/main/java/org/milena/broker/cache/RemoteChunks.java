package org.milena.broker.cache;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.LentBytes;

/** The part of the segment cache that holds chunks and indexes of remote segments. Thread-safe; no method waits for a disk or the network. */
public interface RemoteChunks {

    /**
     * A range of an object, which never changes. It is the same on all brokers.
     *
     * @param objectId random, and unique among the objects of the partition
     * @param length   usually up to 4 MiB; as large as one record batch can be
     * @param checksum the CRC-32C of the range
     */
    record Key(Uuid topicId, int partition, long objectId, long position, int length, int checksum) {
    }

    /** Copies a part of a chunk. Returns null if that part is not cached. The cost grows with {@code length}, not with the chunk. */
    byte[] read(Key key, int from, int length);

    /** Like {@link #read}, but without a copy if possible. Until its release, the result keeps at most twice its length in memory. */
    LentBytes lend(Key key, int from, int length);

    /** Whether the chunk is cached or being loaded. */
    boolean has(Key key);

    /**
     * Brings a chunk into the cache, from another broker's cache if one has it, and otherwise by {@code download}. Calls for the same key share one
     * load. When the future completes, {@link #read} finds the chunk unless so many others were loaded since that it is evicted again; this also
     * holds if the segment cache is disabled, or is smaller than the chunk.
     *
     * @param download returns an array that begins with the chunk, and then belongs to the cache. If it fails, so does the returned future, with the
     *                 same cause
     */
    CompletableFuture<Void> load(Key key, Supplier<CompletableFuture<byte[]>> download);

    /** An array of at least this length, with any content. */
    byte[] arrayForDownload(int length);

    /** How many bytes of remote chunks the cache can hold now. Readers size their read-ahead by it. */
    long capacity();
}
