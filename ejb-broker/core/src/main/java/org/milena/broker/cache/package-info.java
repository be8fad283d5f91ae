/**
 * The segment cache: the newest bytes of all logs in memory outside the heap, within one limit. Plain Java that knows {@code log} and nothing above
 * it; threads and stores are handed in. Start at {@link org.milena.broker.cache.SegmentCache}.
 */
package org.milena.broker.cache;
