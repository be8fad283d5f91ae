package org.milena.broker.log;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Keeps copies of the newest bytes of segment files in memory. The log alone decides which records a reader gets, using its own offsets and indexes;
 * the cache only saves the file read. No method blocks or throws.
 */
public interface LogCache {

    /** A cache that holds nothing. */
    LogCache NONE = new LogCache() {
        @Override
        public CachedSegment open(Uuid topicId, TopicPartition partition) {
            return CachedSegment.NONE;
        }

        @Override
        public boolean isCachingAppends() {
            return false;
        }

        @Override
        public boolean isUsedForSocketSends() {
            return false;
        }

        @Override
        public void recordFileRead(Use use, long bytes, long appendedAt) {
            // not counted
        }
    };

    /** The purpose of a read. */
    enum Use {
        /** Records that are copied into memory: for Jakarta EE components in this server, the web console, coordinators, and small responses. */
        COPY,
        /** Records that are sent to a socket unchanged, and the batch headers that are read to locate the next such records. */
        SEND,
        /** Headers and single batches that are read to look up an offset or a timestamp. */
        LOOKUP
    }

    /** Creates the initially empty cache entry for one segment file of a partition. */
    CachedSegment open(Uuid topicId, TopicPartition partition);

    /** Returns whether the cache currently stores appends. If not, the log need not pass them to it. */
    boolean isCachingAppends();

    /**
     * Counts an append, whether it is cached or not. Returns the bytes that were appended to all logs before it, which {@link #recordFileRead} uses
     * to tell how old the bytes of a read are. A cache that does not count returns 0.
     */
    default long countAppend(int bytes) {
        return 0;
    }

    /** Returns whether {@link Use#SEND} reads should try the cache. While a file is in the page cache, sending from the file is cheaper. */
    boolean isUsedForSocketSends();

    /**
     * Counts bytes that were read from a segment file instead of the cache.
     *
     * @param appendedAt approximately what {@link #countAppend} returned for these bytes; -1 if they were appended before the broker started
     */
    void recordFileRead(Use use, long bytes, long appendedAt);
}
