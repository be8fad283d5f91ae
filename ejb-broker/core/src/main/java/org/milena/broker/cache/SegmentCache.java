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
 * The hot end of all logs of a broker. An append is copied into a {@link Chunk} on the heap, where readers find it at once. One worker moves full
 * chunks into stores and evicts the oldest. An append never waits for the worker: when that is behind, batches are left out (rule 5).
 *
 * <p>A store copies a whole chunk for each read, so a file in the page cache is cheaper. The cache is therefore filled and read only while the page
 * cache is cold, unless an operator has enabled it permanently.
 */
public final class SegmentCache implements LogCache {

    private static final Logger LOG = System.getLogger(SegmentCache.class.getName());

    /** Of chunks that are not in a store yet; never more than the cache's limit. */
    private static final long MOST_HEAP_BYTES = 32 << 20;
    /** Large enough that a store's cost for an entry is small beside the copying, small enough to fetch it for one header. */
    private static final int LARGEST_CHUNK = 256 << 10;
    /** The worker is woken for so many bytes, not for each chunk. */
    private static final long WAKE_BYTES = 1 << 20;
    /** A chunk's array is cut to size if it is emptier than this fraction. */
    private static final int MOST_PADDING = 8;
    private static final int RECENT_CHUNKS = 16;

    /** Says where the chunks of a partition belong now. */
    public interface Stores {
        ChunkStore of(Uuid topicId, int partition);
    }

    /** Finds this broker's log of a partition. */
    public interface Logs {
        Optional<PartitionLog> find(Uuid topicId, int partition);
    }

    private record Recent(Chunk chunk, byte[] bytes) {
    }

    private final LongSupplier configuredLimit;
    private final BooleanSupplier configuredAlways;
    private final Executor worker;
    private final PageCacheWatch pageCache;
    private final CacheCounters counters = new CacheCounters();
    private final AtomicBoolean hasComplained = new AtomicBoolean();
    private final AtomicLong appendedBytes = new AtomicLong();
    private final AtomicLong heapBytes = new AtomicLong();
    private final AtomicInteger openChunks = new AtomicInteger();
    private final AtomicLong bytesSinceWake = new AtomicLong();
    private final Queue<Chunk> opened = new ConcurrentLinkedQueue<>();
    private final Queue<Chunk> sealed = new ConcurrentLinkedQueue<>();
    private final Queue<Chunk> dropped = new ConcurrentLinkedQueue<>();
    /** A fetch looks at one chunk several times, and a store copies all of it each time. */
    private final AtomicReferenceArray<Recent> recent = new AtomicReferenceArray<>(RECENT_CHUNKS);
    private final StoredChunks stored = new StoredChunks();
    /** Were open at the last tick. The worker's. */
    private List<Chunk> ageing = new ArrayList<>();
    /** As last logged. Only the worker uses it. */
    private boolean wasInUse;
    private volatile Stores stores;
    private volatile long limit;
    private volatile boolean always;

    /**
     * @param limit       the most bytes in stores, or 0 for no cache. Asked once a second
     * @param always      whether to fill and read the stores while the page cache appears warm too. Asked once a second
     * @param local       takes all chunks until {@link #replicate} is called
     * @param worker      runs one task at a time, in their order
     * @param deviceBytes that this process has read from devices so far
     */
    public SegmentCache(LongSupplier limit, BooleanSupplier always, ChunkStore local, Executor worker, LongSupplier deviceBytes) {
        this.configuredLimit = limit;
        this.configuredAlways = always;
        this.always = always.getAsBoolean();
        this.limit = limit.getAsLong();
        this.stores = (topicId, partition) -> local;
        this.worker = worker;
        this.pageCache = new PageCacheWatch(deviceBytes);
    }

    /** This broker is one of a cluster: from now on, {@code placement} chooses the store of each chunk. */
    public void replicate(Stores placement) {
        stores = placement;
    }

    // ---- for the log

    @Override
    public CachedSegment open(Uuid topicId, TopicPartition partition) {
        return new SegmentChunks(this, topicId, partition.partition());
    }

    @Override
    public boolean takesAppends() {
        return limit > 0 && readsStores();
    }

    @Override
    public long countAppend(int bytes) {
        return appendedBytes.getAndAdd(bytes);
    }

    private boolean readsStores() {
        return always || pageCache.isCold();
    }

    @Override
    public boolean servesSockets() {
        return limit > 0 && pageCache.isCold();
    }

    @Override
    public void readFromFile(Use use, long bytes, long appendedAt) {
        pageCache.readFromFile(bytes, appendedAt >= 0 && appendedBytes.get() - appendedAt <= limit);
        if (use == Use.SEND ? servesSockets() : limit > 0 && readsStores()) {
            counters.miss(use, bytes);
        }
    }

    // ---- for segments

    /** An array for a chunk, which counts until it is given back; null when the cache can't afford it. */
    byte[] takeHeap(int bytes) {
        byte[] array = null;
        try {
            array = heapBytes.addAndGet(bytes) <= Math.min(MOST_HEAP_BYTES, limit) ? new byte[bytes] : null;
            return array;
        } finally {
            if (array == null) {
                heapBytes.addAndGet(-bytes);
            }
        }
    }

    void giveBack(byte[] array) {
        heapBytes.addAndGet(-array.length);
    }

    /** Logs the first failure as a warning. */
    void failed(Throwable error) {
        LOG.log(hasComplained.getAndSet(true) ? Level.DEBUG : Level.WARNING, "The segment cache failed to store some records. "
                + "They are read from the segment files instead, so no data is lost. Further failures are logged at level DEBUG", error);
    }

