package org.milena.broker.log;

/**
 * The place of a batch in a segment file. The {@link LogCache} addresses bytes by file position, so it needs this location to cache batches that it
 * has received from another replica.
 *
 * @param segment     the cache's view of the segment file that contains the batch
 * @param truncations the segment's {@linkplain CachedSegment#truncations truncation count} before the batch was looked up. If the count has changed
 *     since, the position may no longer be valid
 * @param position    the byte position of the batch in the file
 */
public record BatchLocation(CachedSegment segment, long truncations, int position) {
}
