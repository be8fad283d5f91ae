package org.milena.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.milena.broker.metadata.Restore;

/** How a restored topic ends a transaction that was open in it at the recovery point. */
class PointTransactionsTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long PRODUCER = 7;
    private static final short EPOCH = 3;
    private static final TransactionMetadata OPEN = TransactionMetadata.created(PRODUCER, 60_000, 0)
            .initialised(PRODUCER, EPOCH, TransactionMetadata.NO_EPOCH, 60_000, 0).withPartitions(Set.of(ORDERS), TransactionMetadata.EPOCH_BUMP, 0);

    private static boolean isCommitted(TransactionMetadata stored, Map<Restore.Branch, Boolean> outcomes) {
        PointTransactions transactions = new PointTransactions(outcomes);
        transactions.add(MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(TransactionLogCodec.encodeKey("shop"), stored == null ? null : TransactionLogCodec.encodeValue(stored))).buffer());
        return transactions.isCommitted(ORDERS, PRODUCER, EPOCH);
    }

    @Test
    void onlyADecisionToCommitCommits() {
        assertThat(isCommitted(OPEN.decided(true, TransactionMetadata.EPOCH_BUMP, -1, 0), Map.of())).isTrue();
        assertThat(isCommitted(OPEN.decided(true, (short) 1, -1, 0), Map.of())).isTrue();
        assertThat(isCommitted(OPEN.decided(false, TransactionMetadata.EPOCH_BUMP, -1, 0), Map.of())).isFalse();
        assertThat(isCommitted(OPEN, Map.of())).isFalse();
        assertThat(isCommitted(null, Map.of())).isFalse();
    }

    @Test
    void aPreparedBranchGetsItsRecordedOutcome() {
        TransactionMetadata prepared = OPEN.prepared(new Branch(BranchId.parse("1:0a:0b"), "crm", 1, PRODUCER, (short) (EPOCH + 1), -1, null), 0);
        Restore.Branch branch = new Restore.Branch(PRODUCER, EPOCH);

        assertThat(isCommitted(prepared, Map.of(branch, true))).isTrue();
        assertThat(isCommitted(prepared, Map.of(branch, false))).isFalse();
        assertThat(isCommitted(prepared, Map.of())).isFalse();
    }
}
