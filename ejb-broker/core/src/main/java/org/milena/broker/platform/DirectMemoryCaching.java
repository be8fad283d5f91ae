package org.milena.broker.platform;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.cache.ChunkStore;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.cache.store.CacheLink;
import org.milena.broker.cache.store.DirectStore;
import org.milena.broker.cache.store.ReplicaGroups;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.resource.DeviceReads;
import org.milena.broker.resource.JavaProcess;
import org.milena.broker.time.Scheduler;

/** Runs the segment cache in direct memory. Infinispan is loaded only in a cluster, and only when a partition has several replicas. */
final class DirectMemoryCaching implements Caching, AutoCloseable {

    /** By default the JVM allows as much direct memory as heap. */
    private static final long QUARTER_OF_HEAP = Runtime.getRuntime().maxMemory() / 4;
    private static final long MAX_DEFAULT_BYTES = 1 << 30;
    /** The replicated caches start after a delay, because catching up with the leaders has priority. */
    private static final long FIRST_REVIEW_MS = 3_000;
    private static final long REVIEW_MS = 500;

    private final Threads threads;
    private final ExecutorService worker;
    private final ChunkStore local = new DirectStore(QUARTER_OF_HEAP);
    private final SegmentCache cache;
    private volatile boolean disabled;

    DirectMemoryCaching(Supplier<BrokerConfig> config, Threads threads) {
        this.threads = threads;
        this.worker = threads.pool("cache", 1);
        this.cache = new SegmentCache(() -> disabled ? 0 : limit(config.get()), () -> config.get().flag("milena.segment.cache.always"),
                local, worker, DeviceReads::bytes);
    }

    private static long limit(BrokerConfig config) {
        long bytes = config.longValue("milena.segment.cache.bytes");
        return bytes < 0 ? Math.min(MAX_DEFAULT_BYTES, QUARTER_OF_HEAP) : bytes;
    }

    @Override
    public SegmentCache cache() {
        return cache;
    }

    @Override
    public Replication replicate(CacheLink link, Supplier<MetadataImage> metadata, LogManager logs) {
        SegmentCache.LogLookup byId = (topicId, partition) -> Optional.ofNullable(metadata.get().topic(topicId))
                .flatMap(topic -> logs.log(new TopicPartition(topic.name(), partition))).filter(log -> log.topicId().equals(topicId));
        ReplicaGroups groups = new ReplicaGroups(cache, local, link, metadata, byId, threads.factory("infinispan"));
        cache.replicate(groups);
        return new InfinispanReplication(groups);
    }

    private void disable() {
        disabled = true;
        cache.close();
    }

    @Override
    public void close() throws InterruptedException {
        disable();
        Resources.stop("cache", List.of(worker));
    }

    /** Starts, updates and stops the replicated caches, all on one thread. */
    private final class InfinispanReplication implements Replication {

        private final ReplicaGroups groups;
        private final Scheduler reviewer = threads.scheduler("cache-groups");
        private final CacheSizeCheck sizeCheck = new CacheSizeCheck(JavaProcess.totalMemory(), Runtime.getRuntime().maxMemory());
        private volatile boolean started;

        InfinispanReplication(ReplicaGroups groups) {
            this.groups = groups;
        }

        @Override
        public void start() {
            started = true;
            reviewer.schedule(FIRST_REVIEW_MS, this::review);
        }

        private void review() {
            if (!disabled) {
                sizeCheck.check(cache.limit());
                groups.review();
                reviewer.schedule(REVIEW_MS, this::review);
            }
        }

        @Override
        public Map<List<Integer>, Integer> members() {
            return groups.members();
        }

        @Override
        public void stop() {
            disable();
            if (started) {
                reviewer.execute(groups::close);
            }
            try {
                Resources.stop("cache-groups", List.of(reviewer));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
