package org.milena.broker.cache.store;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import org.infinispan.AdvancedCache;
import org.infinispan.commons.marshall.WrappedByteArray;
import org.infinispan.commons.marshall.WrappedBytes;
import org.infinispan.container.DataContainer;
import org.infinispan.container.entries.ImmortalCacheEntry;
import org.infinispan.container.entries.InternalCacheEntry;
import org.infinispan.container.impl.InternalDataContainer;
import org.infinispan.distribution.LocalizedCacheTopology;
import org.infinispan.metadata.EmbeddedMetadata;
import org.infinispan.topology.CacheTopology;
import org.milena.broker.cache.ChunkKey;
import org.milena.broker.cache.ChunkStore;

/**
 * This broker's local part of the Infinispan cache of one {@linkplain ReplicaGroups replica group}, a set of brokers that replicate the same
 * partitions. Chunks of record batches are written to and read from Infinispan's off-heap data container directly, so no reader waits for a cluster
 * lock or topology. A write is not sent to other brokers, because each replica fetches the same bytes anyway. Infinispan only copies the container to
 * a broker that joins the cache.
 */
final class GroupStore implements ChunkStore {

    private static final Logger LOG = System.getLogger(GroupStore.class.getName());

    /** The placeholder that {@link #remove} writes, shorter than any chunk. It is not empty, because a joining broker would receive that as null. */
    private static final WrappedBytes REMOVED = new WrappedByteArray(new byte[1]);

    private final AdvancedCache<byte[], byte[]> cache;
    private final InternalDataContainer<WrappedBytes, WrappedBytes> container;
    /** Every access holds the read lock and {@link #close} takes the write lock, so that no thread accesses memory that is being freed. */
    private final ReadWriteLock closeLock = new ReentrantReadWriteLock();
    private final AtomicBoolean hasLoggedFailure = new AtomicBoolean();
    private boolean isClosed;

    @SuppressWarnings("unchecked") // a container holds keys and values as they are stored
    GroupStore(AdvancedCache<byte[], byte[]> cache) {
        this.cache = cache;
        this.container = (InternalDataContainer<WrappedBytes, WrappedBytes>) (DataContainer<?, ?>) cache.getDataContainer();
    }

    String name() {
        return cache.getName();
    }

    /**
     * Returns Infinispan's topology id, or -1 during a state transfer. The id changes when brokers join or leave, which may also change the store's
     * content.
     */
    int stableTopologyId() {
        LocalizedCacheTopology topology = cache.getDistributionManager().getCacheTopology();
        return topology.getPhase() == CacheTopology.Phase.NO_REBALANCE && topology.isSegmentReadOwner(0) ? topology.getTopologyId() : -1;
    }

    /** Returns the number of brokers that currently hold this cache, including this one. */
    int memberCount() {
        return cache.getDistributionManager().getCacheTopology().getMembers().size();
    }

    @Override
    public boolean put(ChunkKey key, byte[] bytes) {
        return whileOpen(false, () -> {
            container.put(wrap(key), new WrappedByteArray(bytes), EmbeddedMetadata.EMPTY);
            return true;
        });
    }

    @Override
    public byte[] get(ChunkKey key) {
        return whileOpen(null, () -> {
            InternalCacheEntry<WrappedBytes, WrappedBytes> entry = container.peek(wrap(key));
            WrappedBytes value = entry == null ? null : entry.getValue();
            return value == null || value.getLength() < key.length() ? null : value.getBytes();
        });
    }

    /**
     * Overwrites the chunk with a tiny placeholder, and then removes the placeholder. A direct removal would make Infinispan copy the whole chunk
     * to the heap in order to return it.
     */
    @Override
    public void remove(ChunkKey key) {
        WrappedBytes wrappedKey = wrap(key);
        @SuppressWarnings("unchecked") // Infinispan's entry classes are raw.
        InternalCacheEntry<WrappedBytes, WrappedBytes> removed = new ImmortalCacheEntry(wrappedKey, REMOVED);
        whileOpen(null, () -> {
            container.forEachSegment((segment, index) -> segment.putNoReturn(wrappedKey, removed));
            return container.remove(wrappedKey);
        });
    }

    @Override
    public List<ChunkKey> keys() {
        return whileOpen(List.of(), () -> {
            List<ChunkKey> keys = new ArrayList<>();
            container.iterator().forEachRemaining(entry -> keys.add(ChunkKey.decode(entry.getKey().getBytes())));
            return keys;
        });
    }

    private static WrappedBytes wrap(ChunkKey key) {
        return new WrappedByteArray(key.encode());
    }

    /** Runs {@code access}. Returns {@code fallback} instead if the store is closed or closing, or if Infinispan throws. */
    private <T> T whileOpen(T fallback, Supplier<T> access) {
        Lock readLock = closeLock.readLock();
        if (!readLock.tryLock()) {
            return fallback;
        }
        try {
            return isClosed ? fallback : access.get();
        } catch (RuntimeException e) {
            LOG.log(hasLoggedFailure.getAndSet(true) ? Level.DEBUG : Level.WARNING,
                    "Infinispan cannot access part " + name() + " of the segment cache. "
                    + "Its records are read from the segment files instead, so no data is lost. Further failures are logged at level DEBUG", e);
            return fallback;
        } finally {
            readLock.unlock();
        }
    }

    /** Makes the store appear empty and refuse writes, after which Infinispan may free its memory. */
    void close() {
        closeLock.writeLock().lock();
        try {
            isClosed = true;
        } finally {
            closeLock.writeLock().unlock();
        }
    }
}
