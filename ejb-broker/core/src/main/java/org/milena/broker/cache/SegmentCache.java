package org.milena.broker.cache;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.CachedSegment;
import org.milena.broker.log.LogCache;
import org.milena.broker.log.PartitionLog;

/**
 * Caches the tails of all logs of a broker. An append is copied into a {@link Chunk} on the heap, where readers find it immediately. A chunk is
 * sealed when it takes no more batches. A single worker thread moves sealed chunks into {@linkplain ChunkStore stores} and evicts the oldest. An
 * append never waits for the worker: if the worker is behind, batches are not cached (rule 5 in docs/internals/protocol-rules.md).
 *
 * <p>A store copies a whole chunk for each read, so a file in the page cache is cheaper. The cache is therefore filled and read only while the page
 * cache is {@linkplain PageCacheWatch cold}, unless an operator has enabled the segment cache permanently.
 *
 * <p>The same stores hold the {@linkplain RemoteCache chunks of remote segments}, under the same size limit and in any state of the page cache.
 */
public final class SegmentCache implements LogCache {

    private static final Logger LOG = System.getLogger(SegmentCache.class.getName());

    /** The limit for chunks that are not in a store yet. The cache's size limit applies instead if it is lower. */
    private static final long MAX_HEAP_BYTES = 32 << 20;
    /** Large enough that a store's overhead per entry is negligible, and small enough that copying a chunk to read one batch header is acceptable. */
    private static final int MAX_CHUNK_BYTES = 256 << 10;
    /** The worker is woken once per this many sealed bytes, not for every chunk. */
    private static final long WAKE_BYTES = 1 << 20;
    /** A chunk's array is trimmed before it is stored if more than an eighth of the array is unused. */
    private static final int MAX_PADDING_DIVISOR = 8;
    private static final int RECENT_CHUNKS = 16;

    /** Selects the store that currently takes the chunks of a partition. */
    public interface StoreSelector {
        ChunkStore storeFor(Uuid topicId, int partition);
    }

    /** Finds this broker's log of a partition. */
    public interface LogLookup {
        Optional<PartitionLog> find(Uuid topicId, int partition);
    }

    private record RecentRead(Chunk chunk, byte[] bytes) {
    }

    private final LongSupplier configuredLimit;
    private final BooleanSupplier configuredAlways;
    private final Executor worker;
    private final PageCacheWatch pageCache;
    private final CacheAllowance allowance = new CacheAllowance();
    private final CacheCounters counters = new CacheCounters();
    private final AtomicBoolean hasLoggedFailure = new AtomicBoolean();
    private final AtomicLong appendedBytes = new AtomicLong();
    private final AtomicLong heapBytes = new AtomicLong();
    private final AtomicInteger openChunks = new AtomicInteger();
    private final AtomicLong bytesSinceWake = new AtomicLong();
    // The queues through which the segments pass chunks to the worker: new ones, sealed ones, and ones whose segment was truncated or closed.
    private final Queue<Chunk> opened = new ConcurrentLinkedQueue<>();
    private final Queue<Chunk> sealed = new ConcurrentLinkedQueue<>();
    private final Queue<Chunk> dropped = new ConcurrentLinkedQueue<>();
    /** The chunks that were last read from a store. A fetch reads one chunk several times, and a store would copy the whole chunk each time. */
    private final AtomicReferenceArray<RecentRead> recent = new AtomicReferenceArray<>(RECENT_CHUNKS);
    private final StoredChunks stored = new StoredChunks(this::takeRoomFromRemote);
    private final RemoteCache remote;
    /** The chunks that were opened before the last tick, and that the next tick seals. Only the worker uses it. */
    private List<Chunk> sealAtNextTick = new ArrayList<>();
    /** Whether the cache was in use when its state was last logged. Only the worker uses it. */
    private boolean wasInUse;
    private volatile StoreSelector stores;
    /** The maximum bytes in all stores together; 0 if the cache is disabled. */
    private volatile long limit;
    private volatile boolean alwaysActive;

