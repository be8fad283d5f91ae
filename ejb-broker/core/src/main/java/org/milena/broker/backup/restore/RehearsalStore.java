package org.milena.broker.backup.restore;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.Restore;
import org.milena.broker.objects.ObjectContent;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.remote.RemoteRecords;

/** The bucket as the tiered storage of a rehearsal sees it: each partition has the manifest of the recovery point, and nothing can be changed. */
public final class RehearsalStore implements ObjectStore {

    private static final Pattern MANIFESTS = Pattern.compile("[^/]+/0/([\\w-]{22})/(\\d{1,9})/manifest/\\d*");

    private final ObjectStore store;
    private final BackupBucket bucket;
    private final PointId point;
    private CompletableFuture<Snapshot> snapshot;

    private RehearsalStore(ObjectStore store, String clusterId, PointId point) {
        this.store = store;
        this.bucket = new BackupBucket(store, clusterId);
        this.point = point;
    }

    /** Any other cluster gets the store itself. */
    public static ObjectStore ifRehearsal(ObjectStore store, MetadataImage image) {
        return !Restore.isRehearsal(image) ? store
                : new RehearsalStore(store, image.clusterId(), PointId.parse(Restore.of(image).orElseThrow().point()));
    }

    private synchronized CompletableFuture<Snapshot> snapshot() {
        if (snapshot == null || snapshot.isCompletedExceptionally()) {
            snapshot = bucket.snapshot(point);
        }
        return snapshot;
    }

    private static Optional<PartitionId> ownerOfManifest(String key) {
        Matcher parts = MANIFESTS.matcher(key);
        return parts.matches() ? Optional.of(new PartitionId(Uuid.fromString(parts.group(1)), Integer.parseInt(parts.group(2)))) : Optional.empty();
    }

    private CompletableFuture<Extent> manifest(PartitionId partition) {
        return snapshot().thenApply(loaded -> loaded.copy(partition).remote().manifest());
    }

    private static <T> CompletableFuture<T> asStoreCall(CompletableFuture<T> call) {
        return call.exceptionallyCompose(error -> CompletableFuture.failedFuture(
                Errors.maybeUnwrapException(error) instanceof BackupException cause ? new ObjectStoreException(cause.getMessage(), cause) : error));
    }

    @Override
    public CompletableFuture<byte[]> read(String key) {
        return ownerOfManifest(key).map(partition -> asStoreCall(readManifest(key, partition))).orElseGet(() -> store.read(key));
    }

    private CompletableFuture<byte[]> readManifest(String key, PartitionId partition) {
        return snapshot().thenCompose(loaded -> Verification.remoteRecords(bucket, loaded, partition)).thenApply(records -> {
            if (records == RemoteRecords.NONE) {
                throw new ObjectMissingException(key);
            }
            return records.toBytes();
        });
    }

    @Override
    public CompletableFuture<byte[]> read(String key, long position, int length) {
        return store.read(key, position, length);
    }

    @Override
    public CompletableFuture<List<String>> list(String prefix, int limit) {
        return ownerOfManifest(prefix).map(partition -> asStoreCall(manifest(partition).thenApply(extent -> extent.isEmpty() ? List.<String>of()
                : List.of(RemoteRecords.manifestKey(bucket.clusterId(), partition.topicId(), partition.index())))))
                .orElseGet(() -> store.list(prefix, limit));
    }

    @Override
    public CompletableFuture<Boolean> create(String key, ObjectContent content) {
        return refused();
    }

    @Override
    public CompletableFuture<Void> delete(List<String> keys) {
        return refused();
    }

    private static <T> CompletableFuture<T> refused() {
        return CompletableFuture.failedFuture(new ObjectStoreException("This cluster is a rehearsal of a restore, which only reads the bucket"));
    }

    @Override
    public void close() {
        store.close();
    }
}
