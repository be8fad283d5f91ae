package org.milena.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.transaction.TransactionFixture.A;
import static org.milena.broker.transaction.TransactionFixture.B;
import static org.milena.broker.transaction.TransactionFixture.ID;
import static org.milena.broker.transaction.TransactionFixture.MANAGER;
import static org.milena.broker.transaction.TransactionFixture.V0;
import static org.milena.broker.transaction.TransactionFixture.V2;
import static org.milena.broker.transaction.TransactionFixture.initRequest;
import static org.milena.broker.transaction.TransactionFixture.xid;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.Restore;
import org.milena.broker.testing.RestoredImages;
import org.milena.broker.transaction.TransactionFixture.Producer;

/** The transaction coordinator of a cluster that was restored from a recovery point, with producers and transaction managers that have survived. */
class RestoredTransactionsTest {

    private final TransactionFixture f = new TransactionFixture();

    private void restore(Map<Restore.Branch, Boolean> outcomes) {
        f.resign();
        f.image = RestoredImages.of(f.image, TransactionTopic.NAME, f.epoch(), outcomes);
        f.restart();
        f.world.advance(1);
    }

    private void failOver() {
        f.resign();
        f.restart();
        f.world.advance(1);
    }

    private Producer prepared() {
        Producer producer = f.init();
        f.add(producer, V2, A, B);
        assertThat(f.prepare(producer, 1)).isEqualTo(XaAnswer.OK);
        return producer;
    }

    /** The original cluster may have raised the producer's epoch after the point. */
    private void assertFenced(Producer survivor) {
        for (Producer later : List.of(survivor, survivor.plus(1), survivor.plus(2), survivor.plus(50))) {
            for (short version : new short[] {V0, V2}) {
                assertThat(f.add(later, version, A)).isEqualTo(Errors.PRODUCER_FENCED);
                assertThat(f.end(later, true, version).error()).isEqualTo(Errors.PRODUCER_FENCED);
            }
            assertThat(f.admit(later, false, A)).containsExactly(Map.entry(A, Errors.PRODUCER_FENCED));
            assertThat(f.init(initRequest(ID, later.id(), later.epoch())).error()).isEqualTo(Errors.PRODUCER_FENCED);
        }
    }

    private void assertSuccessorWorks(Producer survivor) {
        Producer successor = f.init();
        assertThat(successor.error()).isEqualTo(Errors.NONE);
        assertThat(successor.id()).isNotEqualTo(survivor.id());
        assertThat(f.add(successor, V2, B)).isEqualTo(Errors.NONE);
        failOver();
        assertThat(f.init(initRequest(ID, survivor.id(), survivor.epoch())).error()).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(f.end(successor, true, V2).error()).as("a later load leaves it alone").isEqualTo(Errors.NONE);
    }

    @ParameterizedTest
    @ValueSource(shorts = {V0, V2})
    void anOpenTransactionIsAbortedAtOnce(short version) {
        Producer survivor = f.init();
        f.add(survivor, version, A, B);
        restore(Map.of());

        assertThat(f.markers.partitions(false)).containsOnly(A, B);
        assertThat(f.stateName()).isEqualTo(TransactionState.COMPLETE_ABORT);
        assertFenced(survivor);
        failOver();
        assertFenced(survivor);
        assertSuccessorWorks(survivor);
    }

    /** With transaction version 1, the commit of a lost transaction would pass for a retry of the last one. */
    @ParameterizedTest
    @CsvSource({"0,", "0,true", "0,false", "2,true", "2,false"})
    void theProducerOfAnIdleIdIsFenced(short version, Boolean lastOutcome) {
        Producer survivor = f.init();
        if (lastOutcome != null) {
            f.add(survivor, version, A);
            f.end(survivor, lastOutcome, version);
            f.world.run();
        }
        int appends = f.log.appends();
        restore(Map.of());

        assertFenced(survivor);
        assertThat(f.log.appends()).isEqualTo(appends);
        assertSuccessorWorks(survivor);
    }

