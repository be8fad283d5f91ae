package org.milena.client;

import java.util.HashMap;
import java.util.Map;

/**
 * Identifies the in-doubt XA branches that block the committed offsets of a group. A branch that contains an offset commit blocks that offset: the
 * broker does not return it until the branch ends. Each branch is reported once per partition.
 *
 * <p>Not thread-safe: only the thread that maintains the group membership calls it.
 */
final class BlockedOffsets {

    private static final System.Logger LOG = System.getLogger(BlockedOffsets.class.getName());

    private final Cluster cluster;
    private final Map<PartitionId, Blocker> blockers = new HashMap<>();

    /**
     * The transaction that most recently blocked the committed offset of a partition.
     *
     * @param resolved whether no further lookup is needed, because one has succeeded or the producer id is unknown
     * @param reported whether {@link BlockedOffsets#identifyBranch} has found the transaction to be an XA branch and has returned it
     */
    private record Blocker(long producerId, boolean resolved, boolean reported) {
    }

    BlockedOffsets(Cluster cluster) {
        this.cluster = cluster;
    }

    /** Returns whether {@link #identifyBranch} has already returned the branch that blocks the partition. Must be called after that method. */
    boolean isBranchReported(PartitionId partition) {
        return blockers.get(partition).reported;
    }

    /**
     * Must be called each time an offset fetch fails with {@code UNSTABLE_OFFSET_COMMIT}. A transaction is looked up only when it blocks the
     * partition for the second time, because a transaction that blocks only one fetch was simply about to end.
     *
     * @param producerId the producer id of the blocking transaction; -1 if the broker did not report it
     * @return the blocking branch if this call has identified it; otherwise null
     */
    InDoubtBranch identifyBranch(PartitionId partition, long producerId, Deadline deadline) {
        Blocker previous = blockers.get(partition);
        if (previous == null || previous.producerId != producerId) {
            blockers.put(partition, new Blocker(producerId, producerId < 0, false));
            return null;
        }
        if (previous.resolved) {
            return null;
        }
        try {
            InDoubtBranch branch = InDoubtBranch.findByProducerId(producerId, cluster, deadline);
            blockers.put(partition, new Blocker(producerId, true, branch != null));
            return branch;
        } catch (ClientException e) {
            LOG.log(System.Logger.Level.DEBUG, "The open transaction of producer " + producerId + " has not been identified yet", e);
            return null;
        }
    }
}
