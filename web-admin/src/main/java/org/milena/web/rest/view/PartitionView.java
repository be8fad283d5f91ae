package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.operation.RecordOperations.Offsets;
import org.milena.broker.api.operation.TopicOperations.Partition;

/**
 * A partition.
 *
 * @param leader      null if the partition is offline; the offsets and the size are then null too
 * @param firstOffset the log start offset
 * @param endOffset   the high watermark
 * @param bytes       the size of the leader's log
 */
public record PartitionView(int partition, Integer leader, List<Integer> replicas, List<Integer> inSyncReplicas, Long firstOffset, Long endOffset,
                            Long bytes) {

    /** @param offsets null if unavailable */
    public static PartitionView of(Partition partition, Offsets offsets, Long bytes) {
        return new PartitionView(partition.index(), ViewNumbers.orNull(partition.leader()), partition.replicas(), partition.inSync(),
                offsets == null ? null : (Long) offsets.first(), offsets == null ? null : (Long) offsets.end(), bytes);
    }
}
