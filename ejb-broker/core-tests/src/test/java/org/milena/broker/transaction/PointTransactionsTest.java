package org.milena.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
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

    private static boolean isCommitted(TransactionMetadata stored, Map<Restore.Branch, Boolean> outcomes, TransactionMetadata... later) {
        PointTransactions transactions = new PointTransactions(outcomes);
        transactions.add(batch(stored));
        Iterator<TransactionMetadata> remaining = Arrays.asList(later).iterator();
        return transactions.isCommitted(ORDERS, PRODUCER, EPOCH, xid -> transactions.addLater(batch(remaining.next())));
    }

    private static ByteBuffer batch(TransactionMetadata stored) {
        return MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(TransactionLogCodec.encodeKey("shop"), stored == null ? null : TransactionLogCodec.encodeValue(stored))).buffer();
    }

    private static TransactionMetadata branch(String xid, int epoch, Branch.Outcome outcome) {
        return OPEN.prepared(new Branch(BranchId.parse(xid), "crm", 1, PRODUCER, (short) (epoch + 1), -1, outcome), 0);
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
        TransactionMetadata prepared = branch("1:0a:0b", EPOCH, null);
        Restore.Branch branch = new Restore.Branch(PRODUCER, EPOCH);

        assertThat(isCommitted(prepared, Map.of(branch, true))).isTrue();
        assertThat(isCommitted(prepared, Map.of(branch, false))).isFalse();
    }

    @Test
    void aBranchInDoubtGetsOnlyItsOwnLaterOutcome() {
        TransactionMetadata prepared = branch("1:0a:0b", EPOCH, null);
        TransactionMetadata next = branch("1:0a:0c", EPOCH + 1, Branch.Outcome.COMMITTED);

        assertThat(isCommitted(prepared, Map.of(), prepared, branch("1:0a:0b", EPOCH, Branch.Outcome.COMMITTED))).isTrue();
        assertThat(isCommitted(prepared, Map.of(), branch("1:0a:0b", EPOCH, Branch.Outcome.HEURISTICALLY_ROLLED_BACK), next)).isFalse();
        assertThatThrownBy(() -> isCommitted(prepared, Map.of(), next, null)).isInstanceOf(NoSuchElementException.class);
    }
}
