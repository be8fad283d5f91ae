package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Locale;
import org.milena.broker.cache.CacheCounters;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.log.LogCache.Use;

/** Prometheus metrics of the {@link SegmentCache}: its size, its hits and misses by type of read, and the traffic of remote segments. */
record CacheMetrics(SegmentCache cache) implements MultiCollector {

    private static final String LOADED_HELP = "Bytes of remote segments loaded into the segment cache, from the bucket or from another broker";

    @Override
    public MetricSnapshots collect() {
        CacheCounters counters = cache.counters();
        Snapshots out = new Snapshots()
                .gauge("milena_segment_cache_bytes", "Bytes that the segment cache holds outside the heap", cache.storedBytes())
                .gauge("milena_segment_cache_limit_bytes", "Capacity of the segment cache in bytes; 0 while it is disabled", cache.limit())
                .gauge("milena_page_cache_cold", "1 if a read of recent records has waited for a disk in the last five minutes",
                        cache.isPageCacheCold() ? 1 : 0)
                .counter("milena_segment_cache_left_out_bytes", "Bytes appended but not cached, because the cache was behind or a batch "
                        + "was too large", counters.skippedBytes())
                .counter("milena_segment_cache_adopted_bytes", "Bytes copied from the segment caches of other replicas", counters.adoptedBytes())
                .gauge("milena_segment_cache_remote_bytes", "Bytes of remote segments that the segment cache holds", cache.remoteBytes())
                .counter("milena_segment_cache_remote_served_bytes", "Bytes of remote segments read from the segment cache, including those that "
                        + "were loaded for the read", counters.remoteServedBytes())
                .counter("milena_segment_cache_remote_loaded_bytes", LOADED_HELP, counters.remoteDownloadedBytes(), "source", "bucket")
                .counter("milena_segment_cache_remote_loaded_bytes", LOADED_HELP, counters.remoteReceivedBytes(), "source", "broker")
                .counter("milena_segment_cache_remote_sent_bytes", "Bytes of remote segments sent to the segment caches of other brokers",
                        counters.remoteSentBytes());
        for (Use use : Use.values()) {
            String label = use.name().toLowerCase(Locale.ROOT);
            out.counter("milena_segment_cache_hit_bytes", "Bytes served from the segment cache", counters.hitBytes(use), "use", label);
            out.counter("milena_segment_cache_miss_bytes", "Bytes that missed the segment cache and were read from a file", counters.missedBytes(use),
                    "use", label);
        }
        return out.build();
    }
}
