package org.milena.broker.remote;

import java.util.concurrent.atomic.AtomicLongArray;

/** What tiered storage has done for one topic, or for all, since the broker started. Thread-safe. */
public final class RemoteCounters {

    /** What is counted. */
    public enum Event {
        /** Segments whose upload has begun. */
        COPY_REQUESTS,
        COPY_BYTES,
        COPY_ERRORS,
        /** Reads of remote records, whether from the cache or after a download. */
        FETCH_REQUESTS,
        FETCH_BYTES,
        /** Downloads that have failed. */
        FETCH_ERRORS,
        /** Bytes of chunks and indexes that came from the bucket. */
        DOWNLOAD_BYTES,
        /** Objects whose deletion has begun. */
        DELETE_REQUESTS,
        DELETE_ERRORS
    }

    private final AtomicLongArray counts = new AtomicLongArray(Event.values().length);
    private final RemoteCounters total;

    /** @param total also counts everything that these do; null for the total itself */
    RemoteCounters(RemoteCounters total) {
        this.total = total;
    }

    void add(Event event, long count) {
        counts.addAndGet(event.ordinal(), count);
        if (total != null) {
            total.add(event, count);
        }
    }

    public long get(Event event) {
        return counts.get(event.ordinal());
    }
}
