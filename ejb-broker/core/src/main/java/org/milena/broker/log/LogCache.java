package org.milena.broker.log;

import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Keeps copies of the newest bytes of segment files in memory. The log decides what a reader gets, by its own bounds and indexes; the cache only
 * spares it the file. No method blocks or fails.
 */
public interface LogCache {

    /** Keeps nothing. */
    LogCache NONE = new LogCache() {
        @Override
        public CachedSegment open(Uuid topicId, TopicPartition partition) {
            return CachedSegment.NONE;
        }

        @Override
        public boolean takesAppends() {
            return false;
        }

        @Override
        public boolean servesSockets() {
            return false;
        }

        @Override
        public void readFromFile(Use use, long bytes, long appendedAt) {
            // nobody counts
        }
    };

    /** What bytes are read for. */
    enum Use {
        /** Records that go into memory: for beans in this server, the console, coordinators, and small answers to clients and followers. */
        COPY,
        /** Records that go to a socket as they are, and the headers by which the next of them are found. */
        SEND,
        /** Headers and single batches, by which an offset or a time is found. */
        LOOKUP
    }

    /** For one segment file of this partition; it holds nothing yet. */
    CachedSegment open(Uuid topicId, TopicPartition partition);

    /** Whether it is worth telling the cache of an append now. */
    boolean takesAppends();

    /** Counts an append, whether it is cached or not. Returns the bytes that were appended to all logs before it. */
    default long countAppend(int bytes) {
        return 0;
    }

    /** Whether {@link Use#SEND} is to ask the cache. While the operating system has the file in memory, nothing is cheaper than the file. */
    boolean servesSockets();

    /**
     * Counts what the cache did not serve.
     *
     * @param appendedAt approximately what {@link #countAppend} returned for these bytes; -1 if they were appended before the broker started
     */
    void readFromFile(Use use, long bytes, long appendedAt);
}
