package org.milena.broker.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectStoreException;

/** The access of one broker process to a {@link SimBucket}. A process that hangs gets its responses later, and one that has ended gets none. */
record SimObjectStore(SimBucket bucket, SimNode node, SimThreads process) implements ObjectStore {

    /** A segment is read for its upload a moment after the call, so it may have been moved or deleted by then. */
    private static final int OPEN_DELAY_MS = 2;

    @Override
    public CompletableFuture<Boolean> create(String key, ObjectContent content) {
        CompletableFuture<Void> opened = new CompletableFuture<>();
        if (content.isLarge()) {
            process.schedule(OPEN_DELAY_MS, () -> opened.complete(null));
        } else {
            opened.complete(null);
        }
        return opened.thenCompose(now -> inProcess(bucket.create(node, key, bytes(content))));
    }

    static byte[] bytes(ObjectContent content) {
        try (InputStream in = content.open()) {
            return in.readNBytes(Math.toIntExact(content.length()));
        } catch (IOException e) {
            throw new ObjectStoreException("The content cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public CompletableFuture<byte[]> read(String key) {
        return inProcess(bucket.read(node, key, 0, -1));
    }

    @Override
    public CompletableFuture<byte[]> read(String key, long position, int length) {
        return inProcess(bucket.read(node, key, Math.toIntExact(position), length));
    }

    @Override
    public CompletableFuture<List<String>> list(String prefix, int limit) {
        return inProcess(bucket.list(node, prefix, limit));
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        return inProcess(bucket.delete(node, keys));
    }

    private <T> CompletableFuture<T> inProcess(CompletableFuture<T> response) {
        return response.whenCompleteAsync((result, error) -> { }, process);
    }

    @Override
    public void close() {
        // A simulated process ends without closing its resources.
    }
}
