package org.milena.broker.cluster;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.function.Supplier;
import org.milena.broker.cache.CachedBytes;
import org.milena.broker.cache.ChunkKey;
import org.milena.broker.cache.MapStore;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.cache.store.CacheLink;
import org.milena.broker.log.LogManager;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.platform.Caching;

/**
 * The segment caches of all simulated brokers. They draw from their own random number generator, so a seed produces the same cluster history in
 * every {@link Mode}, provided that the cache has no visible effect.
 */
final class SimCaches {

    enum Mode {
        OFF,
        ON,
        /** Caches are emptied at random, and may be refilled with chunks that any broker has ever stored, even of records truncated since. */
        WIPED
    }

    /** Small enough that the oldest chunks are evicted. */
    private static final long MAX_BYTES = 256 << 10;

    /** One broker's cache. Its background tasks wait in {@code tasks} until {@link SimCaches#step} runs them. */
    private record Cache(SegmentCache cache, MapStore store, Queue<Runnable> tasks) implements Caching, Caching.Replication {

        @Override
        public Replication replicate(CacheLink link, Supplier<MetadataImage> metadata, LogManager logs) {
            cache.setStoreSelector((topicId, partition) -> store);
            return this;
        }

        @Override
        public void start() {
            // Chunks of other brokers arrive only through wipe().
        }

        @Override
        public Map<List<Integer>, Integer> members() {
            return Map.of();
        }

        @Override
        public void stop() {
            // The cache stays enabled, and is checked, until the process ends.
        }
    }

    private final Mode mode;
    private final Random random;
    private final Map<Integer, Cache> caches = new HashMap<>();
    private final Map<ChunkKey, byte[]> everStored = new LinkedHashMap<>();
    private long adoptedBytes;

    SimCaches(Mode mode, long seed) {
        this.mode = mode;
        this.random = new Random(seed);
    }

    /** Creates an empty cache for a broker that is starting, in place of its previous one. */
    Caching newCache(int broker) {
        MapStore store = new MapStore();
        Queue<Runnable> tasks = new ArrayDeque<>();
        SegmentCache cache = new SegmentCache(() -> mode == Mode.OFF ? 0 : MAX_BYTES, () -> true, store, tasks::add, () -> 0);
        caches.put(broker, new Cache(cache, store, tasks));
        return caches.get(broker);
    }

    /** Decides at random whether a running broker's cache runs its background tasks, is wiped, and is compared with the log files. */
    void step(int broker, LogManager logs) {
        if (mode == Mode.OFF || random.nextInt(3) > 0) {
            return;
        }
        Cache brokerCache = caches.get(broker);
        brokerCache.cache().tick();
        runTasks(brokerCache);
        if (mode == Mode.WIPED) {
            everStored.putAll(brokerCache.store().chunks());
            if (random.nextInt(8) == 0) {
                wipe(brokerCache, logs);
            }
        }
        if (random.nextInt(10) == 0) {
            assertCacheMatchesFiles(logs);
        }
    }

    private void wipe(Cache brokerCache, LogManager logs) {
        brokerCache.store().chunks().clear();
        if (random.nextBoolean()) {
            everStored.entrySet().stream().filter(chunk -> random.nextInt(3) > 0)
                    .forEach(chunk -> brokerCache.store().put(chunk.getKey(), chunk.getValue()));
            long before = brokerCache.cache().counters().adoptedBytes();
            brokerCache.cache().reconcile(brokerCache.store(), (topicId, partition) -> logs.logs().stream()
                    .filter(log -> log.topicId().equals(topicId) && log.topicPartition().partition() == partition).findAny());
            runTasks(brokerCache);
            adoptedBytes += brokerCache.cache().counters().adoptedBytes() - before;
        }
        assertCacheMatchesFiles(logs);
    }

    private static void runTasks(Cache cache) {
        while (!cache.tasks().isEmpty()) {
            cache.tasks().poll().run();
        }
    }

    private static void assertCacheMatchesFiles(LogManager logs) {
        for (PartitionLog log : logs.logs()) {
            CachedBytes.assertEqualToFiles(log);
        }
    }

    /** The bytes that the caches of all brokers have adopted from the chunks that they were refilled with. */
    long adoptedBytes() {
        return adoptedBytes;
    }
}
