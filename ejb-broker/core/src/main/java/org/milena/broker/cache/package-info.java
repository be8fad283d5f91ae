/**
 * The segment cache, which keeps chunks of remote segments and the newest bytes of all logs in off-heap memory, within one size limit. It is plain
 * Java that depends on {@code log} and on no higher layer; threads and stores are injected. Start at {@link org.milena.broker.cache.SegmentCache}.
 */
package org.milena.broker.cache;
