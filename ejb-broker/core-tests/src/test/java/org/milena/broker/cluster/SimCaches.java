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
 * The segment caches of all simulated brokers. They have chance of their own, so a seed tells the same history of the cluster in every mode: the
 * cache must change nothing that anybody can see.
 */
final class SimCaches {

    /** In the last, a cache also gets chunks that any broker has ever had: of records that were truncated since, too. */
    enum Mode { OFF, ON, WIPED }

    /** Small enough that the oldest chunks are evicted. */
    private static final long LIMIT = 256 << 10;

    private record Cache(SegmentCache cache, MapStore store, Queue<Runnable> work) implements Caching, Caching.Replication {

        @Override
        public Replication replicate(CacheLink link, Supplier<MetadataImage> metadata, LogManager logs) {
            cache.replicate((topicId, partition) -> store);
            return this;
        }

        @Override
        public void start() {
            // chunks of other brokers arrive through wipe
        }

        @Override
        public Map<List<Integer>, Integer> members() {
            return Map.of();
        }

        @Override
        public void stop() {
            // the cache is checked until the process ends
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

    /** An empty one, for a start of a broker. */
    Caching start(int broker) {
        MapStore store = new MapStore();
        Queue<Runnable> work = new ArrayDeque<>();
        SegmentCache cache = new SegmentCache(() -> mode == Mode.OFF ? 0 : LIMIT, () -> true, store, work::add, () -> 0);
        caches.put(broker, new Cache(cache, store, work));
        return caches.get(broker);
    }

    /** Lets the worker of a living broker's cache go on, or not. */
    void step(int broker, LogManager logs) {
        if (mode == Mode.OFF || random.nextInt(3) > 0) {
            return;
        }
        Cache own = caches.get(broker);
        own.cache().tick();
        work(own);
        if (mode == Mode.WIPED) {
            everStored.putAll(own.store().chunks());
            if (random.nextInt(8) == 0) {
                wipe(own, logs);
            }
        }
        if (random.nextInt(10) == 0) {
            check(logs);
        }
    }

    private void wipe(Cache own, LogManager logs) {
        own.store().chunks().clear();
        if (random.nextBoolean()) {
            everStored.entrySet().stream().filter(each -> random.nextInt(3) > 0).forEach(each -> own.store().put(each.getKey(), each.getValue()));
            long before = own.cache().counters().adoptedBytes();
            own.cache().reconcile(own.store(), (topicId, partition) -> logs.logs().stream()
                    .filter(log -> log.topicId().equals(topicId) && log.topicPartition().partition() == partition).findAny());
            work(own);
            adoptedBytes += own.cache().counters().adoptedBytes() - before;
        }
        check(logs);
    }

    private static void work(Cache cache) {
        while (!cache.work().isEmpty()) {
            cache.work().poll().run();
        }
    }

    private static void check(LogManager logs) {
        for (PartitionLog log : logs.logs()) {
            CachedBytes.assertEqualToFiles(log);
        }
    }

    /** By all brokers, from the chunks of others. */
    long adoptedBytes() {
        return adoptedBytes;
    }
}
