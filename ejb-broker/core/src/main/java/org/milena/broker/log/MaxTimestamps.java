package org.milena.broker.log;

import java.io.IOException;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Finds an upper bound for the timestamps of a log. Unlike {@link PartitionLog#offsetOfMaxTimestamp}, it reads no batch. */
public final class MaxTimestamps {

    private MaxTimestamps() {
    }

    /**
     * Returns a timestamp that no record of the log exceeds: -1 if no record has a timestamp, and {@link Long#MAX_VALUE} for a log without segments.
     * The first call after the broker's start may block on the disk to read the time indexes of older segments.
     */
    public static long upperBound(PartitionLog log) throws IOException {
        if (!(log instanceof SegmentedLog segmented)) {
            return Long.MAX_VALUE;
        }
        long largest = RecordBatch.NO_TIMESTAMP;
        // Newest first: compaction merges segments into the oldest of them, so records can only move to a segment that is still to be visited.
        for (LogSegment segment = segmented.segmentBefore(Long.MAX_VALUE); segment != null; segment = segmented.segmentBefore(segment.baseOffset())) {
            largest = Math.max(largest, segment.maxTimestamp());
        }
        long start = log.logStartOffset();
        long localStart = log.localStartOffset();
        return start < localStart ? Math.max(largest, segmented.tier().history().maxTimestamp(start, localStart)) : largest;
    }
}
