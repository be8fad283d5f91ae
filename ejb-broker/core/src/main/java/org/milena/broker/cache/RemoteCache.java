package org.milena.broker.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.milena.broker.cache.RemoteBytes.InStore;
import org.milena.broker.cache.RemoteBytes.OnHeap;
import org.milena.broker.log.LentBytes;

/**
 * The {@link SegmentCache}'s remote chunks. A chunk is loaded within the {@link LoadWindow}, and is readable as soon as it has arrived on the heap.
 * The cache's worker thread then moves it into its partition's store. A chunk that no store takes is kept in a small reserve on the heap, so that
 * readers make progress with a cache of any size.
 *
 * <p>Remote chunks and the logs' tails share the cache's size limit. Each may use whatever the other does not, and can always claim half.
 *
 * <p>Threading: the monitor guards the indexes. It is never held while bytes are copied, a store is used or a future is completed.
 */
final class RemoteCache implements RemoteChunks {

    static final int RESERVE_BYTES = 32 << 20;
    /** A chunk that has not been used for this many ticks, of one second each, is evicted. */
    static final int IDLE_TICKS = 300;
    /** A read needs an index and a chunk at the same time, so neither the stores nor the reserve may be filled by fewer chunks than this. */
    private static final int MIN_CHUNKS = 4;
    private static final int STALLED_TICKS = 2;

    /** A chunk that waits for the worker. */
    private static final class Arrival {

        private final Key key;
        private final byte[] bytes;
        private final OnHeap readable;
        private final long tick;
        private boolean isFinished;

        Arrival(Key key, byte[] bytes, long tick) {
            this.key = key;
            this.bytes = bytes;
            this.readable = OnHeap.whole(bytes);
            this.tick = tick;
        }
    }

    private final SegmentCache cache;
    private final StoredChunks tails;
    private final long localCapacity;
    private final LoadWindow window = new LoadWindow();
    private final SpareArrays spares = new SpareArrays();
    // A chunk is in at most one of these four.
    private final Map<Key, CompletableFuture<Void>> loads = new HashMap<>();
    private final Map<Key, Arrival> arrivals = new LinkedHashMap<>();
    private final RemoteIndex stored = new RemoteIndex(Integer.MAX_VALUE);
    private final RemoteIndex reserve = new RemoteIndex(RESERVE_BYTES / MIN_CHUNKS);
    /** Chunks that have left the index, and whose pieces the worker has yet to remove. */
    private final List<InStore> evicted = new ArrayList<>();
    /** The bytes of remote chunks in each store. Only the worker uses it. */
    private final Map<ChunkStore, Long> bytesByStore = new IdentityHashMap<>();
    private long ticks;
    private volatile PeerChunks peers = PeerChunks.NONE;

    RemoteCache(SegmentCache cache, StoredChunks tails, long localCapacity) {
        this.cache = cache;
        this.tails = tails;
        this.localCapacity = localCapacity;
    }

    void setPeers(PeerChunks newPeers) {
        peers = newPeers;
    }

    // ---- called by readers

    @Override
    public byte[] read(Key key, int from, int length) {
        return serve(key, from, length, bytes -> bytes.copy(from, length));
    }

    @Override
    public LentBytes lend(Key key, int from, int length) {
        return serve(key, from, length, bytes -> bytes.lend(from, length));
    }

    private <T> T serve(Key key, int from, int length, Function<RemoteBytes, T> reader) {
        Objects.checkFromIndexSize(from, length, key.length());
        T part = readPart(key, () -> use(key, from + length == key.length()), reader);
        if (part != null) {
            cache.counters().recordRemoteServed(length);
        }
        return part;
    }

    byte[] readForPeer(Key key, int from, int length) {
        Objects.checkFromIndexSize(from, length, key.length());
        byte[] part = readPart(key, () -> find(key), bytes -> bytes.copy(from, length));
        if (part != null) {
            cache.counters().recordRemoteSent(length);
        }
        return part;
    }

    private <T> T readPart(Key key, Supplier<RemoteBytes> lookup, Function<RemoteBytes, T> reader) {
        for (RemoteBytes bytes = lookup.get(); bytes != null; bytes = lookup.get()) { // repeats if the chunk has moved to another store meanwhile
            T part = reader.apply(bytes);
            if (part != null) {
                return part;
            }
            forget(key, bytes);
        }
        return null;
    }

    private synchronized RemoteBytes use(Key key, boolean isFinished) {
        Arrival arrival = arrivals.get(key);
        if (arrival != null) {
            arrival.isFinished = isFinished;
            return arrival.readable;
        }
        RemoteBytes bytes = stored.use(key, isFinished, ticks);
        return bytes != null ? bytes : reserve.use(key, isFinished, ticks);
    }

    private synchronized RemoteBytes find(Key key) {
        Arrival arrival = arrivals.get(key);
        RemoteBytes bytes = arrival != null ? arrival.readable : stored.get(key);
        return bytes != null ? bytes : reserve.get(key);
    }

