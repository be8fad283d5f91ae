package org.milena.broker.objects;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * A bucket of immutable objects. The only atomic operation that the broker relies on is to create an object if its key is free. A key is relative
 * to the store's URL, and consists of letters, digits, {@code -} and {@code _} in parts that are separated by {@code /}.
 *
 * <p>No method blocks or throws. Every future completes within a bounded time, on any thread, and fails with an {@link ObjectStoreException} whose
 * message names the cause and has no credentials. A call that has failed may still take effect, even later. Uploads of
 * {@linkplain ObjectContent#isLarge large} objects, ranged reads and all other calls each have their own threads, so none of them waits for another.
 */
public interface ObjectStore extends AutoCloseable {

    /**
     * Creates an object unless its key is taken. Readers see all of it or nothing, and it is durable when the future completes.
     *
     * @return false if the key is taken, possibly by an earlier attempt of this same call
     */
    CompletableFuture<Boolean> create(String key, ObjectContent content);

    /** Reads a small object as a whole. Fails with {@link ObjectMissingException} if there is none. */
    CompletableFuture<byte[]> read(String key);

    /** As {@link #read(String)}, but completes with nothing if there is no such object. */
    default CompletableFuture<Optional<byte[]>> readIfExists(String key) {
        return ObjectMissingException.unlessMissing(read(key));
    }

    /**
     * Reads exactly {@code length} bytes, or fails. Fails with {@link ObjectMissingException} only if the bucket exists and has no such object, and
     * with {@link ObjectTooShortException} if the object ends before the range does.
     */
    CompletableFuture<byte[]> read(String key, long position, int length);

    /**
     * As {@link #read(String, long, int)}, but the result may be a longer array, of which the first {@code length} bytes count.
     *
     * @param arrays gives an array of at least some length. The store may go on writing to those that it does not return
     */
    default CompletableFuture<byte[]> read(String key, long position, int length, IntFunction<byte[]> arrays) {
        return read(key, position, length);
    }

    /**
     * Returns the keys that begin with a prefix, in any order. It includes all objects that exist throughout the call, unless there are more than
     * {@code limit}; any {@code limit} of them are returned then.
     *
     * @param prefix is empty, or ends with {@code /}
     */
    CompletableFuture<List<String>> list(String prefix, int limit);

    /** Deletes objects. A missing one is no error. After a failure, any of them may be left. */
    CompletableFuture<Void> delete(List<String> keys);

    /** Fails the calls in progress and stops all threads. */
    @Override
    void close();
}
