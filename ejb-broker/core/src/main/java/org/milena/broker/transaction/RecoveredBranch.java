package org.milena.broker.transaction;

import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * A branch that waits for its transaction manager.
 *
 * @param partitions those it holds back, as long as it is in doubt or its markers are not written
 * @param restored   whether it predates the cluster's restore from a recovery point
 */
public record RecoveredBranch(String transactionalId, Branch branch, Set<TopicPartition> partitions, boolean restored) {

    public RecoveredBranch(String transactionalId, Branch branch, Set<TopicPartition> partitions) {
        this(transactionalId, branch, partitions, false);
    }

    /** A transaction manager whose log has not survived the restore would roll such a branch back, whatever its original decision was. */
    boolean isHiddenFromRecovery() {
        return restored && branch.isInDoubt();
    }

    /** To decide or forget it. */
    public BranchRequest request() {
        return new BranchRequest(transactionalId, branch.producerId(), (short) (branch.decisionEpoch() - 1), branch.xid(), branch.resourceManager());
    }

    /** A transaction that holds the branch, and says no more. */
    TransactionRecord record() {
        return new TransactionRecord(transactionalId, TransactionMetadata.holding(branch, partitions).withRestored(restored));
    }

    static RecoveredBranch of(TransactionRecord holding) {
        return new RecoveredBranch(holding.transactionalId(), holding.value().branch(), holding.value().partitions(), holding.value().restored());
    }
}
