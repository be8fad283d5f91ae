package org.milena.broker.transaction;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.metadata.Restore;
import org.milena.broker.transaction.HangingTransactions.Fate;
import org.milena.broker.transaction.HangingTransactions.Owner;
import org.milena.broker.transaction.HangingTransactions.Unconfirmed;

/**
 * Replays a recovery point's {@code __transaction_state}, to end the transactions that were open at the point as a restore of the whole cluster
 * would. An XA branch without a recorded outcome gets the one of a later point. Not thread-safe.
 */
public final class PointTransactions {

    private final Map<String, TransactionMetadata> byId = new HashMap<>();
    private final Map<Restore.Branch, Boolean> outcomes;

    /** @param outcomes of the XA branches that were decided shortly after the point */
    public PointTransactions(Map<Restore.Branch, Boolean> outcomes) {
        this.outcomes = new HashMap<>(outcomes);
    }

    /** @param batches the next ones of any partition */
    public void add(ByteBuffer batches) {
        forEach(batches, (id, transaction) -> byId.compute(id, (same, before) -> transaction));
    }

    /** Takes only the decisions of the branches that were in doubt at the point. */
    public void addLater(ByteBuffer batches) {
        forEach(batches, (id, later) -> {
            TransactionMetadata then = byId.get(id);
            Branch branch = later == null ? null : later.branch();
            if (then != null && then.isInDoubt() && branch != null && !branch.isInDoubt() && branch.xid().equals(then.branch().xid())) {
                outcomes.putIfAbsent(branch.restoreKey(), branch.outcome().isCommit());
            }
        });
    }

    /** @param receiver gets null for a transactional id that has expired */
    private static void forEach(ByteBuffer batches, BiConsumer<String, TransactionMetadata> receiver) {
        for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
            if (batch.isControlBatch()) {
                continue;
            }
            for (Record record : batch) {
                String id = record.hasKey() ? TransactionLogCodec.decodeKey(record.key()) : null;
                if (id != null) {
                    receiver.accept(id, record.hasValue() ? TransactionLogCodec.decodeValue(id, record.value()) : null);
                }
            }
        }
    }

    /**
     * @param producerEpoch of the transaction's records in that partition
     * @param inDoubt       is called until the branch with this xid has an outcome. It adds later batches, or throws
     */
    public boolean isCommitted(TopicPartition partition, long producerId, short producerEpoch, Consumer<BranchId> inDoubt) {
        Owner owner = byId.entrySet().stream()
                .filter(each -> each.getValue().producerId() == producerId || each.getValue().previousProducerId() == producerId)
                .map(each -> new Owner(each.getKey(), each.getValue())).findAny().orElse(null);
        Fate fate = HangingTransactions.fate(owner, new Unconfirmed(partition, producerId, producerEpoch));
        if (owner == null || fate != Fate.KNOWN) {
            return fate == Fate.COMMITTED;
        }
        TransactionMetadata transaction = owner.transaction();
        if (!transaction.isInDoubt()) {
            return transaction.isCommit();
        }
        Branch branch = transaction.branch();
        while (!outcomes.containsKey(branch.restoreKey())) {
            inDoubt.accept(branch.xid());
        }
        return outcomes.get(branch.restoreKey());
    }
}
