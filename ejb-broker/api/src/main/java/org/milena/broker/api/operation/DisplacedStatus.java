package org.milena.broker.api.operation;

import java.time.Instant;
import java.util.List;

/**
 * The displaced records of a topic: remote records that have left the log, because a leader's acknowledged records took their offsets. They stay in
 * the bucket until they are discarded.
 *
 * @param ranges            sorted by partition, then by age with the oldest first
 * @param unknownPartitions those whose leader is unavailable, runs an earlier release or has not read the bucket yet
 */
public record DisplacedStatus(List<Range> ranges, List<Integer> unknownPartitions) {

    public static final DisplacedStatus NONE = new DisplacedStatus(List.of(), List.of());

    public DisplacedStatus {
        ranges = List.copyOf(ranges);
        unknownPartitions = List.copyOf(unknownPartitions);
    }

    /**
     * The records that one event has displaced in one partition.
     *
     * @param id        unique within the partition
     * @param endOffset exclusive
     * @param bytes     of the batches in their objects, the first of which may begin with records that are still in the log
     * @param since     when they were displaced
     */
    public record Range(int partition, String id, long firstOffset, long endOffset, long bytes, int objects, Instant since) {
    }
}
