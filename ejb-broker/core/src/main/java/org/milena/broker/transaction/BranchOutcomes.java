package org.milena.broker.transaction;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.milena.broker.metadata.Restore;

/**
 * Collects the decisions on the XA branches that may have been prepared at the cut of a recovery point, from the batches that follow the cut in one
 * partition of {@code __transaction_state}. A prepared branch blocks its transactional id, so only each id's first decision counts. Not thread-safe.
 */
public final class BranchOutcomes {

    private final Set<String> decidedIds = new HashSet<>();
    private final Map<Restore.Branch, Boolean> outcomes = new HashMap<>();

    /** @param batches the next committed batches; the buffer's position does not change */
    public void add(ByteBuffer batches) {
        for (RecordBatch batch : MemoryRecords.readableRecords(batches.slice()).batches()) {
            if (!batch.isControlBatch()) {
                batch.forEach(this::add);
            }
        }
    }

    private void add(Record record) {
        if (!record.hasValue() || record.keySize() < Short.BYTES) {
            return;
        }
        String transactionalId = TransactionLogCodec.decodeKey(record.key());
        if (transactionalId == null || decidedIds.contains(transactionalId)) {
            return;
        }
        Branch branch = branchOf(transactionalId, record);
        if (branch == null || branch.isInDoubt()) {
            return;
        }
        decidedIds.add(transactionalId);
        boolean wasPrepared = branch.preparedTimeMs() >= 0;
        if (wasPrepared) {
            outcomes.put(branch.restoreKey(), branch.outcome().isCommit());
        }
    }

    /** Null also for a value that this release cannot read. Its branch then stays in doubt after a restore, which is safe. */
    private static Branch branchOf(String transactionalId, Record record) {
        try {
            return TransactionLogCodec.decodeValue(transactionalId, record.value()).branch();
        } catch (IllegalStateException e) {
            return null;
        }
    }

    /** True for a commit, by a transaction manager or an operator. */
    public Map<Restore.Branch, Boolean> outcomes() {
        return Map.copyOf(outcomes);
    }
}
