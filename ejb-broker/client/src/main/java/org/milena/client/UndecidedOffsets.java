package org.milena.client;

import java.util.HashMap;
import java.util.Map;

/**
 * Identifies the in-doubt XA branches that block the committed offsets of a group, once for each partition and branch. Not thread-safe: only the
 * thread that maintains the group membership calls it.
 */
final class UndecidedOffsets {

    private static final System.Logger LOG = System.getLogger(UndecidedOffsets.class.getName());

    private final Cluster cluster;
    private final Map<PartitionId, Sighting> blockers = new HashMap<>();

    /**
     * The transaction that most recently blocked the committed offset of a partition.
     *
     * @param over whether no further lookup is needed, because one has succeeded or the producer id is unknown
     * @param told whether the transaction is an XA branch, which {@link UndecidedOffsets#holder} has then returned
     */
    private record Sighting(long producerId, boolean over, boolean told) {
    }

    UndecidedOffsets(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns whether {@link #holder} has already returned the branch that blocks the partition. Must be called after that method. */
    boolean isTold(PartitionId partition) {
        return blockers.get(partition).told;
    }

    /**
     * Must be called each time an offset fetch fails with {@code UNSTABLE_OFFSET_COMMIT}. A transaction is looked up only when it blocks the
     * partition for the second time, because at the first time it may be about to end.
     *
     * @param producerId the producer id of the blocking transaction; -1 if the broker did not report it
     * @return the blocking branch if this call has identified it; otherwise null
     */
    UndecidedBranch holder(PartitionId partition, long producerId, Deadline deadline) {
        Sighting previous = blockers.get(partition);
        if (previous == null || previous.producerId != producerId) {
            blockers.put(partition, new Sighting(producerId, producerId < 0, false));
            return null;
        }
        if (previous.over) {
            return null;
        }
        try {
            UndecidedBranch branch = UndecidedBranch.of(producerId, cluster, deadline);
            blockers.put(partition, new Sighting(producerId, true, branch != null));
            return branch;
        } catch (ClientException e) {
            LOG.log(System.Logger.Level.DEBUG, "The open transaction of producer " + producerId + " has not been identified yet", e);
            return null;
        }
    }
}
