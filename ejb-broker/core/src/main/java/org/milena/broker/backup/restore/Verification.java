package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Run;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.log.ReplicaStart;
import org.milena.broker.remote.RemoteRecords;
import org.milena.broker.remote.Slots;

/** Checks that a recovery point can be restored. */
public final class Verification {

    private Verification() {
    }

    /**
     * Downloads all records of the point, and checks their checksums and that none is missing. Of tiered records, it checks that their objects exist.
     *
     * @return the bytes of the records
     * @throws BackupException.Damaged names the first object that is missing or damaged
     */
    public static long verify(BackupBucket bucket, Snapshot point, RestoreContext.Listener listener) {
        ensureRemoteObjects(bucket, point, point.copies().keySet());
        Map<PartitionId, Long> all = new LinkedHashMap<>();
        Map<PartitionId, Long> ends = new HashMap<>();
        point.copies().forEach((partition, copy) -> {
            all.put(partition, 0L);
            ends.put(partition, copy.firstOffset());
        });
        AtomicLong bytes = new AtomicLong();
        new ChainReader(bucket, listener).read(point, all, 1, new RecordSource.Sink() {
            @Override
            public void start(PartitionId partition, ByteBuffer replicaStart) {
                ends.put(partition, ReplicaStart.read(replicaStart).offset());
            }

            @Override
            public void records(Run run, ByteBuffer batches) {
                long end = ends.put(run.partition(), run.end());
                if (run.from() > end) {
                    throw lacks(point, run.partition(), end);
                }
                bytes.addAndGet(batches.remaining());
            }
        });
        point.copies().forEach((partition, copy) -> {
            if (ends.get(partition) != copy.endOffset()) {
                throw lacks(point, partition, ends.get(partition));
            }
        });
        return bytes.get();
    }

    /**
     * Has the cluster upload a new base after damage was found, because every later point of a chain depends on its earlier objects.
     *
     * @param damaged null for the last chain
     * @return false if the cluster no longer continues that chain
     */
    public static boolean requestNewBase(BackupBucket bucket, ChainId damaged) {
        Optional<ChainId> current = await(bucket.chains()).stream().filter(chain -> chain.completeMs() > 0).map(BackupBucket.Chain::id)
                .max(ChainId::compareTo).filter(chain -> damaged == null || chain.equals(damaged));
        current.ifPresent(chain -> await(bucket.markDamaged(chain)));
        return current.isPresent();
    }

    public static BackupException lacks(Snapshot point, PartitionId partition, long offset) {
        String topic = point.catalog().topics().stream().filter(each -> each.id().equals(partition.topicId())).findAny().orElseThrow().name();
        return new BackupException.Damaged("Recovery point " + point.id() + " lacks the records of " + topic + "-" + partition.index()
                + " from offset " + offset);
    }

    /** The tiered records that a point names for a partition. */
    public static CompletableFuture<RemoteRecords> remoteRecords(BackupBucket bucket, Snapshot point, PartitionId partition) {
        Extent manifest = point.copy(partition).remote().manifest();
        return manifest.isEmpty() ? CompletableFuture.completedFuture(RemoteRecords.NONE) : bucket.read(point.id().chain(), manifest)
                .thenApply(bytes -> RemoteRecords.read(bucket.clusterId(), partition.topicId(), partition.index(), bytes));
    }

    public static void ensureRemoteObjects(BackupBucket bucket, Snapshot point, Collection<PartitionId> partitions) {
        Slots slots = new Slots(8, Runnable::run);
        partitions.stream().filter(partition -> point.copy(partition).hasRemoteRecords()).map(partition -> slots.run(() ->
                remoteRecords(bucket, point, partition)
                        .thenCompose(records -> records.firstMissing(bucket.store(), point.copy(partition).logStartOffset()))))
                .toList().forEach(missing -> await(missing).ifPresent(key -> {
                    throw new BackupException.Damaged("The bucket has no object " + key + ", which has tiered records of recovery point "
                            + point.id());
                }));
    }
}
