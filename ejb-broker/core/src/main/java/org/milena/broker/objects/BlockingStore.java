package org.milena.broker.objects;

import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The operations of an {@link ObjectStore} as blocking calls, which {@link PooledObjectStore} runs on its threads. Keys and ranges have been checked.
 * An implementation is thread-safe, reports its progress to the {@link StoreCall}, and throws an {@link ObjectStoreException} where it can name the
 * cause better than the exception that it has caught.
 */
public interface BlockingStore extends AutoCloseable {

    /** The largest object that is read as a whole. */
    int MAX_WHOLE_OBJECT_BYTES = 64 << 20;

    /** The URL of the store, for messages. It has no credentials. */
    String location();

    /** @param content its streams report progress, and throw unless they have exactly the declared length */
    boolean create(String key, ObjectContent content, StoreCall call) throws IOException;

    byte[] read(String key, StoreCall call) throws IOException;

    byte[] read(String key, long position, int length, IntFunction<byte[]> arrays, StoreCall call) throws IOException;

    List<String> list(String prefix, int limit, StoreCall call) throws IOException;

    void delete(List<String> keys, StoreCall call) throws IOException;

    @Override
    void close();
}
