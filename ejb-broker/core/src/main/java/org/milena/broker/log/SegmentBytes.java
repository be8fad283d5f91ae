package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.LogCache.Use;

/**
 * Gives readers the bytes of a segment's records: from the cache where it has them, else from the file. Recovery and compaction read the file alone.
 */
final class SegmentBytes {

    private final LogCache cache;
    /** Opened at its first use: most of very many segments are never written to. */
    private volatile CachedSegment cached = CachedSegment.NONE;
    /** The last records that were read went from the file to a socket. */
    private volatile boolean isSentFromFile;
    private final AppendHistory history = new AppendHistory();
    /** Guarded by this. */
    private boolean closed;

    SegmentBytes(LogCache cache) {
        this.cache = cache;
    }

    /** Called under the log's lock, when the batches are in the file. */
    void appended(Uuid topicId, TopicPartition partition, ByteBuffer batches, int position) {
        history.add(position, cache.countAppend(batches.remaining()));
        if (cache.takesAppends()) {
            CachedSegment known = cached;
            (known == CachedSegment.NONE ? open(topicId, partition) : known).appended(batches, position);
        }
    }

    synchronized CachedSegment open(Uuid topicId, TopicPartition partition) {
        if (cached == CachedSegment.NONE && !closed) {
            cached = cache.open(topicId, partition);
        }
        return cached;
    }

    /**
     * What the headers count as by which a fetch finds its batches. After records were sent from the file it is most likely that reader's next fetch,
     * which needs this page of the file anyway; the cache would copy a chunk for one header.
     */
    Use headersOfFetch() {
        return isSentFromFile ? Use.SEND : Use.LOOKUP;
    }

    /** As {@link Disk.Handle#read} of {@code file}. */
    int read(Disk.Handle file, ByteBuffer into, int position, Use use) throws IOException {
        if (use == Use.COPY) {
            sentFromFile(false);
        }
        CachedSegment memory = use == Use.SEND && !cache.servesSockets() ? CachedSegment.NONE : cached;
        int copied = 0;
        while (into.hasRemaining()) {
            ByteBuffer bytes = memory.bytesAt(position + copied);
            if (bytes == null) {
                int read = file.read(into, (long) position + copied);
                cache.readFromFile(use, read, history.countAt(position + copied));
                return copied + read;
            }
            int length = Math.min(into.remaining(), bytes.remaining());
            into.put(bytes.limit(bytes.position() + length));
            memory.served(use, length);
            copied += length;
        }
        return copied;
    }

    /** As {@link Disk.Handle#transferTo} of {@code file}. */
    long transferTo(Disk.Handle file, int position, long length, WritableByteChannel target) throws IOException {
        CachedSegment memory = cached;
        ByteBuffer bytes = cache.servesSockets() ? memory.bytesAt(position) : null;
        sentFromFile(bytes == null && memory != CachedSegment.NONE);
        if (bytes == null) {
            long sent = file.transferTo(position, length, target);
            cache.readFromFile(Use.SEND, sent, history.countAt(position));
            return sent;
        }
        int sent = target.write(bytes.limit(bytes.position() + (int) Math.min(length, bytes.remaining())));
        memory.served(Use.SEND, sent);
        return sent;
    }

    private void sentFromFile(boolean now) {
        if (isSentFromFile != now) { // readers on several cores don't write to one field all the time
            isSentFromFile = now;
        }
    }

    synchronized void truncated(int end) {
        cached.truncated(end);
    }

    synchronized void close() {
        closed = true;
        cached.close();
    }
}
