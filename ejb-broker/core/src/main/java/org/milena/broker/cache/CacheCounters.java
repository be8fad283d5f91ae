package org.milena.broker.cache;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.milena.broker.log.LogCache.Use;

/** The {@link SegmentCache}'s byte counters since the broker started. Hits and misses are counted per {@link Use}, a read's purpose. Thread-safe. */
public final class CacheCounters {

    private final Map<Use, LongAdder> hits = new EnumMap<>(Use.class);
    private final Map<Use, LongAdder> misses = new EnumMap<>(Use.class);
    private final LongAdder skipped = new LongAdder();
    private final LongAdder adopted = new LongAdder();
    private final LongAdder remoteHits = new LongAdder();
    private final LongAdder remoteMisses = new LongAdder();
    /** The downloaded bytes that no read has been charged with yet. */
    private final AtomicLong unchargedDownloads = new AtomicLong();
    private final LongAdder remoteDownloaded = new LongAdder();
    private final LongAdder remoteReceived = new LongAdder();
    private final LongAdder remoteSent = new LongAdder();

    CacheCounters() {
        for (Use use : Use.values()) {
            hits.put(use, new LongAdder());
            misses.put(use, new LongAdder());
        }
    }

    /** Counts bytes that were served from the cache. */
    void recordHit(Use use, long bytes) {
        hits.get(use).add(bytes);
    }

    /** Counts bytes that had to be read from a segment file. */
    void recordMiss(Use use, long bytes) {
        misses.get(use).add(bytes);
    }

    void recordSkipped(long bytes) {
        skipped.add(bytes);
    }

    void recordAdopted(long bytes) {
        adopted.add(bytes);
    }

    /** Every read of a remote chunk goes through the cache. Each downloaded byte turns one byte of the following reads into a miss. */
    void recordRemoteServed(long bytes) {
        long missed = Math.min(bytes, unchargedDownloads.getAndUpdate(uncharged -> Math.max(0, uncharged - bytes)));
        remoteMisses.add(missed);
        remoteHits.add(bytes - missed);
    }

    void recordRemoteDownloaded(long bytes) {
        remoteDownloaded.add(bytes);
        unchargedDownloads.addAndGet(bytes);
    }

    void recordRemoteReceived(long bytes) {
        remoteReceived.add(bytes);
    }

    void recordRemoteSent(long bytes) {
        remoteSent.add(bytes);
    }

    /** Returns the bytes that were served from the cache. */
    public long hitBytes(Use use) {
        return hits.get(use).sum();
    }

    /** Returns the bytes that were served from the cache for all uses together. */
    long hitBytes() {
        return hits.values().stream().mapToLong(LongAdder::sum).sum();
    }

    /** Returns the bytes that were not found in the cache and were read from a segment file. */
    public long missedBytes(Use use) {
        return misses.get(use).sum();
    }

    /** Returns the bytes that were appended to a log but not cached, because the cache could not keep up or a batch was too large. */
    public long skippedBytes() {
        return skipped.sum();
    }

    /** Returns the bytes that were received from the caches of other replicas and added to this cache, see {@link Adoption}. */
    public long adoptedBytes() {
        return adopted.sum();
    }

    /** Returns the bytes of remote chunks that this broker's readers have read, however the chunks came into the cache. */
    public long remoteServedBytes() {
        return remoteHits.sum() + remoteMisses.sum();
    }

    /** Returns the bytes of all reads, of tails and of remote chunks, that needed neither a file nor the bucket. */
    public long totalHitBytes() {
        return hitBytes() + remoteHits.sum();
    }

    /** Returns the bytes of all reads that needed a segment file or the bucket. */
    public long totalMissedBytes() {
        return misses.values().stream().mapToLong(LongAdder::sum).sum() + remoteMisses.sum();
    }

    /** Returns the bytes of remote chunks that were loaded from the bucket. */
    public long remoteDownloadedBytes() {
        return remoteDownloaded.sum();
    }

    /** Returns the bytes of remote chunks that were loaded from the caches of other brokers. */
    public long remoteReceivedBytes() {
        return remoteReceived.sum();
    }

    /** Returns the bytes of remote chunks that were sent to other brokers. */
    public long remoteSentBytes() {
        return remoteSent.sum();
    }
}
