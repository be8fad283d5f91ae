package org.milena.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.transaction.TransactionFixture.A;
import static org.milena.broker.transaction.TransactionFixture.B;
import static org.milena.broker.transaction.TransactionFixture.V0;
import static org.milena.broker.transaction.TransactionFixture.V2;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.testing.Logged;
import org.milena.broker.transaction.TransactionFixture.FakeMarkers.Marker;
import org.milena.broker.transaction.TransactionFixture.Producer;

/** Tests {@code kafka-transactions abort} for a transaction that its coordinator knows (protocol rule 15). */
class ClientMarkerWriterTest {

    private static final TopicPartition C = new TopicPartition("c", 0);

    private final TransactionFixture f = new TransactionFixture();
    private final Producer p = f.init();

    ClientMarkerWriterTest() {
        f.topicExists();
    }

    private CompletableFuture<Map<TopicPartition, Errors>> writeMarkers(Producer producer, int coordinatorEpoch, boolean commit,
                                                                 TopicPartition... partitions) {
        return f.coordinator.writeMarkers(producer.id(), producer.epoch(), coordinatorEpoch, commit, V0, Set.of(partitions));
    }

    private Errors abort(Producer producer, int coordinatorEpoch) {
        return f.world.get(writeMarkers(producer, coordinatorEpoch, false, A)).get(A);
    }

    @ParameterizedTest
    @ValueSource(shorts = {V0, V2})
    void theCoordinatorAbortsTheWholeTransactionAndFencesItsProducer(short version) {
        f.add(p, version, A, B);
        try (Logged logged = new Logged(TransactionCoordinatorShard.class.getName())) {
            assertThat(abort(p, 0)).isEqualTo(Errors.NONE);
            assertThat(logged.messages()).containsExactly("An operator aborted the transaction of id (producer 1000, epoch 0) in [a-0, b-1]");
        }
        assertThat(f.stateName()).isEqualTo(TransactionState.COMPLETE_ABORT);
        assertThat(f.markers.written).as("the coordinator's own markers").containsExactlyInAnyOrder(
                new Marker(A, p.id(), (short) 1, f.epoch(), false, V2), new Marker(B, p.id(), (short) 1, f.epoch(), false, V2));
        assertThat(f.add(p, version, A)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(f.end(p, true, version).error()).isIn(Errors.PRODUCER_FENCED, Errors.INVALID_TXN_STATE);
    }

    @Test
    void theResponseWaitsForTheMarkersOnlyUntilATimeout() {
        f.add(p, V2, A);
        f.markers.stalled = true;
        var first = writeMarkers(p, 0, false, A);
        var second = writeMarkers(p, 0, false, A);
        f.world.run();
        assertThat(first).isNotDone();
        f.markers.resume();
        assertThat(f.world.get(first)).containsEntry(A, Errors.NONE);
        assertThat(f.world.get(second).get(A)).as("a concurrent second request").isIn(Errors.NONE, Errors.CONCURRENT_TRANSACTIONS);

        f.add(p.plus(1), V2, A);
        f.markers.stalled = true;
        var stuck = writeMarkers(p.plus(1), f.epoch(), false, A);
        f.world.advance(1_000);
        assertThat(f.world.get(stuck)).as("the abort is decided").containsEntry(A, Errors.NONE);
        var again = writeMarkers(p.plus(1), f.epoch(), false, A);
        f.world.advance(1_000);
        assertThat(f.world.get(again)).as("the abort is already in progress").containsEntry(A, Errors.NONE);
    }

    @Test
    void aPartitionOutsideTheTransactionGetsTheClientsOwnMarker() {
        f.add(p, V2, A);
        assertThat(f.world.get(writeMarkers(p, 3, false, A, C))).isEqualTo(Map.of(A, Errors.NONE, C, Errors.NONE));
        assertThat(f.markers.written).containsExactlyInAnyOrder(new Marker(C, p.id(), p.epoch(), 3, false, V0),
                new Marker(A, p.id(), (short) 1, f.epoch(), false, V2));
    }

    /** The same request must abort nothing on the coordinator's broker, which leads only another partition of the transaction. */
    @Test
    void theRequestMustGoToThePartitionsLeader() {
        f.add(p, V2, A, B);
        f.markers.failing.put(A, new NotLeaderOrFollowerException("Broker 2 leads it"));
        assertThat(f.world.get(writeMarkers(p, 0, false, A))).isEqualTo(Map.of(A, Errors.NOT_LEADER_OR_FOLLOWER));
        assertThat(f.stateName()).isEqualTo(TransactionState.ONGOING);
        assertThat(f.world.get(writeMarkers(p, 0, false, A, C))).isEqualTo(Map.of(A, Errors.NOT_LEADER_OR_FOLLOWER, C, Errors.NONE));
    }

    @Test
    void aClientCannotCommitOrOverrideTheProducersCommit() {
        f.add(p, V2, A);
        assertThat(f.world.get(writeMarkers(p, 0, true, A))).containsEntry(A, Errors.CONCURRENT_TRANSACTIONS);
        f.markers.stalled = true;
        f.end(p, true, V2);
        assertThat(abort(p, 0)).as("it is being committed").isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        f.markers.resume();
        assertThat(f.markers.partitions(true)).containsExactly(A);
        assertThat(f.markers.partitions(false)).isEmpty();
    }

    @Test
    void aPreparedBranchCannotBeAborted() {
        f.add(p, V2, A);
        f.prepare(p, 1);
        assertThat(abort(p, 0)).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(f.recover(null)).hasSize(1);
    }

    @Test
    void aStaleProducerOrCoordinatorEpochAbortsNothing() {
        f.add(p, V2, A);
        f.end(p, true, V2);
        f.add(p.plus(1), V2, A);
        f.markers.written.clear();
        assertThat(abort(p, f.epoch())).as("the producer has a newer epoch").isEqualTo(Errors.INVALID_PRODUCER_EPOCH);
        f.markers.written.add(new Marker(A, p.id(), (short) 1, 5, true, V2));
        assertThat(abort(p.plus(1), 4)).as("the partition knows a newer coordinator").isEqualTo(Errors.TRANSACTION_COORDINATOR_FENCED);
        assertThat(f.stateName()).isEqualTo(TransactionState.ONGOING);
        assertThat(abort(p.plus(1), 5)).isEqualTo(Errors.NONE);
    }

    @Test
    void abortingAtTheMaximumEpochAllocatesANewProducerId() {
        f.given(f.idle(TransactionState.COMPLETE_COMMIT, 500, Short.MAX_VALUE - 1));
        Producer last = new Producer(Errors.NONE, 500, (short) (Short.MAX_VALUE - 1));
        f.add(last, V2, A);
        assertThat(abort(last, 0)).isEqualTo(Errors.NONE);
        assertThat(f.state().producerId()).isEqualTo(1_001);
    }
}