    /** How large a chunk may grow now: the more partitions are written to, the smaller, so that all of them together leave half of the heap free. */
    int chunkBytes() {
        return (int) Math.min(LARGEST_CHUNK, Math.min(MOST_HEAP_BYTES, limit) / 2 / (1 + openChunks.get()));
    }

    void opened(Chunk chunk) {
        openChunks.incrementAndGet();
        opened.add(chunk);
    }

    void sealed(Chunk chunk) {
        openChunks.decrementAndGet();
        int bytes = chunk.heap().length; // before the worker can take it away
        sealed.add(chunk);
        if (bytesSinceWake.addAndGet(bytes) >= Math.min(WAKE_BYTES, limit / 4)) {
            bytesSinceWake.set(0);
            submit(this::drain);
        }
    }

    void dropped(Chunk chunk) {
        dropped.add(chunk);
    }

    /** At least the chunk's bytes; null when they are gone, or cheaper to read from the file. */
    byte[] bytes(Chunk chunk) {
        byte[] bytes = chunk.heap();
        if (bytes != null || !readsStores()) {
            return bytes;
        }
        int slot = Math.floorMod(chunk.key().hashCode(), RECENT_CHUNKS);
        Recent last = recent.get(slot);
        if (last != null && last.chunk() == chunk) {
            return last.bytes();
        }
        ChunkStore store = chunk.store();
        bytes = store == null ? null : store.get(chunk.key());
        if (bytes != null) {
            recent.set(slot, new Recent(chunk, bytes));
        }
        return bytes;
    }

    // ---- the worker

    /** Once a second: follows the limit and the page cache, and stores the chunks of quiet partitions. */
    public void tick() {
        submit(() -> {
            always = configuredAlways.getAsBoolean();
            pageCache.tick();
            limit = configuredLimit.getAsLong();
            logIfSwitched();
            ageing.forEach(chunk -> chunk.segment().seal(chunk));
            ageing = new ArrayList<>();
            for (Chunk chunk = opened.poll(); chunk != null; chunk = opened.poll()) {
                ageing.add(chunk);
            }
            drain();
            if (!readsStores()) {
                stored.evictDownTo(0);
            }
            for (int slot = 0; slot < RECENT_CHUNKS; slot++) {
                recent.set(slot, null);
            }
        });
    }

    private void logIfSwitched() {
        if (takesAppends() == wasInUse) {
            return;
        }
        wasInUse = !wasInUse;
        if (wasInUse) {
            LOG.log(Level.INFO, "The segment cache is in use, with up to {0} bytes (milena.segment.cache.bytes), because {1}", String.valueOf(limit),
                    always ? "milena.segment.cache.always is set" : "reads of recent records have waited for the disk");
        } else {
            LOG.log(Level.INFO, "The segment cache is not in use any more, and releases its memory");
        }
    }

    private void drain() {
        for (Chunk chunk = sealed.poll(); chunk != null; chunk = sealed.poll()) {
            store(chunk);
        }
        for (Chunk chunk = dropped.poll(); chunk != null; chunk = dropped.poll()) {
            stored.evict(chunk);
        }
        stored.evictDownTo(limit);
    }

    private void store(Chunk chunk) {
        byte[] heap = chunk.heap();
        try {
            if (!chunk.isForgotten()) {
                byte[] value = heap.length - chunk.length() > heap.length / MOST_PADDING ? Arrays.copyOf(heap, chunk.length()) : heap;
                stored.evictDownTo(Math.max(0, limit - value.length));
                if (!stored.putNew(chunk, stores.of(chunk.key().topicId(), chunk.key().partition()), value)) {
                    counters.leftOut(chunk.length());
                }
                pageCache.stored(value.length, counters.hitBytes(), limit);
            }
        } finally {
            if (chunk.store() == null) {
                chunk.segment().forget(chunk);
            }
            chunk.leaveHeap();
            giveBack(heap);
        }
    }

    /** Moves each chunk to the store that it belongs in now. When this is done, stores that {@link Stores} no longer names are not used any more. */
    public CompletableFuture<Void> rearrange() {
        return submit(() -> {
            for (Chunk chunk : stored.all()) {
                ChunkStore right = stores.of(chunk.key().topicId(), chunk.key().partition());
                if (chunk.store() != null && chunk.store() != right) {
                    stored.move(chunk, right);
                }
            }
        });
    }

    /** After a store has changed by itself: forgets what it has lost, adopts what it got from other replicas, and removes what is of no use here. */
    public CompletableFuture<Void> reconcile(ChunkStore store, Logs logs) {
        return submit(() -> {
            drain();
            Set<ChunkKey> foreign = new LinkedHashSet<>(store.keys());
            for (Chunk chunk : stored.in(store)) {
                if (!foreign.remove(chunk.key())) {
                    stored.evict(chunk);
                }
            }
            for (Adoption.Adopted each : Adoption.of(foreign, store, logs)) {
                foreign.remove(each.chunk().key());
                stored.adopt(each.chunk(), store, each.source().valueBytes());
                counters.adopted(each.chunk().length());
            }
            foreign.forEach(store::remove);
            stored.evictDownTo(limit);
        });
    }

    /** Takes nothing more, and frees what is stored. */
    public void close() {
        submit(() -> {
            limit = 0;
            drain();
        });
    }

    /** Never fails: nothing but speed depends on the cache. */
    private CompletableFuture<Void> submit(Runnable task) {
        try {
            return CompletableFuture.runAsync(task, worker).exceptionally(error -> {
                failed(error);
                return null;
            });
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(null); // the broker stops
        }
    }

    // ---- for those who watch

    public CacheCounters counters() {
        return counters;
    }

    public long limit() {
        return limit;
    }

    /** In stores; the newest, which are still on the heap, don't count. */
    public long storedBytes() {
        return stored.bytes();
    }

    public boolean isPageCacheCold() {
        return pageCache.isCold();
    }
}
