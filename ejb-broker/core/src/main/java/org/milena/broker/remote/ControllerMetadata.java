package org.milena.broker.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotControllerException;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.MetadataStore.PartitionRow;
import org.milena.broker.metadata.MetadataStore.PartitionUpdate;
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

    /** Gives each of these partitions a leader epoch above the given one, with the same leader, unless it has one or is gone. */
    CompletableFuture<Void> raiseLeaderEpochs(Map<TopicIdPartition, Integer> usedEpochs) {
        return asController(() -> {
            List<PartitionUpdate> updates = new ArrayList<>();
            List<TopicImage> topics = new ArrayList<>();
            for (TopicImage topic : cache.image().topicsById().values()) {
                List<PartitionImage> partitions = new ArrayList<>(topic.partitions());
                for (PartitionImage old : topic.partitions()) {
                    Integer used = usedEpochs.get(new TopicIdPartition(topic.id(), old.index(), topic.name()));
                    if (used != null && old.leaderEpoch() >= 0 && old.leaderEpoch() <= used) {
                        PartitionRow row = new PartitionRow(old.index(), old.leader(), used + 1, old.replicas(), old.isr(), old.eligible(),
                                old.version() + 1, old.reassignment());
                        updates.add(new PartitionUpdate(topic.id(), row, old.version()));
                        partitions.set(old.index(), MetadataImages.partition(row));
                    }
                }
                if (!partitions.equals(topic.partitions())) {
                    topics.add(MetadataImages.withPartitions(topic, partitions));
                }
            }
            if (!updates.isEmpty()) {
                if (!store.updatePartitions(updates)) {
                    throw new NotControllerException("Another controller has changed the partitions");
                }
                cache.publish(MetadataImages.with(cache.image(), topics));
            }
            return null;
        });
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
