package org.milena.broker.remote;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.milena.broker.log.PartitionLog;

/** Deletes the local segments that a replica no longer has to keep, as far as it has just found their objects in the bucket. */
final class LocalDeletion {

    private final RemoteEnvironment environment;
    private final RemoteLog remote;
    private final PartitionLog log;

    LocalDeletion(RemoteEnvironment environment, RemoteLog remote) {
        this.environment = environment;
        this.remote = remote;
        this.log = remote.log();
    }

    /**
     * Blocks on the disk before it returns. Completes with the entry whose missing object keeps a segment on the disk, if there is one.
     *
     * @param uploadedEnd see {@link org.milena.broker.log.RemoteTier#deleteUploaded}
     */
    CompletableFuture<Optional<RemoteSegment>> run(Manifest manifest, LongSupplier uploadedEnd, boolean mayRoll) throws IOException {
        if (!environment.deletions().isOpen()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        long start = log.localStartOffset();
        long end = remote.tier().deletableEnd(uploadedEnd.getAsLong());
        return remote.objects().firstMissing(manifest, start, end).thenApplyAsync(missing -> {
            long found = missing.map(RemoteSegment::baseOffset).orElse(end);
            remote.tier().deleteUploaded(() -> Math.min(found, uploadedEnd.getAsLong()), mayRoll);
            return missing;
        }, environment.disk());
    }
}
