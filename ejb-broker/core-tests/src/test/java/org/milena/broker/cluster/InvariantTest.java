package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.LogEntry.Kind;

/**
 * Tests that each check of the simulation can fail: by injecting more faults than a cluster tolerates, or by reporting the state of a faulty broker.
 */
class InvariantTest {

    private static final long PRODUCER = 7;

    private final TransactionHistory transactions = new TransactionHistory();
    private final PartitionHistory left = new PartitionHistory(new TopicPartition("left", 0), transactions);
    private final PartitionHistory right = new PartitionHistory(new TopicPartition("right", 0), transactions);

    private static LogEntry plain(long offset, String value) {
        return new LogEntry(offset, 0, 0, Kind.PLAIN, -1, -1, -1, value);
    }

    private static LogEntry produced(long offset, Kind kind, int epoch, int sequence) {
        return new LogEntry(offset, 0, 0, kind, PRODUCER, epoch, sequence, "");
    }

    private static void assertViolates(int invariant, String message, ThrowingCallable observation) {
        assertThatThrownBy(observation).hasMessageStartingWith("Invariant " + invariant + " is broken").hasMessageContaining(message);
    }

    private static ReplicationSimulation withoutFaults() {
        ReplicationSimulation simulation = new ReplicationSimulation(1, false);
        IntStream.range(0, 100).forEach(step -> simulation.runClients(20));
        return simulation;
    }

    @Test
    void detectsRecordsLostByAPowerCutOfAllBrokers() {
        ReplicationSimulation simulation = withoutFaults();
        simulation.cluster.nodes.forEach(node -> node.powerCut(simulation.cluster.random));
        simulation.faults.repairAll();
        assertViolates(1, "", simulation::finish);
    }

    @Test
    void detectsAClusterThatMakesNoProgress() {
        ReplicationSimulation simulation = withoutFaults();
        simulation.cluster.nodes.forEach(SimNode::hang);
        assertViolates(12, "waited in vain", simulation::finish);
    }

    @Test
    void detectsChangedMissingOrPrematurelyAcknowledgedRecords() {
        left.onCommitted(plain(0, "a"));
        assertViolates(1, "and now has", () -> left.onCommitted(plain(0, "b")));
        assertViolates(1, "0 of 1 committed records", () -> left.onLeader(1, 0, 0));
        assertViolates(1, "was acknowledged", () -> left.onAcknowledged(1, "b"));
    }

    @Test
    void detectsOffsetGapsAndDecreasingOffsets() {
        assertViolates(2, "gap", () -> left.onCommitted(plain(1, "a")));
        left.onLeaderOffsets(0, 5, 3);
        assertViolates(2, "goes back", () -> left.onLeaderOffsets(1, 4, 3));
        assertViolates(2, "goes back", () -> left.onLeaderOffsets(1, 5, 2));
    }

    @Test
    void detectsReadsOfUncommittedOpenOrAbortedRecords() {
        LogEntry record = produced(0, Kind.TRANSACTIONAL, 0, 0);
        assertViolates(3, "not committed", () -> left.onFetched(record));
        left.onCommitted(record);
        assertViolates(3, "shows", () -> transactions.onFetched(record, false));
        left.onCommitted(produced(1, Kind.ABORT, 1, -1));
        assertViolates(3, "shows", () -> transactions.onFetched(record, false));
    }

    @Test
    void detectsDuplicateOrOutOfOrderBatches() {
        left.onCommitted(produced(0, Kind.PLAIN, 0, 0));
        assertViolates(4, "after", () -> left.onCommitted(produced(1, Kind.PLAIN, 0, 0)));
        assertViolates(4, "after", () -> right.onCommitted(produced(0, Kind.PLAIN, 0, 1)));
    }

    @Test
    void detectsPartialCommitsAndRecordsAfterTheMarker() {
        List.of(left, right).forEach(partition -> partition.onCommitted(produced(0, Kind.TRANSACTIONAL, 0, 0)));
        transactions.onCommitRequested(PRODUCER, 0, 42);
        left.onCommitted(produced(1, Kind.COMMIT, 1, -1));
        assertViolates(5, "committed and aborted", () -> right.onCommitted(produced(1, Kind.ABORT, 1, -1)));
        assertViolates(5, "group's offset", () -> transactions.checkGroupOffset(41));
        assertViolates(5, "late", () -> left.onCommitted(produced(2, Kind.TRANSACTIONAL, 0, 1)));
    }

    @Test
    void detectsUnrequestedCommitsAndOverlappingTransactions() {
        left.onCommitted(produced(0, Kind.TRANSACTIONAL, 0, 0));
        assertViolates(5, "begins within", () -> left.onCommitted(produced(1, Kind.TRANSACTIONAL, 1, 0)));
        assertViolates(5, "nobody asked", () -> left.onCommitted(produced(2, Kind.COMMIT, 2, -1)));
    }

    @Test
    void detectsTwoLeadersInOneEpochAndTruncationOfCommittedRecords() {
        left.onLeader(1, 3, 0);
        assertViolates(6, "in epoch 3", () -> left.onLeader(2, 3, 0));
        assertViolates(6, "truncated", () -> left.onLogEndOffset(5, 4));
    }

    @Test
    void detectsTwoOwnersOfAPartitionAndZombieCommits() {
        OwnershipHistory owners = new OwnershipHistory();
        owners.onAssigned(0, 1, "a");
        assertViolates(7, "own partition 0", () -> owners.onAssigned(0, 1, "b"));
        owners.onAssigned(0, 2, "b");
        assertViolates(7, "zombie", owners.onCommitSent(0, 1, "a")::run);
    }
}
