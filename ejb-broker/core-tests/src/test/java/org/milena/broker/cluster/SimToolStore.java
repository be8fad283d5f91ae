package org.milena.broker.cluster;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.objects.ObjectTooShortException;

/**
 * A {@link SimBucket} as a tool sees it. A tool waits for each call, so the calls complete at once.
 *
 * @param fails whether the next call fails. A change that fails takes effect half of the time
 */
record SimToolStore(SimBucket bucket, BooleanSupplier fails) implements ObjectStore {

    SimToolStore(SimBucket bucket) {
        this(bucket, () -> false);
    }

    private <T> CompletableFuture<T> call(String key, Supplier<T> effect) {
        try {
            if (!fails.getAsBoolean()) {
                return CompletableFuture.completedFuture(effect.get());
            }
            if (bucket.objects.size() % 2 == 0) {
                effect.get();
            }
            throw new ObjectStoreException("The simulated bucket does not respond to a call for " + key);
        } catch (ObjectStoreException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<Boolean> create(String key, ObjectContent content) {
        return call(key, () -> bucket.objects.putIfAbsent(key, SimObjectStore.bytes(content)) == null);
    }

    private byte[] stored(String key) {
        return Optional.ofNullable(bucket.objects.get(key)).orElseThrow(() -> new ObjectMissingException(key));
    }

    @Override
    public CompletableFuture<byte[]> read(String key) {
        return call(key, () -> stored(key).clone());
    }

    @Override
    public CompletableFuture<byte[]> read(String key, long position, int length) {
        return call(key, () -> {
            if (position + length > stored(key).length) {
                throw new ObjectTooShortException("Object " + key + " is too short");
            }
            return Arrays.copyOfRange(stored(key), (int) position, (int) position + length);
        });
    }

    @Override
    public CompletableFuture<List<String>> list(String prefix, int limit) {
        return call(prefix, () -> bucket.keys(prefix).stream().sorted(Comparator.reverseOrder()).limit(limit).toList());
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        return call(keys.get(0), () -> {
            keys.forEach(bucket.objects::remove);
            return null;
        });
    }

    @Override
    public void close() {
        // It has no threads.
    }
}
