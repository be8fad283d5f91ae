package org.milena.broker.remote;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotControllerException;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.RemoteDeletions;

/**
 * The controller's access to the metadata of tiered storage.
 *
 * @param serial       the controller's executor, on which all changes of the metadata are made
 * @param isController whether this broker is the controller, and all brokers know tiered storage
 */
public record ControllerMetadata(MetadataStore store, MetadataCache cache, Executor serial, BooleanSupplier isController) {

    /** Stores the next state, and fails unless the current one is the expected. */
    CompletableFuture<BucketOwner> replace(BucketOwner expected, BucketOwner next) {
        return asController(() -> {
            if (!BucketOwner.of(cache.image()).equals(expected)) {
                throw new NotControllerException("Another controller has changed the ownership of the bucket");
            }
            if (!next.equals(expected)) {
                cache.publish(next.write(store, cache.image()));
            }
            return next;
        });
    }

    /** The deleted topics of which a registered broker may still have a log. */
    CompletableFuture<Set<Uuid>> topicsWithLogs() {
        return asController(() -> store.load().deleted());
    }

    /** The {@link RemoteDeletions} whose topics are gone. The database decides, because the image also hides a topic whose deletion is in doubt. */
    CompletableFuture<List<Uuid>> confirmDeleted(List<Uuid> topicIds) {
        return asController(() -> {
            Set<Uuid> existing = store.load().topics().stream().map(MetadataStore.TopicRow::id).collect(Collectors.toSet());
            return topicIds.stream().filter(id -> !existing.contains(id)).toList();
        });
    }

    /** @param kept of these topics, those that still existed are forgotten only if they still do */
    CompletableFuture<Void> forgetDeletions(List<Uuid> marked, List<Uuid> kept) {
        return asController(() -> {
            Set<Uuid> existing = kept.isEmpty() ? Set.of()
                    : store.load().topics().stream().map(MetadataStore.TopicRow::id).collect(Collectors.toSet());
            cache.publish(RemoteDeletions.remove(store, cache.image(),
                    Stream.concat(marked.stream(), kept.stream().filter(existing::contains)).toList()));
            return null;
        });
    }

    private <T> CompletableFuture<T> asController(Supplier<T> change) {
        return CompletableFuture.supplyAsync(() -> {
            if (!isController.getAsBoolean()) {
                throw new NotControllerException("This broker is no longer the controller");
            }
            return change.get();
        }, serial);
    }
}
