package org.milena.broker.log;

/**
 * Where a log has a batch, for its cache.
 *
 * @param segment     the cache's side of the file
 * @param truncations of the segment before the batch was looked for
 * @param position    in the file
 */
public record BatchPlace(CachedSegment segment, long truncations, int position) {
}
