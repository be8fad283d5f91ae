package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.LogCache.Use;

/**
 * Connects one log segment to the {@link LogCache}. It passes appends and truncations on to the cache, and serves reads from the cache if the bytes
 * are there, and from the segment file otherwise. Recovery and compaction bypass this class and read the file directly.
 *
 * <p>Positions are byte positions in the segment file. A {@link Use} states the purpose of a read.
 */
final class SegmentBytes {

    private final LogCache cache;
    /** The segment's cache entry. It is {@link CachedSegment#NONE} until first use, because most segments of a large broker are never written to. */
    private volatile CachedSegment cached = CachedSegment.NONE;
    /** Whether the most recently read records were sent from the file to a socket. */
    private volatile boolean isSentFromFile;
    /** Estimates how long ago a position was appended, so that the cache can tell reads of recent records from reads of old ones. */
    private final AppendHistory history = new AppendHistory();
    /** Guarded by this. */
    private boolean closed;

    SegmentBytes(LogCache cache) {
        this.cache = cache;
    }

    /**
     * Passes batches to the cache, if it caches appends. Must be called under the log's lock, after the batches were written to the file at
     * {@code position}.
     */
    void onAppend(Uuid topicId, TopicPartition partition, ByteBuffer batches, int position) {
        history.add(position, cache.countAppend(batches.remaining()));
        if (cache.isCachingAppends()) {
            CachedSegment current = cached;
            (current == CachedSegment.NONE ? openCacheEntry(topicId, partition) : current).appended(batches, position);
        }
    }

    /** Returns the segment's cache entry, and creates it on first use. No entry is created after {@link #close}. */
    synchronized CachedSegment openCacheEntry(Uuid topicId, TopicPartition partition) {
        if (cached == CachedSegment.NONE && !closed) {
            cached = cache.open(topicId, partition);
        }
        return cached;
    }

    /**
     * Returns the {@link Use} with which a fetch should read batch headers to locate its batches.
     *
     * <p>If the previous records were sent from the file, the fetch most likely comes from the same reader, and will read that page of the file
     * anyway. The result is then {@link Use#SEND}, which bypasses the cache unless the cache {@linkplain LogCache#isUsedForSocketSends serves
     * sockets}. That saves the cache from copying a large block for one header.
     */
    Use fetchHeaderUse() {
        return isSentFromFile ? Use.SEND : Use.LOOKUP;
    }

    /** Like {@link Disk.Handle#read} on {@code file}, but uses the cache where possible. */
    int read(Disk.Handle file, ByteBuffer into, int position, Use use) throws IOException {
        if (use == Use.COPY) {
            setSentFromFile(false);
        }
        CachedSegment cachedSegment = use == Use.SEND && !cache.isUsedForSocketSends() ? CachedSegment.NONE : cached;
        int copied = 0;
        while (into.hasRemaining()) {
            ByteBuffer bytes = cachedSegment.bytesAt(position + copied);
            if (bytes == null) {
                int read = file.read(into, (long) position + copied);
                cache.recordFileRead(use, read, history.countAt(position + copied));
                return copied + read;
            }
            int length = Math.min(into.remaining(), bytes.remaining());
            into.put(bytes.limit(bytes.position() + length));
            cachedSegment.recordHit(use, length);
            copied += length;
        }
        return copied;
    }

    /** Like {@link Disk.Handle#transferTo} on {@code file}, but uses the cache where possible. */
    long transferTo(Disk.Handle file, int position, long length, WritableByteChannel target) throws IOException {
        CachedSegment cachedSegment = cached;
        ByteBuffer bytes = cache.isUsedForSocketSends() ? cachedSegment.bytesAt(position) : null;
        setSentFromFile(bytes == null && cachedSegment != CachedSegment.NONE);
        if (bytes == null) {
            long sent = file.transferTo(position, length, target);
            cache.recordFileRead(Use.SEND, sent, history.countAt(position));
            return sent;
        }
        int sent = target.write(bytes.limit(bytes.position() + (int) Math.min(length, bytes.remaining())));
        cachedSegment.recordHit(Use.SEND, sent);
        return sent;
    }

    private void setSentFromFile(boolean value) {
        if (isSentFromFile != value) { // avoids contended writes to this field by readers on several cores
            isSentFromFile = value;
        }
    }

    /** Tells the cache that the segment file was truncated to {@code end} bytes. */
    synchronized void onTruncate(int end) {
        cached.truncated(end);
    }

    /** Closes the segment's cache entry. Does not close the file. */
    synchronized void close() {
        closed = true;
        cached.close();
    }
}
