package org.milena.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.transaction.TransactionFixture.A;
import static org.milena.broker.transaction.TransactionFixture.B;
import static org.milena.broker.transaction.TransactionFixture.V2;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.transaction.TransactionFixture.FakeDisk;

/** The vote on a branch with one batch in each partition is flushed beside its records, and counts only together with them. */
class EarlyVoteTest {

    private static final BranchContent IN_A = new BranchContent.Records(new Uuid(1, 1), 0, 0);
    private static final BranchContent IN_B = new BranchContent.Records(new Uuid(1, 2), 0, 4);

    private final TransactionFixture f = new TransactionFixture();
    private final TransactionFixture.Producer producer = f.init();
    private final BranchRequest branch = TransactionFixture.branch(producer, 1);

    @BeforeEach
    void writeToTwoPartitions() {
        f.topicExists();
        f.add(producer, V2, A, B);
        f.durability.contents.put(A, Set.of(IN_A));
        f.durability.contents.put(B, Set.of(IN_B));
    }

    private CompletableFuture<XaAnswer> prepare(BranchContent... acknowledged) {
        return f.coordinator.branches().prepareSingleBatches(branch, Set.of(acknowledged));
    }

    private XaAnswer byOperator(boolean commit) {
        return f.world.get(f.coordinator.branches().completeHeuristically(branch, commit));
    }

    @Test
    void theVoteIsStoredWhileTheRecordsAreFlushedAndReturnedAfterBoth() {
        f.durability.stalled = true;
        CompletableFuture<XaAnswer> vote = prepare(IN_A, IN_B);
        f.world.run();
        assertThat(f.state().branch().early()).isTrue();
        assertThat(vote).isNotDone();

        f.durability.resume();

        assertThat(f.world.get(vote)).isEqualTo(XaAnswer.OK);
        assertThat(f.durability.flushed).containsExactlyInAnyOrder(A.toString(), B.toString(), FakeDisk.STATE);
    }

    @Test
    void aFailedFlushIsRepeatedWithTheRequest() {
        f.durability.failing.put(B.toString(), new KafkaStorageException("offline"));
        assertThat(f.world.get(prepare(IN_A, IN_B))).isEqualTo(XaAnswer.UNAVAILABLE);
        assertThat(f.prepare(producer, 1, Set.of(IN_A, IN_B))).as("in the old version").isEqualTo(XaAnswer.UNAVAILABLE);
        assertThat(byOperator(true)).isEqualTo(XaAnswer.UNAVAILABLE);

        f.durability.failing.clear();

        assertThat(f.world.get(prepare(IN_A, IN_B))).isEqualTo(XaAnswer.OK);
        assertThat(f.durability.flushed).contains(B.toString());
        assertThat(byOperator(true)).isEqualTo(XaAnswer.OK);
    }

    @Test
    void anIncompleteBranchCanOnlyBeRolledBack() {
        f.durability.failing.put(B.toString(), new InvalidTxnStateException("not open"));

        assertThat(f.world.get(prepare(IN_A, IN_B))).isEqualTo(XaAnswer.INCOMPLETE);
        assertThat(byOperator(true)).isEqualTo(XaAnswer.INCOMPLETE);
        assertThat(f.state().isInDoubt()).isTrue();
        assertThat(byOperator(false)).isEqualTo(XaAnswer.OK);
    }

    @Test
    void aTransactionThatLacksAPartitionGetsNoEarlyVote() {
        assertThat(f.world.get(prepare(IN_A, IN_B, new BranchContent.Offset("g", A, 7)))).isEqualTo(XaAnswer.ROLLED_BACK);
    }

    @Test
    void aTransactionThatLacksAPartitionAndItsOffsetsGetsNoEarlyVote() {
        BranchContent inThird = new BranchContent.Records(new Uuid(1, 3), 0, 0);

        assertThat(f.world.get(prepare(IN_A, IN_B, inThird, new BranchContent.Offset("g", A, 7)))).isEqualTo(XaAnswer.ROLLED_BACK);
    }
}
