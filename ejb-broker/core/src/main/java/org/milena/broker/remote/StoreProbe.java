package org.milena.broker.remote;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectStoreException;

/**
 * Verifies that the store refuses to create a key that is taken, on which all fencing depends. Some stores ignore that condition, and some check it
 * in only one of several places, or not atomically. So many fresh keys are created twice at once and then again. One overwrite disqualifies the store
 * until the broker restarts.
 */
public final class StoreProbe {

    private static final int KEYS = 64;
    private static final int KEYS_AT_ONCE = 4;

    private final SecureRandom random = new SecureRandom();
    private final ObjectStore store;
    private final String prefix;
    private volatile int passed;
    private volatile boolean hasOverwritten;

    public StoreProbe(ObjectStore store, String clusterId) {
        this.store = store;
        this.prefix = new BucketLayout(clusterId).probes();
    }

    /** One call at a time. After a failure of the bucket, the next continues where this one has ended. */
    public CompletableFuture<Void> verify() {
        if (hasOverwritten) {
            return CompletableFuture.failedFuture(new ObjectStoreException("The object store has replaced an existing object although it was told "
                    + "not to (If-None-Match). Tiered storage and the backup need a store with conditional writes. Restart the brokers with one"));
        }
        if (passed == KEYS) {
            return CompletableFuture.completedFuture(null);
        }
        List<String> keys = Stream.generate(() -> prefix + HexFormat.of().toHexDigits(random.nextLong())).limit(KEYS_AT_ONCE).toList();
        return CompletableFuture.allOf(keys.stream().map(this::probe).toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, error) -> store.delete(keys)).thenCompose(done -> {
                    passed = passed + KEYS_AT_ONCE;
                    return verify();
                });
    }

    private CompletableFuture<Void> probe(String key) {
        return create(key).exceptionally(conflict -> 0).thenCombine(create(key).exceptionally(conflict -> 0), Integer::sum)
                .thenCompose(raced -> create(key).thenAccept(again -> {
                    if (raced + again > 1) {
                        hasOverwritten = true;
                    }
                }));
    }

    /** Completes with the number of objects that the store says it has created. A store may fail the loser of a race. */
    private CompletableFuture<Integer> create(String key) {
        return store.create(key, ObjectContent.of(new byte[1])).thenApply(created -> created ? 1 : 0);
    }
}
