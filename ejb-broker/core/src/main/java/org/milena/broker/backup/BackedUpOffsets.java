package org.milena.broker.backup;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.milena.broker.log.PartitionLog;

/**
 * Knows how much of this broker's logs is in the backup, without a clock or the bucket. A complete point has all records that were committed when
 * its round began. So the high watermarks are noted then, and count once the metadata names that point as the newest. Thread-safe.
 */
final class BackedUpOffsets {

    /** The metadata may lag behind the rounds, and a round may have a point of two chains. */
    private static final int MAX_CANDIDATES = 4;

    private final Supplier<String> newestPoint;
    /** By the id of the point, the oldest first. */
    private final Map<String, Map<PartitionLog, Long>> candidates = new LinkedHashMap<>();
    private Map<PartitionLog, Long> backedUp = Map.of();

    BackedUpOffsets(Supplier<String> newestPoint) {
        this.newestPoint = newestPoint;
    }

    /** Must precede the round's hold. If a point is attempted again, the earlier and lower offsets stay. */
    synchronized void onRound(List<String> points, List<PartitionLog> logs) {
        adoptNewest();
        Map<PartitionLog, Long> committed = logs.stream().collect(Collectors.toMap(log -> log, PartitionLog::highWatermark, Math::min));
        points.forEach(point -> candidates.putIfAbsent(point, committed));
        while (candidates.size() > MAX_CANDIDATES) {
            candidates.remove(candidates.keySet().iterator().next());
        }
    }

    /** 0 until this start of the broker has taken part in a complete point. */
    synchronized long endOf(PartitionLog log) {
        adoptNewest();
        return backedUp.getOrDefault(log, 0L);
    }

    private void adoptNewest() {
        backedUp = candidates.getOrDefault(newestPoint.get(), backedUp);
    }
}
