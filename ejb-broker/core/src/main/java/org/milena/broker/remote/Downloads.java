package org.milena.broker.remote;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.milena.broker.cache.RemoteChunks;
import org.milena.broker.log.LentBytes;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemotePendingException;
import org.milena.broker.log.RemoteReadException;
import org.milena.broker.log.RemoteTier;
import org.milena.broker.objects.ObjectMissingException;

/**
 * Turns the asynchronous loads of one remote log into what its readers need: the bytes at once, or an exception that says whether to wait. A load
 * that has failed is not repeated for a moment, so that clients which retry cause no storm of requests. Thread-safe; nothing blocks.
 */
final class Downloads {

    private static final long RETRY_MS = 1_000;
    /** Readers get an error instead of waiting longer. The load continues. */
    private static final long SLOW_MS = 10_000;
    /** How long a failure is reported if no reader repeats the load. */
    private static final long REPORT_MS = 300_000;
    private static final Object MANIFEST = "manifest";

    private record Running(CompletableFuture<Void> done, long startedMs) {
    }

    private record Failure(RemoteProblem problem, long failedMs) {
    }

    private final RemoteEnvironment environment;
    private final RemoteChunks cache;
    private final IndexCache indexes;
    private final ManifestStore manifests;
    private final RemoteCounters counters;
    private final PartitionLog log;
    private final RemoteTier tier;
    private final Map<Object, Running> running = new HashMap<>();
    private final Map<Object, Failure> failures = new LinkedHashMap<>();
    /** {@link RemoteTier#skips} before the manifest was last loaded for a reader. */
    private volatile long skipsOfManifest;

    Downloads(RemoteEnvironment environment, RemoteChunks cache, IndexCache indexes, ManifestStore manifests, RemoteCounters counters,
              PartitionLog log, RemoteTier tier) {
        this.environment = environment;
        this.cache = cache;
        this.indexes = indexes;
        this.manifests = manifests;
        this.counters = counters;
        this.log = log;
        this.tier = tier;
        this.skipsOfManifest = tier.skips();
    }

    // ---- what readers call

    /** A manifest that reaches {@code end}. */
    Manifest manifest(long end) {
        Manifest known = knownUpTo(end);
        if (known != null) {
            return known;
        }
        long skips = tier.skips();
        throw unavailable(MANIFEST, () -> manifests.load().thenAccept(loaded -> {
            skipsOfManifest = skips;
            if (loaded.endOffset() < end) {
                throw missingRecords(loaded, log);
            }
            if (!hasEpochsOfLog(loaded, end)) {
                throw new DamagedObjectException("The bucket has other records at offset " + (end - 1) + " of " + log.topicPartition() + " than this "
                        + "replica's log. Another leader, or another cluster with this cluster's id, has displaced them");
            }
        }));
    }

    /** Returns null if the manifest has to be loaded. */
    private Manifest knownUpTo(long end) {
        Manifest known = skipsOfManifest == tier.skips() ? manifests.known() : null;
        return known != null && known.endOffset() >= end && hasEpochsOfLog(known, end) ? known : null;
    }

    /** Keeps a reader from getting another history's records. A replica that has copied a compacted log knows later starts of the same epochs. */
    private boolean hasEpochsOfLog(Manifest manifest, long end) {
        int own = log.epochForOffset(end - 1).orElse(-1);
        return own < 0 || manifest.epochs().entryAt(end - 1).filter(entry -> entry.epoch() != own).isEmpty()
                || tier.epochs().divergence(manifest.epochs(), Math.min(manifest.endOffset(), log.logEndOffset())).orElse(end) >= end;
    }

    static DamagedObjectException missingRecords(Manifest manifest, PartitionLog log) {
        return new DamagedObjectException("The bucket has no manifest for offsets " + Math.max(manifest.endOffset(), log.logStartOffset()) + " to "
                + (log.localStartOffset() - 1) + " of " + log.topicPartition() + ". Check milena.remote.url, or restore the bucket. If the records "
                + "are lost, remove them with kafka-delete-records");
    }

    SegmentIndex index(RemoteSegment segment) {
        SegmentIndex index = cachedIndex(segment);
        if (index == null) {
            throw unavailable(indexKey(segment), () -> load(segment, indexKey(segment)));
        }
        return index;
    }

