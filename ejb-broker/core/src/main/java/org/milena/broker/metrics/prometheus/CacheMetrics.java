package org.milena.broker.metrics.prometheus;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.Locale;
import org.milena.broker.cache.CacheCounters;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.log.LogCache.Use;

/** Prometheus metrics of the {@link SegmentCache}: its size, and its hits and misses by type of read. */
record CacheMetrics(SegmentCache cache) implements MultiCollector {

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
                .counter("milena_segment_cache_adopted_bytes", "Bytes copied from the segment caches of other replicas", counters.adoptedBytes());
        for (Use use : Use.values()) {
            String label = use.name().toLowerCase(Locale.ROOT);
            out.counter("milena_segment_cache_hit_bytes", "Bytes served from the segment cache", counters.hitBytes(use), "use", label);
            out.counter("milena_segment_cache_miss_bytes", "Bytes that missed the segment cache and were read from a file", counters.missedBytes(use),
                    "use", label);
        }
        return out.build();
    }
}
