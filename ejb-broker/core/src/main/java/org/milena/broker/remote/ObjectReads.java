package org.milena.broker.remote;

import static org.milena.broker.objects.ObjectMissingException.unlessMissing;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.log.ClosedSegment;
import org.milena.broker.log.LentBytes;
import org.milena.broker.log.RemoteRead;

/** Reads a given object of a partition from the bucket itself, whatever the cache and the latest manifest have. Thread-safe; nothing blocks. */
final class ObjectReads {

    private final RemoteEnvironment environment;
    private final ManifestStore manifests;
    private final Downloads downloads;

    ObjectReads(RemoteEnvironment environment, ManifestStore manifests, Downloads downloads) {
        this.environment = environment;
        this.manifests = manifests;
        this.downloads = downloads;
    }

    /** Whether the object exists up to its last byte. */
    CompletableFuture<Boolean> exists(RemoteSegment segment) {
        return unlessMissing(environment.manifestSlots().run(() ->
                environment.store().read(manifests.key(segment.name()), segment.objectBytes() - 1, 1))).thenApply(Optional::isPresent);
    }

    /** The first entry for this range of offsets whose object does not exist. */
    CompletableFuture<Optional<RemoteSegment>> firstMissing(Manifest manifest, long start, long end) {
        return firstMissing(end > start ? manifest.overlapping(start, end) : List.of(), 0);
    }

    private CompletableFuture<Optional<RemoteSegment>> firstMissing(List<RemoteSegment> segments, int from) {
        if (from == segments.size()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        RemoteSegment segment = segments.get(from);
        return exists(segment).thenComposeAsync(exists ->
                exists ? firstMissing(segments, from + 1) : CompletableFuture.completedFuture(Optional.of(segment)), environment.scheduler());
    }

    /** The aborted transactions that overlap an offset. Empty if the object is missing. */
    CompletableFuture<Optional<List<ClosedSegment.Aborted>>> abortedAt(RemoteSegment segment, long offset) {
        return unlessMissing(index(segment).thenApply(index -> index.aborted(offset, offset + 1)));
    }

    /** Empty if the object is missing or has none. */
    CompletableFuture<Optional<byte[]>> producerSnapshot(RemoteSegment segment) {
        return segment.snapshot().length() == 0 ? CompletableFuture.completedFuture(Optional.empty())
                : unlessMissing(downloads.download(segment, segment.snapshotPosition(), segment.snapshot().length(), segment.snapshot().checksum()));
    }

    /** The batches from this offset on, at least one and at most to the end of their chunk; null if the segment has none. */
    CompletableFuture<RemoteRead> read(RemoteSegment segment, long offset, int maxBytes) {
        return index(segment).thenCompose(index -> {
            int block = index.blockOf(offset);
            if (block == index.blocks()) {
                return CompletableFuture.completedFuture(null);
            }
            int chunk = index.chunkOf(block);
            return downloads.download(segment, index.chunkPosition(chunk), index.chunkLength(chunk), index.chunkChecksum(chunk)).thenApply(bytes ->
                    RemoteReader.select(LentBytes.of(ByteBuffer.wrap(bytes)), index, offset, segment.endOffset(), maxBytes, true));
        });
    }

    private CompletableFuture<SegmentIndex> index(RemoteSegment segment) {
        return downloads.download(segment, segment.recordBytes(), segment.index().length(), segment.index().checksum()).thenApply(SegmentIndex::new);
    }
}
