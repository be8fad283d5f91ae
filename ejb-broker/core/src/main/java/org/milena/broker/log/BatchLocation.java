package org.milena.broker.log;

/**
 * The location of a batch in a log, as the {@link LogCache} needs it to index bytes that it has received from another replica.
 *
 * @param segment     the cache's view of the segment file that contains the batch
 * @param truncations the segment's {@linkplain CachedSegment#truncations truncation count} from before the lookup
 * @param position    the position of the batch in the file
 */
public record BatchLocation(CachedSegment segment, long truncations, int position) {
}