    /**
     * @param limit       the maximum bytes in all stores together, or 0 to disable the cache. Polled once a second
     * @param always      whether to fill and read the stores even while the page cache appears warm. Polled once a second
     * @param local       the store for all chunks until {@link #setStoreSelector} is called
     * @param worker      must run one task at a time, in submission order
     * @param deviceBytes returns the bytes that this process has read from storage devices so far
     */
    public SegmentCache(LongSupplier limit, BooleanSupplier always, ChunkStore local, Executor worker, LongSupplier deviceBytes) {
        this.configuredLimit = limit;
        this.configuredAlways = always;
        this.alwaysActive = always.getAsBoolean();
        this.limit = limit.getAsLong();
        this.stores = (topicId, partition) -> local;
        this.worker = worker;
        this.pageCache = new PageCacheWatch(deviceBytes);
        this.remote = new RemoteCache(this, stored, local.capacity());
    }

    /** Switches to cluster mode, in which {@code selector} selects the store of each chunk. */
    public void setStoreSelector(StoreSelector selector) {
        stores = selector;
    }

    /** Has remote chunks loaded from {@code peers} if they have them. */
    public void setPeers(PeerChunks peers) {
        remote.setPeers(peers);
    }

    ChunkStore storeFor(Uuid topicId, int partition) {
        return stores.storeFor(topicId, partition);
    }

    // ---- called by the log

    @Override
    public CachedSegment open(Uuid topicId, TopicPartition partition) {
        return new SegmentChunks(this, topicId, partition.partition());
    }

    @Override
    public boolean isCachingAppends() {
        return limit > 0 && isActive();
    }

    @Override
    public long countAppend(int bytes) {
        return appendedBytes.getAndAdd(bytes);
    }

    /** Whether the stores should be filled and read: the page cache is cold, or an operator has enabled this cache permanently. */
    private boolean isActive() {
        return alwaysActive || pageCache.isCold();
    }

    @Override
    public boolean isUsedForSocketSends() {
        return limit > 0 && pageCache.isCold();
    }

    @Override
    public void recordFileRead(Use use, long bytes, long appendedAt) {
        // The bytes are recent if a full cache would still hold them. A read counts as a miss only if the cache was meant to serve it.
        long age = appendedBytes.get() - appendedAt;
        boolean isRecent = appendedAt >= 0 && age <= limit;
        pageCache.recordFileRead(bytes, isRecent);
        if (isRecent) {
            allowance.recordFileRead(age);
        }
        if (use == Use.SEND ? isUsedForSocketSends() : limit > 0 && isActive()) {
            counters.recordMiss(use, bytes);
        }
    }

    // ---- called by SegmentChunks

    /** Allocates an array for a chunk, or returns null if that would exceed the heap limit. The array counts until {@link #releaseHeap} is called. */
    byte[] allocateHeap(int bytes) {
        byte[] array = null;
        try {
            array = heapBytes.addAndGet(bytes) <= Math.min(MAX_HEAP_BYTES, limit) ? new byte[bytes] : null;
            return array;
        } finally {
            if (array == null) {
                heapBytes.addAndGet(-bytes);
            }
        }
    }

    void releaseHeap(byte[] array) {
        heapBytes.addAndGet(-array.length);
    }

    /** Logs the first failure as a warning. */
    void logFailure(Throwable error) {
        LOG.log(hasLoggedFailure.getAndSet(true) ? Level.DEBUG : Level.WARNING, "The segment cache failed to store some records. "
                + "They are read from the segment files or the bucket instead, so no data is lost. Further failures are logged at level DEBUG",
                error);
    }

    /**
     * Returns the size up to which a chunk may grow now. It shrinks as more partitions are written to, aiming to keep half of the heap limit free.
     * Chunks opened earlier and single large batches may exceed it; only {@link #allocateHeap} enforces the limit.
     */
    int maxChunkBytes() {
        return (int) Math.min(MAX_CHUNK_BYTES, Math.min(MAX_HEAP_BYTES, limit) / 2 / (1 + openChunks.get()));
    }

