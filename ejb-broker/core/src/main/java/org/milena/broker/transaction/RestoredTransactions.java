package org.milena.broker.transaction;

import java.lang.System.Logger.Level;
import org.milena.broker.coordinator.Inheritance;
import org.milena.broker.metadata.Restore;

/**
 * Recognizes the transactional ids of one shard that predate the cluster's restore from a recovery point, and knows the outcomes of their prepared
 * branches. {@link TransactionMetadata#restored} says what follows for such an id. Used by one thread at a time.
 */
final class RestoredTransactions {

    private static final System.Logger LOG = System.getLogger(RestoredTransactions.class.getName());

    private final Inheritance inheritance;
    private boolean isBatchInherited;

    RestoredTransactions(Inheritance inheritance) {
        this.inheritance = inheritance;
    }

    void beginBatch(int leaderEpoch) {
        isBatchInherited = inheritance.includes(leaderEpoch);
    }

    /** @param value of a record in the current batch; null for a tombstone */
    TransactionMetadata marked(TransactionMetadata value) {
        return isBatchInherited && value != null ? value.withRestored(true) : value;
    }

    /** Returns the decision that the original cluster made on a restored branch in doubt. If that is unknown, it warns and returns the argument. */
    TransactionMetadata withOriginalOutcome(String transactionalId, TransactionMetadata inDoubt, long nowMs) {
        Branch branch = inDoubt.branch();
        Restore restore = inheritance.restore();
        Boolean isCommit = restore == null ? null : restore.outcomes().get(branch.restoreKey());
        if (isCommit == null) {
            LOG.log(Level.WARNING, "XA branch {0} of {1} (transactional id {2}) was prepared at the recovery point from which this cluster was "
                    + "restored, and its outcome is unknown. It blocks read_committed consumers of {3}, and XA recovery does not see it. Check "
                    + "whether the transaction''s other resources have committed it, and run milena-transactions commit or rollback --xid {0}",
                    branch.xid(), branch.resourceManager(), transactionalId, inDoubt.partitions());
            return inDoubt;
        }
        LOG.log(Level.INFO, "XA branch {0} of {1} (transactional id {2}) is {3}, as it was after recovery point {4}", branch.xid(),
                branch.resourceManager(), transactionalId, isCommit ? "committed" : "rolled back", restore.point());
        return inDoubt.decided(branch.ended(Branch.Outcome.of(isCommit, false)), nowMs);
    }
}
