package org.milena.broker.remote;

import java.util.concurrent.CompletableFuture;
import org.milena.broker.replication.Partition;

/**
 * The manifest as one leader changes it, during one leader epoch. After any failed write the leader no longer knows the latest manifest, and has to
 * {@linkplain HistoryCheck check} it again. Used by one step at a time.
 */
final class LeaderManifest {

    private final Partition partition;
    private final RemoteLog remote;
    private final BucketOwnership ownership;
    private volatile Manifest current;
    private volatile long checkedGeneration;
    private volatile boolean isOutdated;

    LeaderManifest(Partition partition, RemoteLog remote, BucketOwnership ownership) {
        this.partition = partition;
        this.remote = remote;
        this.ownership = ownership;
    }

    /** Whether {@link #get} is the latest manifest, and continues the leader's log. */
    boolean isChecked() {
        return current != null && !isOutdated && checkedGeneration == ownership.generation();
    }

    void checked(Manifest manifest, long generation) {
        checkedGeneration = generation;
        isOutdated = false;
        set(manifest);
    }

    /** Makes the next step read the manifest again. */
    void doubt() {
        current = null;
    }

    /** Like {@link #doubt}, but a step may be running. Any thread. */
    void outdate() {
        isOutdated = true;
    }

    private void set(Manifest manifest) {
        current = manifest;
        if (partition.online()) {
            remote.verified(partition, manifest);
        }
    }

    Manifest get() {
        return current;
    }

    /** Whether this leader has written the latest manifest, which fences all earlier leaders. */
    boolean isOwn() {
        return current.writer().equals(new Manifest.Writer(checkedGeneration, partition.leaderEpoch()));
    }

    /** @param changed derived from {@link #get} */
    CompletableFuture<Void> write(Manifest changed) {
        return write(changed, checkedGeneration);
    }

    /** Writes a manifest that the leader has checked, or repaired, for this generation. */
    CompletableFuture<Void> write(Manifest changed, long generation) {
        doubt();
        if (!partition.online() || !ownership.mayUpload() || generation != ownership.generation()) {
            return CompletableFuture.failedFuture(new ManifestStore.ConflictException("This broker may no longer change the remote log"));
        }
        return remote.manifests().write(changed, new Manifest.Writer(generation, partition.leaderEpoch()))
                .thenAccept(written -> checked(written, generation));
    }
}