    /** Called when a segment has started a new chunk. The chunk is sealed by the second tick from now at the latest. */
    void onChunkOpened(Chunk chunk) {
        openChunks.incrementAndGet();
        opened.add(chunk);
    }

    /** Queues a sealed chunk for the worker, which moves it into a store. */
    void onChunkSealed(Chunk chunk) {
        openChunks.decrementAndGet();
        int bytes = chunk.heapArray().length; // read before the chunk is queued, because the worker clears the array reference
        sealed.add(chunk);
        if (bytesSinceWake.addAndGet(bytes) >= Math.min(WAKE_BYTES, limit / 4)) { // a small cache wakes the worker before its heap limit is reached
            bytesSinceWake.set(0);
            submit(this::processQueuedChunks);
        }
    }

    /** Queues a chunk for removal from its store, because its segment was truncated or closed. */
    void onChunkDropped(Chunk chunk) {
        dropped.add(chunk);
    }

    /** Returns an array that begins with the chunk's bytes, or null if they are no longer cached or are cheaper to read from the file. */
    byte[] readChunk(Chunk chunk) {
        byte[] bytes = chunk.heapArray();
        if (bytes != null || !isActive()) {
            return bytes;
        }
        int slot = Math.floorMod(chunk.key().hashCode(), RECENT_CHUNKS);
        RecentRead last = recent.get(slot);
        if (last != null && last.chunk() == chunk) {
            return last.bytes();
        }
        ChunkStore store = chunk.store();
        bytes = store == null ? null : store.get(chunk.key());
        if (bytes != null) {
            recent.set(slot, new RecentRead(chunk, bytes));
        }
        return bytes;
    }

    // ---- tasks of the worker thread

    /**
     * Must be called once a second. Refreshes the configs and the page cache state, and seals and stores the chunks of partitions with few appends.
     */
    public void tick() {
        remote.tick();
        submit(() -> {
            alwaysActive = configuredAlways.getAsBoolean();
            pageCache.tick();
            allowance.tick(pageCache, stored.bytes());
            limit = configuredLimit.getAsLong();
            logIfSwitched();
            sealAtNextTick.forEach(chunk -> chunk.segment().seal(chunk));
            sealAtNextTick = new ArrayList<>();
            for (Chunk chunk = opened.poll(); chunk != null; chunk = opened.poll()) {
                sealAtNextTick.add(chunk);
            }
            processQueuedChunks();
            if (!isActive()) {
                stored.evictDownTo(0);
            }
            for (int slot = 0; slot < RECENT_CHUNKS; slot++) {
                recent.set(slot, null);
            }
        });
    }

    private void logIfSwitched() {
        if (isCachingAppends() == wasInUse) {
            return;
        }
        wasInUse = !wasInUse;
        if (wasInUse) {
            LOG.log(Level.INFO, "The segment cache is in use, with up to {0} bytes (milena.segment.cache.bytes), because {1}", String.valueOf(limit),
                    alwaysActive ? "milena.segment.cache.always is set" : "reads of recent records have waited for the disk");
        } else {
            LOG.log(Level.INFO, "The segment cache is not in use any more, and releases its memory");
        }
    }

    private void processQueuedChunks() {
        for (Chunk chunk = sealed.poll(); chunk != null; chunk = sealed.poll()) {
            store(chunk);
        }
        for (Chunk chunk = dropped.poll(); chunk != null; chunk = dropped.poll()) {
            stored.evict(chunk);
        }
        makeRoomForTails(0);
    }

    /** Evicts tails that exceed their share of the limit with {@code bytes} more, and then remote chunks that exceed the rest. */
    private void makeRoomForTails(int bytes) {
        long share = limit - Math.min(remote.storedBytes(), limit / 2);
        stored.evictDownTo((alwaysActive ? share : Math.min(share, allowance.bytes())) - bytes);
        remote.evictDownTo(limit - stored.bytes() - bytes);
    }