    /** Takes a stored chunk out of the index, unless it has moved or has been loaded again. */
    private synchronized void forget(Key key, RemoteBytes bytes) {
        if (bytes instanceof InStore pieces && stored.get(key) == bytes) {
            stored.remove(key);
            evicted.add(pieces);
        }
    }

    @Override
    public synchronized boolean has(Key key) {
        return loads.containsKey(key) || find(key) != null;
    }

    @Override
    public long capacity() {
        long share = Math.min(share(), localCapacity);
        return share == 0 ? RESERVE_BYTES : share;
    }

    /** The bytes of remote chunks that the stores may hold now. */
    private long share() {
        long limit = cache.limit();
        return limit - Math.min(tails.bytes(), limit / 2);
    }

    private boolean fitsInStores(Key key) {
        return stored.weightOf(key) <= Math.min(share(), localCapacity) / MIN_CHUNKS;
    }

    long storedBytes() {
        return stored.weight();
    }

    /** The bytes of all remote chunks, including those on the heap. */
    synchronized long heldBytes() {
        return stored.weight() + reserve.all().stream().mapToLong(entry -> entry.key().length()).sum()
                + arrivals.keySet().stream().mapToLong(Key::length).sum();
    }

    // ---- loading

    @Override
    public byte[] arrayForDownload(int length) {
        return spares.take(length);
    }

    @Override
    public CompletableFuture<Void> load(Key key, Supplier<CompletableFuture<byte[]>> download) {
        CompletableFuture<Void> load = new CompletableFuture<>();
        synchronized (this) {
            if (use(key, false) != null) {
                return CompletableFuture.completedFuture(null);
            }
            CompletableFuture<Void> running = loads.putIfAbsent(key, load);
            if (running != null) {
                return running.copy();
            }
        }
        window.enter(key.length(), () -> CompletableFuture.completedFuture(key).thenCompose(peers::fetch)
                .thenCompose(bytes -> bytes != null ? fromPeer(bytes) : fromBucket(key, download))
                .thenApply(bytes -> arrive(key, bytes))
                .whenComplete((needsWorker, error) -> {
                    if (error == null) {
                        succeed(key, load, needsWorker);
                    } else {
                        fail(key, load, error);
                    }
                }));
        return load.copy();
    }

    private CompletableFuture<byte[]> fromPeer(byte[] bytes) {
        cache.counters().recordRemoteReceived(bytes.length);
        return CompletableFuture.completedFuture(bytes);
    }

    private CompletableFuture<byte[]> fromBucket(Key key, Supplier<CompletableFuture<byte[]>> download) {
        return download.get().thenApply(bytes -> {
            cache.counters().recordRemoteDownloaded(key.length());
            return bytes;
        });
    }

    /** Makes the chunk readable. Returns whether it waits for the worker. */
    private boolean arrive(Key key, byte[] bytes) {
        if (bytes.length < key.length()) {
            throw new IllegalStateException("The download of " + key + " returned " + bytes.length + " bytes");
        }
        OnHeap pieces = fitsInStores(key) ? null : OnHeap.inPieces(bytes, key.length());
        synchronized (this) {
            loads.remove(key);
            if (pieces == null) {
                arrivals.put(key, new Arrival(key, bytes, ticks));
            } else {
                addToReserve(key, pieces, false);
            }
        }
        return pieces == null;
    }

    private void succeed(Key key, CompletableFuture<Void> load, boolean needsWorker) {
        try {
            if (needsWorker) {
                cache.submit(this::storeNextArrival);
            } else {
                window.leave(key.length());
            }
        } finally {
            load.complete(null);
        }
    }

    private void fail(Key key, CompletableFuture<Void> load, Throwable error) {
        synchronized (this) {
            loads.remove(key, load);
        }
        window.leave(key.length());
        load.completeExceptionally(error);
    }

    private void addToReserve(Key key, OnHeap bytes, boolean isFinished) {
        while (reserve.weight() + reserve.weightOf(key) > RESERVE_BYTES) {
            reserve.remove(reserve.victim(any -> true));
        }
        reserve.add(key, bytes, isFinished, ticks);
    }

    /**
     * Must be called once a second, and not by the worker. Evicts idle chunks. If the worker is stalled, for example by a disk, the chunks that wait
     * for it go to the reserve, so that further loads can start.
     */
    void tick() {
        spares.dropIfUnused();
        List<Arrival> stalled;
        synchronized (this) {
            ticks++;
            if (arrivals.isEmpty() && stored.weight() == 0 && reserve.weight() == 0) {
                return;
            }
            stored.usedBefore(ticks - IDLE_TICKS).forEach(entry -> forget(entry.key(), entry.bytes()));
            reserve.usedBefore(ticks - IDLE_TICKS).forEach(entry -> reserve.remove(entry.key()));
            stalled = arrivals.values().stream().filter(arrival -> arrival.tick + STALLED_TICKS <= ticks).toList();
        }
        stalled.forEach(arrival -> settle(arrival, arrival.readable));
    }

