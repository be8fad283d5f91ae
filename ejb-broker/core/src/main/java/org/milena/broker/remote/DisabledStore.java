package org.milena.broker.remote;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectStoreException;

/** The store of a broker without tiered storage. If such a broker has tiered logs all the same, they keep their records and report this cause. */
public final class DisabledStore implements ObjectStore {

    static final String MESSAGE = "Tiered storage is disabled on this broker, which has replicas of tiered topics. Their remote records cannot be "
            + "read, and the local retention does not apply. Set " + RemoteStorageKeys.SYSTEM_ENABLE + "=true and milena.remote.url";

    private static <T> CompletableFuture<T> refused() {
        return CompletableFuture.failedFuture(new ObjectStoreException(MESSAGE));
    }

    @Override
    public CompletableFuture<Boolean> create(String key, ObjectContent content) {
        return refused();
    }

    @Override
    public CompletableFuture<byte[]> read(String key) {
        return refused();
    }

    @Override
    public CompletableFuture<byte[]> read(String key, long position, int length) {
        return refused();
    }

    @Override
    public CompletableFuture<List<String>> list(String prefix, int limit) {
        return refused();
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        return refused();
    }

    @Override
    public void close() {
        // It holds nothing.
    }
}
