package org.milena.broker.transaction;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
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
 * would. Only an XA branch without a known outcome differs: it cannot stay in doubt, and is aborted. Not thread-safe.
 */
public final class PointTransactions {

    private static final Logger LOG = System.getLogger(PointTransactions.class.getName());

    private final Map<String, TransactionMetadata> byId = new HashMap<>();
    private final Map<Restore.Branch, Boolean> outcomes;

    /** @param outcomes of the XA branches that were decided shortly after the point */
    public PointTransactions(Map<Restore.Branch, Boolean> outcomes) {
        this.outcomes = outcomes;
    }

    /** @param batches the next ones of any partition */
    public void add(ByteBuffer batches) {
        for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
            if (!batch.isControlBatch()) {
                batch.forEach(this::add);
            }
        }
    }

    private void add(Record record) {
        String transactionalId = record.hasKey() ? TransactionLogCodec.decodeKey(record.key()) : null;
        if (transactionalId != null) {
            byId.compute(transactionalId, (id, before) -> record.hasValue() ? TransactionLogCodec.decodeValue(id, record.value()) : null);
        }
    }

    /** @param producerEpoch of the transaction's records in that partition */
    public boolean isCommitted(TopicPartition partition, long producerId, short producerEpoch) {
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
        Boolean isCommit = outcomes.get(transaction.branch().restoreKey());
        if (isCommit == null) {
            LOG.log(Level.WARNING, "XA branch {0} was prepared in {1} at the recovery point, which lacks its outcome. The restored topic takes it "
                    + "for rolled back. If it was committed, restore a later point", transaction.branch().xid(), partition);
        }
        return Boolean.TRUE.equals(isCommit);
    }
}