    /** Ends an arrival's wait. Returns false if another thread has done so. */
    private boolean settle(Arrival arrival, RemoteBytes bytes) {
        synchronized (this) {
            if (!arrivals.remove(arrival.key, arrival)) {
                return false;
            }
            if (bytes instanceof OnHeap onHeap) {
                addToReserve(arrival.key, onHeap, arrival.isFinished);
            } else {
                stored.add(arrival.key, bytes, arrival.isFinished, ticks);
            }
        }
        window.leave(arrival.key.length());
        return true;
    }

    // ---- tasks of the worker thread

    private void storeNextArrival() {
        Arrival arrival;
        synchronized (this) {
            if (arrivals.isEmpty()) {
                return;
            }
            arrival = arrivals.values().iterator().next();
        }
        InStore pieces = null;
        if (fitsInStores(arrival.key)) {
            int weight = stored.weightOf(arrival.key);
            evictDownTo(share() - weight);
            tails.evictDownTo(cache.limit() - stored.weight() - weight);
            pieces = put(arrival.key, arrival.bytes, cache.storeFor(arrival.key.topicId(), arrival.key.partition()));
        }
        if (settle(arrival, pieces != null ? pieces : OnHeap.inPieces(arrival.bytes, arrival.key.length()))) {
            arrival.readable.withdraw();
            spares.giveBack(arrival.bytes);
        } else if (pieces != null) {
            remove(pieces);
        }
    }

    /** Returns null if the store does not take the chunk. */
    private InStore put(Key key, byte[] bytes, ChunkStore store) {
        InStore pieces = new InStore(store, key);
        bytesByStore.merge(store, (long) key.length(), Long::sum);
        try {
            int index = 0;
            while (index < pieces.pieceCount()) {
                if (pieces.put(index, bytes)) {
                    index++;
                } else if (!makeRoomIn(store)) {
                    break;
                }
            }
            if (index == pieces.pieceCount()) {
                return pieces;
            }
        } catch (RuntimeException | OutOfMemoryError e) { // direct memory may be exhausted
            cache.logFailure(e);
        }
        remove(pieces);
        return null;
    }

    private void remove(InStore pieces) {
        pieces.remove();
        long left = bytesByStore.getOrDefault(pieces.store(), 0L) - pieces.key().length();
        if (left > 0) {
            bytesByStore.put(pieces.store(), left);
        } else {
            bytesByStore.remove(pieces.store());
        }
    }

    private boolean makeRoomIn(ChunkStore store) {
        return !holdsMostOf(store) && tails.evictOldestIn(store) || evictOneIn(store);
    }

    private boolean holdsMostOf(ChunkStore store) {
        return bytesByStore.getOrDefault(store, 0L) > store.capacity() / 2;
    }

    /** Makes room for a tail in a store that is full although the cache is not, if remote chunks take more than half of that store. */
    boolean yieldRoomIn(ChunkStore store) {
        return holdsMostOf(store) && evictOneIn(store);
    }

    private boolean evictOneIn(ChunkStore store) {
        synchronized (this) {
            Key victim = stored.victim(bytes -> bytes instanceof InStore pieces && pieces.store() == store);
            if (victim == null) {
                return false;
            }
            forget(victim, stored.get(victim));
        }
        removeEvicted();
        return true;
    }

    void evictDownTo(long bytes) {
        synchronized (this) {
            while (stored.weight() > Math.max(0, bytes)) {
                Key victim = stored.victim(any -> true);
                forget(victim, stored.get(victim));
            }
        }
        removeEvicted();
    }

    private void removeEvicted() {
        List<InStore> removals;
        synchronized (this) {
            removals = List.copyOf(evicted);
            evicted.clear();
        }
        removals.forEach(this::remove);
    }

    private synchronized List<InStore> storedChunks() {
        return stored.all().stream().map(entry -> (InStore) entry.bytes()).toList();
    }

    /** Moves each chunk to the store that is selected for its partition now, without changing the order of eviction. */
    void moveToSelectedStores() {
        for (InStore source : storedChunks()) {
            Key key = source.key();
            ChunkStore target = cache.storeFor(key.topicId(), key.partition());
            if (target != source.store()) {
                byte[] bytes = source.copy(0, key.length());
                move(source, bytes == null ? null : put(key, bytes, target));
            }
        }
        removeEvicted();
    }

    /** @param target null if the chunk could not be copied */
    private void move(InStore source, InStore target) {
        synchronized (this) {
            if (target == null) {
                forget(source.key(), source);
            } else if (stored.get(source.key()) == source) {
                stored.relocate(source.key(), target);
                evicted.add(source);
            } else {
                evicted.add(target);
            }
        }
        removeEvicted();
    }

    /** Evicts the chunks of which {@code store} has lost a piece, and takes the keys of all its own pieces out of {@code keys}, the store's keys. */
    void reconcile(ChunkStore store, Set<ChunkKey> keys) {
        for (InStore pieces : storedChunks()) {
            for (int index = 0; pieces.store() == store && index < pieces.pieceCount(); index++) {
                if (!keys.remove(pieces.pieceKey(index))) {
                    forget(pieces.key(), pieces);
                }
            }
        }
        removeEvicted();
    }

    /** Empties the reserve. */
    synchronized void clearReserve() {
        reserve.all().forEach(entry -> reserve.remove(entry.key()));
    }
}
