package org.milena.broker.log;

import java.nio.ByteBuffer;

/**
 * The part of one segment file that a {@link LogCache} holds, addressed by file position. The cache may evict any of it at any time. No method
 * blocks, and none throws if it is used as documented.
 */
public interface CachedSegment {

    /** A segment that caches nothing. Its {@link #bytesAt} always returns null, so a call to its {@link #recordHit} is a bug and throws. */
    CachedSegment NONE = new CachedSegment() {
        @Override
        public void appended(ByteBuffer batches, int position) {
            // not cached
        }

        @Override
        public ByteBuffer bytesAt(int position) {
            return null;
        }

        @Override
        public void recordHit(LogCache.Use use, int bytes) {
            throw new IllegalStateException("The cached segment has no bytes to serve");
        }

        @Override
        public void truncated(int end) {
            // nothing is cached
        }

        @Override
        public long truncations() {
            return 0;
        }

        @Override
        public void close() {
            // nothing is cached
        }
    };

    /** Reports that whole batches have been written to the file at {@code position}. The buffer is neither modified nor retained. */
    void appended(ByteBuffer batches, int position);

    /**
     * Returns at least one byte of the file from {@code position} on, or null if that position is not cached. The caller must not modify the bytes.
     */
    ByteBuffer bytesAt(int position);

    /** Counts the bytes that a reader has consumed from a non-null result of {@link #bytesAt}. */
    void recordHit(LogCache.Use use, int bytes);

    /** Reports that the file has been truncated to {@code end}. Different bytes may later be written after that position. */
    void truncated(int end);

    /** Returns the number of calls to {@link #truncated}. If it is the same before and after a read of the file, what was read is still valid. */
    long truncations();

    /** Reports that the file is no longer part of the log, because it was deleted or compacted, or the log was closed. */
    void close();
}