    /** The blocks from {@code firstBlock} on and below {@code endBlock}, which must be in one chunk. */
    LentBytes lend(RemoteSegment segment, SegmentIndex index, int firstBlock, int endBlock) {
        int chunk = index.chunkOf(firstBlock);
        RemoteChunks.Key key = chunkKey(segment, index, chunk);
        int position = index.position(firstBlock);
        LentBytes bytes = cache.lend(key, position - index.chunkPosition(chunk), index.position(endBlock) - position);
        if (bytes == null) {
            throw unavailable(key, () -> load(segment, key));
        }
        return bytes;
    }

    Iterable<MutableRecordBatch> batches(RemoteSegment segment, SegmentIndex index, int block) {
        LentBytes bytes = lend(segment, index, block, block + 1);
        try {
            return MemoryRecords.readableRecords(bytes.copy()).batches();
        } finally {
            bytes.release();
        }
    }

    /** Starts a load unless it is running or has just failed, and returns what to throw to the reader. */
    RemoteReadException unavailable(Object key, Supplier<CompletableFuture<Void>> load) {
        long nowMs = environment.clock().monotonicMillis();
        Running current;
        synchronized (this) {
            Failure failure = failures.get(key);
            if (failure != null && nowMs - failure.failedMs() < RETRY_MS) {
                return error(failure.problem().message());
            }
            current = running.get(key);
            if (current != null) {
                return isSlow(current, nowMs) ? error(slowMessage()) : new RemotePendingException(log.topicPartition(), current.done());
            }
            current = new Running(new CompletableFuture<>(), nowMs);
            running.put(key, current);
        }
        CompletableFuture<Void> done = current.done();
        CompletableFuture.completedFuture(null).thenCompose(start -> load.get()).whenComplete((loaded, error) -> {
            finished(key, error);
            done.complete(null);
        });
        return new RemotePendingException(log.topicPartition(), done);
    }

    /** A download that waits for {@code remote.log.manager.fetch.max.bytes.per.second} is slow on purpose. */
    private boolean isSlow(Running load, long nowMs) {
        return nowMs - load.startedMs() >= SLOW_MS && !environment.downloadPace().isLimited();
    }

    private static String slowMessage() {
        return "A download from the bucket has taken more than " + SLOW_MS + " ms. Check the bucket and the network, and remote.log.reader.threads";
    }

    private RemoteReadException error(String cause) {
        return new RemoteReadException("The remote records of " + log.topicPartition() + " cannot be read: " + cause);
    }

    private synchronized void finished(Object key, Throwable error) {
        running.remove(key);
        Failure before = failures.remove(key);
        if (error == null) { // The bucket works again, although other objects may still be damaged.
            failures.values().removeIf(failure -> failure.problem().kind() != RemoteProblem.Kind.DAMAGE);
        } else {
            counters.add(RemoteCounters.Event.FETCH_ERRORS, 1);
            failures.put(key, new Failure(RemoteProblem.of(error, before == null ? null : before.problem(), environment.clock().millis()),
                    environment.clock().monotonicMillis()));
        }
    }

    /** Why reads have recently failed; null if none has. */
    synchronized RemoteProblem problem() {
        long nowMs = environment.clock().monotonicMillis();
        failures.values().removeIf(failure -> nowMs - failure.failedMs() > REPORT_MS);
        failures.keySet().removeIf(key -> key instanceof RemoteChunks.Key chunk && hasLeftTheLog(chunk));
        if (failures.containsKey(MANIFEST) && knownUpTo(log.localStartOffset()) != null) { // The leader has loaded it, so no reader will.
            failures.remove(MANIFEST);
        }
        return failures.values().stream().map(Failure::problem).findFirst().or(() -> running.values().stream().filter(load -> isSlow(load, nowMs))
                .map(load -> new RemoteProblem(RemoteProblem.Kind.BUCKET, slowMessage(), environment.clock().millis() - (nowMs - load.startedMs())))
                .findAny()).orElse(null);
    }

    private boolean hasLeftTheLog(RemoteChunks.Key chunk) {
        Manifest known = manifests.known();
        return known != null
                && known.overlapping(log.logStartOffset(), Long.MAX_VALUE).stream().noneMatch(each -> each.objectId() == chunk.objectId());
    }

