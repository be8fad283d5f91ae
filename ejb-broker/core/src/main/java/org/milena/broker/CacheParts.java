package org.milena.broker;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.broker.cache.CacheCounters;
import org.milena.broker.cache.ChunkStore;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.cache.store.CacheLink;
import org.milena.broker.cache.store.DirectStore;
import org.milena.broker.cache.store.ReplicaGroups;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.LogCache.Use;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.resource.DeviceReads;

/** The segment cache with its threads and its stores. Infinispan is loaded only in a cluster, and only when a partition has several replicas. */
final class CacheParts implements AutoCloseable {

    /** The JVM allows as much direct memory as heap, unless it is told otherwise. */
    private static final long QUARTER_OF_HEAP = Runtime.getRuntime().maxMemory() / 4;
    private static final long LARGEST_DEFAULT = 1 << 30;
    /** Catching up with the leaders comes first. */
    private static final long FIRST_REVIEW_MS = 3_000;
    private static final long REVIEW_MS = 500;

    private final Function<String, ThreadFactory> threads;
    private final ExecutorService worker;
    private final ChunkStore local = new DirectStore(QUARTER_OF_HEAP);
    private final SegmentCache cache;
    /** These two are null where this broker is alone. */
    private ScheduledExecutorService reviewer;
    private volatile ReplicaGroups groups;
    private volatile boolean closed;

    CacheParts(Supplier<BrokerConfig> config, Function<String, ThreadFactory> threads) {
        this.threads = threads;
        this.worker = Executors.newSingleThreadExecutor(threads.apply("cache"));
        this.cache = new SegmentCache(() -> closed ? 0 : limit(config.get()), local, worker, DeviceReads::bytes);
    }

    private static long limit(BrokerConfig config) {
        long bytes = config.longValue("milena.segment.cache.bytes");
        return bytes < 0 ? Math.min(LARGEST_DEFAULT, QUARTER_OF_HEAP) : bytes;
    }

    SegmentCache cache() {
        return cache;
    }

    /** Before this broker appends anything as one of a cluster. */
    void replicate(CacheLink link, Supplier<MetadataImage> metadata, LogManager logs) {
        SegmentCache.Logs byId = (topicId, partition) -> Optional.ofNullable(metadata.get().topic(topicId))
                .flatMap(topic -> logs.log(new TopicPartition(topic.name(), partition))).filter(log -> log.topicId().equals(topicId));
        groups = new ReplicaGroups(cache, local, link, metadata, byId, threads.apply("infinispan"));
        cache.replicate(groups);
    }

    /** When the other brokers can reach this one. */
    void share() {
        reviewer = Executors.newSingleThreadScheduledExecutor(threads.apply("cache-groups"));
        reviewer.scheduleWithFixedDelay(groups::review, FIRST_REVIEW_MS, REVIEW_MS, TimeUnit.MILLISECONDS);
    }

    CacheUse use() {
        CacheCounters counters = cache.counters();
        return new CacheUse(cache.storedBytes(), cache.limit(), Stream.of(Use.values()).mapToLong(counters::hitBytes).sum(),
                Stream.of(Use.values()).mapToLong(counters::missedBytes).sum(), counters.adoptedBytes());
    }

    /** See {@link ReplicaGroups#members}. */
    Map<List<Integer>, Integer> members() {
        return groups == null ? Map.of() : groups.members();
    }

    /** Stops Infinispan, while the other brokers still answer this one. */
    void leave() {
        closed = true;
        cache.close();
        if (reviewer != null && !reviewer.isShutdown()) {
            reviewer.execute(groups::close);
            try {
                Closing.stop(reviewer, "cache-groups");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public void close() throws InterruptedException {
        leave();
        Closing.stop(worker, "cache");
    }
}
