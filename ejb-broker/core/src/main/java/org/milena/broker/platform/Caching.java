package org.milena.broker.platform;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.cache.store.CacheLink;
import org.milena.broker.log.LogManager;
import org.milena.broker.metadata.MetadataImage;

/** A broker's segment cache, with the memory that holds its chunks. */
public interface Caching {

    /** The part of the cache that is shared with the other replicas of each partition. */
    interface Replication {

        /** Starts to join the replicated caches. Called when other brokers can reach this one. */
        void start();

        /** The replicated caches in use, identified by their brokers, each with the number of brokers that hold it now. */
        Map<List<Integer>, Integer> members();

        /** Disables the whole segment cache and leaves the replicated caches. Called while other brokers still respond. Idempotent. */
        void stop();
    }

    SegmentCache cache();

    /** Called once, before a member of a cluster appends any record. */
    Replication replicate(CacheLink link, Supplier<MetadataImage> metadata, LogManager logs);
}
