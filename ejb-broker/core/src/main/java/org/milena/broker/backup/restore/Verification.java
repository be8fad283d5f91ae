package org.milena.broker.backup.restore;

import static org.milena.broker.backup.restore.RestoreContext.await;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.ChainId;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.remote.RemoteRecords;
import org.milena.broker.remote.Slots;

/** Checks that a recovery point can be restored. */
public final class Verification {

    private Verification() {
    }

    /** Downloads all records of the point, and checks their checksums and that none is missing. */
    public static Findings check(BackupBucket bucket, Snapshot point, PointCheck.Tiered tiered, RestoreContext.Listener listener) {
        PointCheck check = new PointCheck(bucket, point, tiered, bytes -> CompletableFuture.completedFuture(null));
        while (!check.isDone()) {
            await(check.step());
            listener.progress(check.passedBytes(), point.header().totals().bytes());
        }
        check.findings().tiered = tiered;
        return check.findings();
    }

    /**
     * The sentence that names the newest complete point before a damaged one that has lost no record.
     *
     * @param findings null if the point itself cannot be read. Earlier points are checked as thoroughly as this one was
     */
    public static String newestWholePoint(PointFinder finder, PointId damaged, Findings findings, RestoreContext.Listener listener) {
        Optional<PointId> candidate = finder.completeBefore(findings == null ? damaged : damaged.chain().point(findings.firstAffected));
        while (candidate.isPresent()) {
            PointId id = candidate.get();
            try {
                Snapshot point = await(finder.bucket().snapshot(id));
                Findings own = check(finder.bucket(), point, findings == null ? PointCheck.Tiered.EXISTENCE : findings.tiered, listener);
                if (own.losses.isEmpty()) {
                    return "The newest whole point is " + point.header().describe() + ".";
                }
                candidate = finder.completeBefore(id.chain().point(own.firstAffected));
            } catch (BackupException.Damaged e) {
                candidate = finder.completeBefore(id);
            }
        }
        return "No earlier point is whole.";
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

    /** The tiered records that a point names for a partition. If its copy of the manifest is damaged, tiered storage's own stands in. */
    public static CompletableFuture<RemoteRecords> remoteRecords(BackupBucket bucket, Snapshot point, PartitionId partition) {
        Copy copy = point.copy(partition);
        if (copy.remote().manifest().isEmpty()) {
            return CompletableFuture.completedFuture(RemoteRecords.NONE);
        }
        CompletableFuture<RemoteRecords> own = bucket.read(point.id().chain(), copy.remote().manifest())
                .thenApply(bytes -> RemoteRecords.read(bucket.clusterId(), partition.topicId(), partition.index(), bytes));
        return BackupException.ifDamaged(own, damage -> RemoteRecords.ofLatestManifest(bucket.store(), bucket.clusterId(), partition.topicId(),
                partition.index(), copy.remote().endOffset(), copy.leaderEpoch()));
    }

    /** @throws BackupException.Damaged unless the bucket has all tiered objects of the point, and the point their list */
    static void ensureRemoteObjects(BackupBucket bucket, Snapshot point) {
        Slots slots = new Slots(8, Runnable::run);
        point.copies().keySet().stream().filter(partition -> point.copy(partition).hasRemoteRecords()).map(partition -> slots.run(() ->
                bucket.read(point.id().chain(), point.copy(partition).remote().manifest())
                        .thenApply(bytes -> RemoteRecords.read(bucket.clusterId(), partition.topicId(), partition.index(), bytes))
                        .thenCompose(records -> records.missing(bucket.store(), point.copy(partition).logStartOffset()))))
                .toList().forEach(missing -> await(missing).stream().findFirst().ifPresent(object -> {
                    throw new BackupException.Damaged("The bucket has no object " + object.key());
                }));
    }
}
