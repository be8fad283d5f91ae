package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.replication.Partition;

/** A live leader that has missed its replacement must stop trusting its log end before its successor commits a record. */
class HandoverTest {

    private static final long STEP_MS = 10;

    private final SimCluster cluster = new SimCluster(new Random(1), 3);
    private SimNode controller;
    private SimNode former;
    private SimNode successor;

    @BeforeEach
    void create() {
        cluster.world.advance(2_000);
        controller = cluster.node(cluster.controllerId());
        former = cluster.node(controller.id % 3 + 1);
        successor = cluster.node(former.id % 3 + 1);
        CreatableTopic topic = new CreatableTopic().setName("orders").setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(List.of(former.id, successor.id, controller.id)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(topic);
        controller.topics.createTopics(request);
        cluster.world.advance(1_000);
    }

    @Test
    void aHealthyLeaderHandsOverAtOnce() {
        reassign(successor.id, controller.id);

        assertThat(awaitCommitOfSuccessor()).isLessThan(Membership.MIN_SESSION_TIMEOUT_MS / 3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReassignmentWaitsForALeaderWithoutTheDatabase(boolean keepsAFollower) {
        former.setStoreUnreachable(true);
        reassign(keepsAFollower ? new Integer[] {successor.id, controller.id} : new Integer[] {successor.id});

        assertThatLeaseEndsBeforeCommit();
    }

    @Test
    void heartbeatsDoNotRenewTheLeaseOfALeaderThatAppliesNoMetadata() {
        CompletableFuture<Void> whileItsThreadIsBusy = CompletableFuture.runAsync(() -> {
            reassign(successor.id, controller.id);
            assertThatLeaseEndsBeforeCommit();
        }, former.metadataThread);
        cluster.world.advance(STEP_MS);

        assertThat(whileItsThreadIsBusy).isCompleted();
    }

    @Test
    void aSecondSuccessorWaitsToo() {
        former.setStoreUnreachable(true);
        reassign(controller.id, successor.id);
        reassign(successor.id);

        assertThatLeaseEndsBeforeCommit();
    }

    /** The simulation's replica.lag.time.max.ms is shorter than the lease. */
    @Test
    void anElectionKeepsTheFormerLeaderInTheIsrUntilItsLeaseHasRunOut() {
        reassign(successor.id, former.id, controller.id);
        cluster.world.advance(1_000);
        former.setStoreUnreachable(true);
        send(SimAdmin.uncleanElection("orders").setElectionType(ElectionType.PREFERRED.value));

        assertThatLeaseEndsBeforeCommit();
    }

    private void reassign(Integer... replicas) {
        send(SimAdmin.reassignment("orders", List.of(replicas)));
    }

    private void send(ApiMessage request) {
        controller.sendRequest(request);
        cluster.world.advance(STEP_MS);
    }

    private void assertThatLeaseEndsBeforeCommit() {
        assertThat(awaitCommitOfSuccessor()).isLessThan(Membership.MIN_SESSION_TIMEOUT_MS + 1_500);
        Partition stale = former.replicas.partition("orders", 0);
        assertThatThrownBy(stale::ensureLogEndIsCurrent).isInstanceOf(NotLeaderOrFollowerException.class);
    }

    /** Returns the simulated milliseconds that it took. */
    private long awaitCommitOfSuccessor() {
        AtomicBoolean isCommitted = new AtomicBoolean();
        long waitedMs = 0;
        for (; !isCommitted.get() && waitedMs < 10_000; waitedMs += STEP_MS) {
            Partition leader = successor.replicas.led("orders", 0);
            if (leader != null && leader.isLeading()) {
                leader.append(MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1])).buffer(), AppendOrigin.CLIENT, -1,
                        error -> isCommitted.compareAndSet(false, error == null));
            }
            cluster.world.advance(STEP_MS);
        }
        return waitedMs;
    }
}
