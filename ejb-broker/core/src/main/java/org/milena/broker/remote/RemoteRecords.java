package org.milena.broker.remote;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.ClosedSegment;
import org.milena.broker.log.ReplicaStart;
import org.milena.broker.objects.ObjectMissingException;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.objects.ObjectTooShortException;

/** The remote records of a partition at one time, as a recovery point keeps them: a manifest without pages, garbage and displaced records. */
public final class RemoteRecords {

    public static final RemoteRecords NONE = new RemoteRecords("", Manifest.NONE);

    /** Whole batches of an object. {@code content} downloads and verifies them. */
    public record Chunk(Supplier<CompletableFuture<ByteBuffer>> content) {
    }

    /**
     * What is left of one object from some offset on.
     *
     * @param endOffset its batches from here on are not part of the log
     * @param aborted   all aborted transactions that have records in the chunks
     */
    public record Segment(long endOffset, List<Chunk> chunks, List<ClosedSegment.Aborted> aborted) {
    }

    /** An object, and the offsets that are needed of it. */
    public record StoredSegment(String key, long from, long end) {
    }

    /** The number of the stored manifest. */
    static final long NUMBER = 1;

    private final String partition;
    private final Manifest manifest;

    /** @param partition the prefix of its keys */
    RemoteRecords(String partition, Manifest manifest) {
        this.partition = partition;
        this.manifest = manifest;
    }

    /** @param bytes the result of {@link #toBytes} */
    public static RemoteRecords read(String clusterId, Uuid topicId, int partition, byte[] bytes) {
        String prefix = new BucketLayout(clusterId).partition(topicId, partition);
        return new RemoteRecords(prefix, ManifestFormat.decode("the manifest of " + prefix, prefix, NUMBER, bytes).with(List.of()));
    }

    /**
     * Stands in for a point's damaged copy of the manifest: what the partition's latest manifest has below an offset.
     *
     * @param leaderEpoch of the point. A manifest with a later one below that offset has other records, and gives {@link #NONE}
     */
    public static CompletableFuture<RemoteRecords> ofLatestManifest(ObjectStore store, String clusterId, Uuid topicId, int partition, long endOffset,
                                                                    int leaderEpoch) {
        String prefix = new BucketLayout(clusterId).partition(topicId, partition);
        return new ManifestStore(store, new Slots(1, Runnable::run), () -> 0, () -> { }, prefix).loadDespiteDamage().thenApply(latest -> {
            boolean isSameLog = latest.epochs().slice(latest.logStartOffset(), endOffset).latestEpoch() <= leaderEpoch;
            boolean hasEnd = latest.logStartOffset() < endOffset && endOffset <= latest.endOffset();
            return isSameLog && hasEnd ? new RemoteRecords(prefix, latest.endingAt(endOffset, latest.epochs(), 0)) : NONE;
        });
    }

    /** The key under which a partition's leader would find {@link #toBytes} as its only manifest. */
    public static String manifestKey(String clusterId, Uuid topicId, int partition) {
        return new BucketLayout(clusterId).partition(topicId, partition) + "manifest/" + NUMBER;
    }

    Manifest manifest() {
        return manifest;
    }

    /** 0 if there are no records. */
    public long logStartOffset() {
        return manifest.segments().isEmpty() ? 0 : manifest.logStartOffset();
    }

    /** 0 if there are no records. */
    public long endOffset() {
        return manifest.segments().isEmpty() ? 0 : manifest.endOffset();
    }

    /** Whether both are known to be the same without a look at their segments. */
    public boolean isSameAs(RemoteRecords other) {
        return manifest == other.manifest;
    }

    public byte[] toBytes() {
        return ManifestFormat.encode(partition, new Manifest(new Manifest.Id(NUMBER, 0), Manifest.NONE.writer(), manifest.logStartOffset(),
                manifest.endOffset(), manifest.epochs(), List.of(), manifest.segments(), List.of(), List.of()));
    }

    /** What a log needs to begin its local records at an offset up to {@link #endOffset}. It knows no producers then. */
    public ReplicaStart replicaStart(long logStartOffset, long offset) {
        return new ReplicaStart(logStartOffset, offset, manifest.epochs().slice(logStartOffset, offset), ByteBuffer.allocate(0));
    }

    /** The objects with records from this offset on. */
    public List<StoredSegment> objects(long fromOffset) {
        return manifest.overlapping(fromOffset, endOffset()).stream().map(segment ->
                new StoredSegment(partition + segment.name(), Math.max(fromOffset, segment.baseOffset()), segment.endOffset())).toList();
    }

    /** Those of the {@link #objects} that the bucket lacks. */
    public CompletableFuture<List<StoredSegment>> missing(ObjectStore store, long fromOffset) {
        return store.list(partition, Integer.MAX_VALUE).thenApply(Set::copyOf)
                .thenApply(keys -> objects(fromOffset).stream().filter(object -> !keys.contains(object.key())).toList());
    }

    /** Reads the index of the object that has an offset, which must be between {@link #logStartOffset} and {@link #endOffset}. */
    public CompletableFuture<Segment> segmentAt(ObjectStore store, long offset) {
        RemoteSegment segment = manifest.segments().get(manifest.indexOf(offset));
        String key = partition + segment.name();
        return read(store, key, segment.recordBytes(), segment.index().length(), segment.index().checksum()).thenApply(bytes -> {
            SegmentIndex index = new SegmentIndex(bytes);
            List<Chunk> chunks = IntStream.range(index.chunkOf(index.blockOf(offset)), index.chunks()).mapToObj(chunk -> new Chunk(() ->
                    read(store, key, index.chunkPosition(chunk), index.chunkLength(chunk), index.chunkChecksum(chunk)).thenApply(ByteBuffer::wrap)))
                    .toList();
            return new Segment(segment.endOffset(), chunks, index.aborted(offset, segment.endOffset()));
        });
    }

    /** Whether a read has failed because an object is missing or has other bytes than were written. */
    public static boolean isDamage(Throwable failure) {
        return failure instanceof DamagedObjectException || failure instanceof ObjectMissingException || failure instanceof ObjectTooShortException;
    }

    private static CompletableFuture<byte[]> read(ObjectStore store, String key, long position, int length, int checksum) {
        return store.read(key, position, length).thenApply(bytes -> {
            if (Checksums.of(bytes) != checksum) {
                throw new DamagedObjectException("Object " + key + " is damaged: the checksum of its bytes from position " + position + " is wrong");
            }
            return bytes;
        });
    }
}
