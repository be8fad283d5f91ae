package org.milena.broker.remote;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.log.EpochHistory;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectStoreException;

/**
 * Makes the remote logs those of a recovery point, before the restored cluster starts. Its leaders would otherwise adopt the records that were
 * uploaded after the point, and split transactions. Those records become displaced, so nothing is discarded. Every step can be repeated, and nothing
 * blocks.
 */
public final class RemoteTakeover {

    /**
     * A restored log.
     *
     * @param lastEpoch of its last record, or -1
     */
    public record Log(Uuid topicId, int partition, RemoteRecords records, long logStartOffset, long endOffset, int lastEpoch) {
    }

    private static final int ATTEMPTS = 5;
    private static final int CONCURRENT_CALLS = 8;

    private final ObjectStore store;
    private final BucketLayout layout;
    private final Slots slots = new Slots(CONCURRENT_CALLS, Runnable::run);
    private final SecureRandom random = new SecureRandom();
    private final long nowMs;
    private final long dueMs;

    /** @param keepMs how long the objects stay that only other recovery points name */
    public RemoteTakeover(ObjectStore store, String clusterId, long nowMs, long keepMs) {
        this.store = store;
        this.layout = new BucketLayout(clusterId);
        this.nowMs = nowMs;
        this.dueMs = nowMs + keepMs;
    }

    /** Creates the next owner object at once, unlike an operator's claim. Empty if no cluster with this id has used tiered storage. */
    public CompletableFuture<Optional<BucketOwner>> claim() {
        return highestOwner().thenCompose(highest -> highest == 0 ? CompletableFuture.completedFuture(Optional.empty())
                : claim(highest + 1, ATTEMPTS).thenApply(Optional::of));
    }

    private CompletableFuture<Long> highestOwner() {
        return store.list(layout.owners(), Integer.MAX_VALUE).thenApply(keys -> BucketLayout.highest(BucketLayout.numbers(layout.owners(), keys)));
    }

    private CompletableFuture<BucketOwner> claim(long number, int attempts) {
        String token = Long.toHexString(random.nextLong()) + Long.toHexString(random.nextLong());
        return store.create(layout.owners() + number, ObjectContent.of(token.getBytes(StandardCharsets.UTF_8)))
                .thenCompose(created -> highestOwner().thenCompose(highest -> {
                    if (created && highest == number) {
                        return CompletableFuture.completedFuture(new BucketOwner(number, token, number, "", -1, -1));
                    }
                    return attempts > 1 ? claim(Math.max(highest, number) + 1, attempts - 1)
                            : CompletableFuture.failedFuture(new ObjectStoreException("Another cluster keeps renewing its ownership of the bucket"));
                }));
    }

    /** Whether a topic has ever been tiered, perhaps only after the point. */
    public CompletableFuture<Boolean> hasObjects(Uuid topicId) {
        return store.list(layout.topic(topicId), 1).thenApply(keys -> !keys.isEmpty());
    }

    /** Writes the partition's next manifest. Its generation fences the leaders of the cluster before. */
    public CompletableFuture<Void> rewrite(Log log, BucketOwner owner) {
        ManifestStore manifests = new ManifestStore(store, slots, random::nextLong, () -> { }, layout.partition(log.topicId, log.partition));
        return rewrite(manifests, log, writer(owner.generation()), ATTEMPTS);
    }

    /** It precedes every leader of the generation. */
    static Manifest.Writer writer(long generation) {
        return new Manifest.Writer(generation, -1);
    }

    private CompletableFuture<Void> rewrite(ManifestStore manifests, Log log, Manifest.Writer writer, int attempts) {
        Manifest restored = log.records.manifest().startingAt(log.logStartOffset, dueMs);
        return manifests.loadDespiteDamage().thenCompose(latest -> displace(manifests, latest, log))
                .thenCompose(kept -> manifests.write(kept.restoredTo(restored, dueMs), writer)).thenRun(() -> { })
                .exceptionallyCompose(error -> attempts > 1 && Errors.maybeUnwrapException(error) instanceof ManifestStore.ConflictException
                        ? rewrite(manifests, log, writer, attempts - 1) : CompletableFuture.failedFuture(error));
    }

    /** Records of a later epoch below the log's end are those of an earlier restore. */
    private CompletableFuture<Manifest> displace(ManifestStore manifests, Manifest latest, Log log) {
        long first = latest.epochs().entries().stream().filter(entry -> entry.epoch() > log.lastEpoch).mapToLong(EpochHistory.Entry::startOffset)
                .reduce(log.endOffset, Math::min);
        long from = Math.max(first, latest.logStartOffset());
        List<RemoteSegment> later = from < latest.endOffset() ? latest.overlapping(from, latest.endOffset()) : List.of();
        return later.isEmpty() ? CompletableFuture.completedFuture(latest)
                : manifests.writePage(later).thenApply(page -> latest.with(new Manifest.Displaced(page, from, nowMs)));
    }
}
