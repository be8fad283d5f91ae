package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.log.PowerCutBroker.OFFSETS;
import static org.milena.broker.log.PowerCutBroker.T;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.milena.broker.transaction.BranchContent;
import org.milena.broker.transaction.BranchId;
import org.milena.broker.transaction.BranchRequest;
import org.milena.broker.transaction.XaAnswer;

/** The fsyncs that XA branches share, and that a power failure loses nothing for it. */
class BranchFsyncsTest {

    private final PowerCutBroker broker = new PowerCutBroker();

    private BranchRequest begin(String id) {
        return new BranchRequest(id, broker.init(id), (short) 0, new BranchId(1, new byte[] {(byte) id.charAt(0)}, new byte[] {2}), "crm");
    }

    private void send(BranchRequest branch, int sequence, String value) {
        assertThat(broker.send(T, branch.transactionalId(), branch.producerId(), sequence, value)).isTrue();
    }

    private void prepare(BranchRequest branch, BranchContent content) {
        assertThat(broker.call(() -> broker.coordinator().branches().prepare(branch, Set.of(content)))).isEqualTo(XaAnswer.OK);
    }

    private void prepare(BranchRequest branch, int lastSequence) {
        prepare(branch, new BranchContent.Records(broker.topicId(T), 0, lastSequence));
    }

    private void commit(BranchRequest branch) {
        assertThat(broker.call(() -> broker.coordinator().branches().decide(branch, true))).isEqualTo(XaAnswer.OK);
    }

    private void deliver(String id, long offset) {
        BranchRequest branch = begin(id);
        assertThat(broker.sendOffset(id, branch.producerId(), offset)).isTrue();
        prepare(branch, new BranchContent.Offset("g", T, offset));
        commit(branch);
    }

    private String state(String id) {
        return broker.call(() -> broker.coordinator().describe(List.of(id))).get(0).transactionState();
    }

    private void restartWithoutUnflushedBytes() {
        broker.powerCut(PrepareCrashTest.NOTHING);
        broker.start();
    }

    @Test
    void recordsThatAnotherBranchHasFlushedNeedNoFsync() {
        BranchRequest first = begin("a");
        BranchRequest second = begin("b");
        send(first, 0, "a");
        send(second, 0, "b");
        prepare(first, 0);
        send(begin("c"), 0, "c");
        long before = broker.fsyncs(T);
        prepare(second, 0);
        assertThat(broker.fsyncs(T)).isPositive().isEqualTo(before);

        restartWithoutUnflushedBytes();
        commit(first);
        commit(second);
        assertThat(broker.committed(T)).containsExactly("a", "b");
    }

    @Test
    void aRecordAfterTheLastFlushIsFlushed() {
        BranchRequest branch = begin("a");
        send(branch, 0, "flushed before");
        broker.flush(T);
        send(branch, 1, "last");
        prepare(branch, 1);

        restartWithoutUnflushedBytes();
        commit(branch);
        assertThat(broker.committed(T)).containsExactly("flushed before", "last");
    }

    @Test
    void theNextDeliveryFlushesTheMarkerOfAnOffset() {
        long before = broker.fsyncs(OFFSETS);
        deliver("a", 1);
        deliver("b", 2);
        deliver("c", 3);
        assertThat(broker.offset()).isEqualTo("3");
        assertThat(broker.fsyncs(OFFSETS)).isEqualTo(before + 3);
        assertThat(state("c")).as("until its marker is flushed").isEqualTo("PrepareCommit");

        broker.advance(1_000);
        assertThat(broker.fsyncs(OFFSETS)).isEqualTo(before + 4);
        assertThat(List.of(state("a"), state("b"), state("c"))).containsOnly("CompleteCommit");
    }

    @Test
    void anOffsetStaysCommittedWhenItsMarkerIsLost() {
        deliver("a", 1);
        broker.flush(PowerCutBroker.STATE);

        restartWithoutUnflushedBytes();
        broker.advance(1_000);
        assertThat(broker.offset()).isEqualTo("1");
    }
}
