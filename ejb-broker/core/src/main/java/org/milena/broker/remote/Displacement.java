package org.milena.broker.remote;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.milena.broker.log.ClosedSegment;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.broker.replication.Partition;

/** Derives the manifest in which a leader's own records take the place of remote ones. Their objects stay, until an operator discards them. */
final class Displacement {

    private final RemoteEnvironment environment;
    private final RemoteLog remote;
    private final PartitionLog log;
    private final Manifest manifest;

    Displacement(RemoteEnvironment environment, Partition partition, RemoteLog remote, Manifest manifest) {
        this.environment = environment;
        this.remote = remote;
        this.log = partition.log();
        this.manifest = manifest;
    }

    /**
     * If the log's own remote records are no longer in the manifest, or the bucket has nothing before the divergence, all is displaced. The log then
     * starts with its local records, so that it has no gap.
     */
    CompletableFuture<Manifest> from(long divergence) {
        if (!environment.reconciliations().isFinal()) {
            throw new ObjectStoreException("The leader has other records than the bucket from offset " + divergence + " on. It uploads them when "
                    + "all brokers run this release, and no earlier one can join");
        }
        return environment.onDisk(() -> divergence < log.localStartOffset() || divergence <= manifest.logStartOffset()
                ? displace(manifest.logStartOffset(), Math.max(divergence, log.localStartOffset()))
                : firstUndecided(divergence).thenCompose(offset -> displace(offset, offset)));
    }

    /** A transaction that was open at the divergence may have ended differently in the two histories, so its records are uploaded again. */
    private CompletableFuture<Long> firstUndecided(long divergence) {
        long last = divergence - 1;
        return remote.objects().abortedAt(manifest.segments().get(manifest.indexOf(last)), last).thenApplyAsync(uploaded -> {
            long unstable = log.firstUnstableOffset(); // first, because such a transaction may be aborted at any moment
            List<AbortedTransaction> local = last < log.localStartOffset() ? List.of() : log.abortedTransactions(last, divergence);
            long first = LongStream.concat(local.stream().mapToLong(AbortedTransaction::firstOffset),
                    uploaded.orElse(List.of()).stream().mapToLong(ClosedSegment.Aborted::firstOffset))
                    .reduce(Math.min(divergence, unstable), Math::min);
            return Math.max(first, Math.max(log.localStartOffset(), manifest.logStartOffset()));
        }, environment.disk());
    }

    /** @param nextEnd where the leader's uploads begin */
    private CompletableFuture<Manifest> displace(long first, long nextEnd) {
        List<RemoteSegment> segments = manifest.overlapping(first, manifest.endOffset());
        long nowMs = environment.clock().stampMillis();
        long dueMs = nowMs + environment.garbageDelayMs();
        CompletableFuture<Manifest> keeping = segments.isEmpty() ? CompletableFuture.completedFuture(manifest)
                : remote.manifests().writePage(segments).thenApply(page -> manifest.with(new Manifest.Displaced(page, first, nowMs)));
        return keeping.thenApply(kept -> first <= manifest.logStartOffset() ? kept.emptyAt(nextEnd, dueMs)
                : kept.endingAt(first, remote.tier().epochs(), dueMs));
    }
}