    @ParameterizedTest
    @ValueSource(shorts = {V0, V2})
    void aDecidedTransactionFinishesAndItsProducerStaysFenced(short version) {
        Producer survivor = f.init();
        f.add(survivor, version, A, B);
        f.markers.stalled = true;
        f.end(survivor, true, version);
        restore(Map.of());
        assertFenced(survivor);

        f.markers.resume();
        assertThat(f.markers.partitions(true)).containsOnly(A, B);
        failOver();
        assertThat(f.stateName()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertFenced(survivor);
        assertSuccessorWorks(survivor);
    }

    @Test
    void anAbortThatNeedsAProducerIdIsRetried() {
        f.given(f.idle(TransactionState.EMPTY, 5, Short.MAX_VALUE - 1).withPartitions(Set.of(A), V2, f.world.millis()));
        f.noProducerIds = true;
        restore(Map.of());
        assertThat(f.end(new Producer(Errors.NONE, 5, (short) (Short.MAX_VALUE - 1)), true, V2).error()).isEqualTo(Errors.PRODUCER_FENCED);

        f.noProducerIds = false;
        f.world.advance(f.config.timeoutCheckIntervalMs());
        assertThat(f.stateName()).isEqualTo(TransactionState.COMPLETE_ABORT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPreparedBranchGetsItsOriginalOutcome(boolean commit) {
        Producer survivor = prepared();
        restore(Map.of(new Restore.Branch(survivor.id(), survivor.epoch()), commit));

        assertThat(f.markers.partitions(commit)).containsOnly(A, B);
        assertThat(f.markers.partitions(!commit)).isEmpty();
        failOver();
        assertThat(f.recover(null)).isEmpty();
        assertThat(f.decide(survivor, 1, commit)).isEqualTo(XaAnswer.OK);
        assertFenced(survivor);
        assertSuccessorWorks(survivor);
    }

    @Test
    void aBranchWithoutAnOutcomeWaitsForAnOperator() {
        Producer survivor = prepared();
        restore(Map.of(new Restore.Branch(survivor.id(), survivor.plus(1).epoch()), true));
        failOver();
        f.world.advance(2 * ShardBranches.LONG_IN_DOUBT_MS);

        assertThat(f.recover(MANAGER)).isEmpty();
        assertThat(f.init().error()).as("the connector's cleanup").isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(f.markers.written).isEmpty();
        assertThat(f.recover(null)).hasSize(1);
        assertThat(f.world.get(f.coordinator.branches().inDoubt()).branches()).isEqualTo(1);
        assertThat(f.world.get(f.coordinator.observeUnfinished()).branches()).hasSize(1);
        assertThat(f.world.get(f.coordinator.branches().promisedProducers())).containsExactly(survivor.id());

        assertThat(f.heuristic(survivor, 1, true)).isEqualTo(XaAnswer.OK);
        f.world.run();
        assertThat(f.markers.partitions(true)).containsOnly(A, B);
        assertThat(f.recover(MANAGER)).as("so that a transaction manager can forget it").hasSize(1);
        assertThat(f.forget(survivor, 1)).isEqualTo(XaAnswer.OK);
        failOver();
        assertThat(f.recover(null)).isEmpty();
        assertFenced(survivor);
        assertSuccessorWorks(survivor);
    }

    @Test
    void aTransactionManagerCompletesABranchThatItNames() {
        Producer survivor = prepared();
        restore(Map.of());

        assertThat(f.world.get(f.coordinator.branches().recover(MANAGER, Set.of(xid(2))))).isEmpty();
        assertThat(f.world.get(f.coordinator.branches().recover(MANAGER, Set.of(xid(1))))).hasSize(1);
        assertThat(f.decide(survivor, 1, true)).isEqualTo(XaAnswer.OK);
        f.world.run();
        assertThat(f.markers.partitions(true)).containsOnly(A, B);
    }

    @Test
    void aBranchStaysHiddenOnItsWayToAnotherBroker() {
        prepared();
        restore(Map.of());
        List<TransactionRecord> sent = CoordinatorMessages.transactions(CoordinatorMessages.response(List.of(f.recover(null).get(0).record())));
        assertThat(RecoveredBranch.of(sent.get(0)).isHiddenFromRecovery()).isTrue();
    }

    @Test
    void aBranchThatIsPreparedAfterTheRestoreIsRecovered() {
        f.init();
        restore(Map.of());
        prepared();
        failOver();
        assertThat(f.recover(MANAGER)).hasSize(1);
    }

    @Test
    void outcomesAreTheFirstDecisionsAfterTheCut() {
        Producer first = prepared();
        TransactionMetadata vote = f.state();
        f.decide(first, 1, false);
        f.world.run();
        TransactionMetadata rolledBack = f.state();
        f.add(first.plus(1), V2, A);
        f.prepare(first.plus(1), 2);
        f.decide(first.plus(1), 2, true);

        BranchOutcomes outcomes = new BranchOutcomes();
        outcomes.add(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[] {0, 9}, new byte[] {1})).buffer());
        List.of(vote, rolledBack, f.state()).forEach(state -> outcomes.add(batch(state)));
        assertThat(outcomes.outcomes()).containsExactly(Map.entry(new Restore.Branch(first.id(), first.epoch()), false));
    }

    private static ByteBuffer batch(TransactionMetadata state) {
        TransactionRecord record = new TransactionRecord(ID, state);
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(record.encodeKey(), record.encodeValue())).buffer();
    }
}
