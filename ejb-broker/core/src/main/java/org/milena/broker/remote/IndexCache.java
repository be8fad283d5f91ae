package org.milena.broker.remote;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.milena.broker.cache.RemoteChunks;

/** The indexes of the remote segments that were read last, on the heap. Each fetch needs one, and the segment cache would copy it each time. */
final class IndexCache {

    private static final long MAX_BYTES = Math.max(4 << 20, Runtime.getRuntime().maxMemory() / 64);
    private static final int ENTRY_OVERHEAD = 256;

    private final Map<RemoteChunks.Key, SegmentIndex> indexes = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** Returns null if it is not here. */
    synchronized SegmentIndex get(RemoteChunks.Key key) {
        return indexes.get(key);
    }

    synchronized void put(RemoteChunks.Key key, SegmentIndex index) {
        if (indexes.putIfAbsent(key, index) == null) {
            bytes += index.sizeInBytes() + ENTRY_OVERHEAD;
        }
        for (Iterator<SegmentIndex> oldest = indexes.values().iterator(); bytes > MAX_BYTES && indexes.size() > 1; oldest.remove()) {
            bytes -= oldest.next().sizeInBytes() + ENTRY_OVERHEAD;
        }
    }
}