    // ---- read-ahead

    /** Starts to load the chunks of a segment that overlap the positions from {@code from} on and below {@code end}, after its index if need be. */
    void prefetch(RemoteSegment segment, int from, long end) {
        SegmentIndex index = cachedIndex(segment);
        if (index != null) {
            prefetch(segment, index, from, end);
        } else if (!cache.has(indexKey(segment))) {
            unavailable(indexKey(segment), () -> load(segment, indexKey(segment))
                    .thenRun(() -> Optional.ofNullable(cachedIndex(segment)).ifPresent(loaded -> prefetch(segment, loaded, from, end))));
        }
    }

    private void prefetch(RemoteSegment segment, SegmentIndex index, int from, long end) {
        int first = SegmentIndex.firstAbove(index.chunks(), chunk -> index.chunkPosition(chunk + 1), from);
        for (int chunk = first; chunk < index.chunks() && index.chunkPosition(chunk) < end; chunk++) {
            RemoteChunks.Key key = chunkKey(segment, index, chunk);
            if (!cache.has(key)) {
                unavailable(key, () -> load(segment, key));
            }
        }
    }

    // ---- the cache and the bucket

    private SegmentIndex cachedIndex(RemoteSegment segment) {
        RemoteChunks.Key key = indexKey(segment);
        SegmentIndex index = indexes.get(key);
        byte[] bytes = index == null ? cache.read(key, 0, key.length()) : null;
        if (bytes != null) {
            index = new SegmentIndex(bytes);
            indexes.put(key, index);
        }
        return index;
    }

    private RemoteChunks.Key indexKey(RemoteSegment segment) {
        return key(segment, segment.recordBytes(), segment.index().length(), segment.index().checksum());
    }

    private RemoteChunks.Key chunkKey(RemoteSegment segment, SegmentIndex index, int chunk) {
        return key(segment, index.chunkPosition(chunk), index.chunkLength(chunk), index.chunkChecksum(chunk));
    }

    private RemoteChunks.Key key(RemoteSegment segment, long position, int length, int checksum) {
        return new RemoteChunks.Key(log.topicId(), log.topicPartition().partition(), segment.objectId(), position, length, checksum);
    }

    private CompletableFuture<Void> load(RemoteSegment segment, RemoteChunks.Key key) {
        return cache.load(key, () -> environment.downloadPace().turn(key.length())
                        .thenCompose(turn -> download(segment, key.position(), key.length(), key.checksum(), cache::arrayForDownload)))
                .exceptionallyCompose(error -> Errors.maybeUnwrapException(error) instanceof ObjectMissingException ? unlessExpired(segment)
                        : CompletableFuture.failedFuture(error));
    }

    /** Reads a part of a segment's object from the bucket, and verifies it. */
    CompletableFuture<byte[]> download(RemoteSegment segment, long position, int length, int checksum) {
        return download(segment, position, length, checksum, byte[]::new);
    }

    private CompletableFuture<byte[]> download(RemoteSegment segment, long position, int length, int checksum, IntFunction<byte[]> arrays) {
        String key = manifests.key(segment.name());
        return environment.store().read(key, position, length, arrays).thenApply(bytes -> {
            counters.add(RemoteCounters.Event.DOWNLOAD_BYTES, length);
            if (Checksums.of(bytes, length) != checksum) {
                throw damage(segment, "is damaged: the checksum of " + length + " bytes at position " + position + " is wrong");
            }
            return bytes;
        });
    }

    private DamagedObjectException damage(RemoteSegment segment, String what) {
        return DamagedObjectException.of(manifests.key(segment.name()), "with offsets " + segment.baseOffset() + " to " + (segment.endOffset() - 1)
                + " of " + log.topicPartition() + " " + what);
    }

    /** A missing object is damage unless the latest manifest has dropped it. The reader then repeats its read with that manifest. */
    private CompletableFuture<Void> unlessExpired(RemoteSegment segment) {
        return manifests.load().thenAccept(latest -> {
            if (latest.overlapping(segment.baseOffset(), segment.endOffset()).stream().anyMatch(each -> each.objectId() == segment.objectId())) {
                throw damage(segment, "is missing");
            }
        });
    }
}