    private boolean takeRoomFromRemote(ChunkStore store) {
        return remote.yieldRoomIn(store);
    }

    private void store(Chunk chunk) {
        byte[] heap = chunk.heapArray();
        try {
            if (!chunk.isUnindexed()) {
                byte[] value = heap.length - chunk.length() > heap.length / MAX_PADDING_DIVISOR ? Arrays.copyOf(heap, chunk.length()) : heap;
                makeRoomForTails(value.length);
                if (!stored.putNew(chunk, stores.storeFor(chunk.key().topicId(), chunk.key().partition()), value)) {
                    counters.recordSkipped(chunk.length());
                }
                pageCache.recordStored(value.length, counters.hitBytes(), limit);
            }
        } finally {
            if (chunk.store() == null) {
                chunk.segment().removeFromIndex(chunk);
            }
            chunk.clearHeap();
            releaseHeap(heap);
        }
    }

    /** Moves each chunk to the store that {@link StoreSelector} currently selects. Once the future completes, no other store is in use. */
    public CompletableFuture<Void> moveChunksToSelectedStores() {
        return submit(() -> {
            for (Chunk chunk : stored.all()) {
                ChunkStore target = stores.storeFor(chunk.key().topicId(), chunk.key().partition());
                if (chunk.store() != null && chunk.store() != target) {
                    stored.move(chunk, target);
                }
            }
            remote.moveToSelectedStores();
        });
    }

    /**
     * Must be called after a store's content has changed outside of this cache. Chunks that the store has lost are dropped from the index. Chunks
     * that the store received from other replicas are {@linkplain Adoption adopted}, or removed from the store if they do not match the log.
     * Pieces of their remote chunks are removed too: a reader that needs such a chunk gets it from the broker that has it.
     */
    public CompletableFuture<Void> reconcile(ChunkStore store, LogLookup logs) {
        return submit(() -> {
            processQueuedChunks();
            Set<ChunkKey> foreign = new LinkedHashSet<>(store.keys());
            for (Chunk chunk : stored.chunksIn(store)) {
                if (!foreign.remove(chunk.key())) {
                    stored.evict(chunk);
                }
            }
            remote.reconcile(store, foreign);
            for (Adoption.Adopted each : Adoption.adoptAll(foreign.stream().filter(key -> !key.isRemotePiece()).toList(), store, logs)) {
                foreign.remove(each.chunk().key());
                stored.adopt(each.chunk(), store, each.source().valueBytes());
                counters.recordAdopted(each.chunk().length());
            }
            foreign.forEach(store::remove);
            makeRoomForTails(0);
        });
    }

    /** Stops caching appends and frees the stored chunks. */
    public void close() {
        submit(() -> {
            limit = 0;
            processQueuedChunks();
            remote.clearReserve();
        });
    }

    /** Runs a task on the worker. The future never completes exceptionally, because only performance depends on the cache. */
    CompletableFuture<Void> submit(Runnable task) {
        try {
            return CompletableFuture.runAsync(task, worker).exceptionally(error -> {
                logFailure(error);
                return null;
            });
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(null); // the broker is shutting down
        }
    }

    public RemoteChunks remoteChunks() {
        return remote;
    }

    /** Like {@link RemoteChunks#read}, but for another broker. The read does not delay the chunk's eviction, because that broker keeps a copy. */
    public byte[] readForPeer(RemoteChunks.Key key, int from, int length) {
        return remote.readForPeer(key, from, length);
    }

    // ---- monitoring

    public CacheCounters counters() {
        return counters;
    }

    /** Returns the maximum bytes in all stores together; 0 if the cache is disabled. */
    public long limit() {
        return limit;
    }

    /** Returns the bytes in all stores. The newest chunks, which are still on the heap, are not included. */
    public long storedBytes() {
        return stored.bytes() + remote.storedBytes();
    }

    /** Returns the bytes of remote chunks, in the stores and on the heap. */
    public long remoteBytes() {
        return remote.heldBytes();
    }

    public boolean isPageCacheCold() {
        return pageCache.isCold();
    }
}
