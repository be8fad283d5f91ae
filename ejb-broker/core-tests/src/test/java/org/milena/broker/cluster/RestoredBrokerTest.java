package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.testing.Logged;

/** One broker comes back with older files. It was the last to stop and is the first to start, and the others must not lose their records to it. */
class RestoredBrokerTest {

    private static final String TOPIC = "orders";
    private static final Path LOGS = Path.of("/logs");

    private SimCluster cluster;
    private SimTopics topics;
    private SimNode restored;

    private void begin(int minInSync, String logDirs) {
        cluster = new SimCluster(new Random(1), 3, Map.of("min.insync.replicas", String.valueOf(minInSync), "log.dirs", logDirs));
        topics = new SimTopics(cluster);
        restored = cluster.node(3);
        topics.create(TOPIC, 1, 2, 3);
        topics.write(TOPIC, "früh");
    }

    private void stop(int broker) {
        cluster.node(broker).beginShutdown();
        cluster.world.advance(1_000);
        cluster.node(broker).shutDown();
        cluster.world.advance(4_000);
    }

    private void start(int broker) {
        cluster.node(broker).start();
        cluster.world.advance(5_000);
    }

    private SimulatedDisk backUpWhileStopped() {
        stop(3);
        SimulatedDisk backup = restored.backUp();
        start(3);
        return backup;
    }

    private void writeAndStopAll() {
        topics.write(TOPIC, "spät");
        List.of(1, 2, 3).forEach(this::stop);
    }

    private void assertNothingIsLost() {
        start(3);
        assertThat(topics.state(TOPIC).leader()).as("the leader while only the restored broker runs").isNegative();
        start(2);
        start(1);
        assertThat(topics.state(TOPIC).isr()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(cluster.nodes).allSatisfy(node ->
                assertThat(LogEntry.values(node.log(new TopicPartition(TOPIC, 0)), 2).values()).containsExactly("früh", "spät"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aBackupWithACleanShutdownMarker(int minInSync) {
        begin(minInSync, "/logs");
        SimulatedDisk backup = backUpWhileStopped();
        writeAndStopAll();
        restored.restore(LOGS, backup);

        try (Logged log = new Logged("org.milena.broker.controller.recovery.RestoredLogs")) {
            assertNothingIsLost();
            assertThat(log.messages()).singleElement().asString().contains("1 logs in [/logs] are older than the last run");
        }
    }

    @Test
    void aBackupThatTheSecondReleaseWrote() {
        begin(2, "/logs");
        SimulatedDisk backup = backUpWhileStopped();
        backup.delete(LOGS.resolve("milena-incarnation"));
        writeAndStopAll();
        restored.restore(LOGS, backup);

        assertNothingIsLost();
    }

    @ParameterizedTest(name = "the machine boots again: {0}")
    @ValueSource(booleans = {false, true})
    void aSnapshotOfTheRunningBroker(boolean reboots) {
        begin(2, "/logs");
        SimulatedDisk snapshot = restored.backUp();
        writeAndStopAll();
        restored.restore(LOGS, snapshot);
        if (reboots) {
            restored.reboot();
        }

        assertNothingIsLost();
    }

    @Test
    void oneOfTwoLogDirectories() {
        begin(2, "/logs,/other");
        topics.create("untouched", 1, 2, 3);
        Path directory = restored.log(new TopicPartition(TOPIC, 0)).directory().path();
        SimulatedDisk backup = backUpWhileStopped();
        writeAndStopAll();
        restored.restore(directory, backup);

        start(3);
        assertThat(topics.state("untouched").leader()).as("the leader of a partition in the other directory").isEqualTo(3);
        stop(3);
        assertNothingIsLost();
    }

    @ParameterizedTest(name = "restored rather than removed: {0}")
    @ValueSource(booleans = {false, true})
    void onePartitionDirectory(boolean isRestored) {
        begin(2, "/logs");
        SimulatedDisk backup = isRestored ? backUpWhileStopped() : new SimulatedDisk();
        writeAndStopAll();
        restored.restore(LOGS.resolve(TOPIC + "-0"), backup);

        assertNothingIsLost();
    }

    /** The others may lack acknowledged records, and the directory may only have been moved, so an operator decides. */
    @Test
    void theOnlyInSyncReplicaIsRemoved() {
        begin(1, "/logs");
        writeAndStopAll();
        restored.restore(LOGS.resolve(TOPIC + "-0"), new SimulatedDisk());

        try (Logged log = new Logged("org.milena.broker.controller")) {
            List.of(3, 1, 2).forEach(this::start);
            assertThat(topics.state(TOPIC).leader()).isNegative();
            assertThat(log.messages()).anyMatch(message -> message.startsWith("No log directory holds 1 in-sync replica(s)"))
                    .anyMatch(message -> message.contains("(orders-0): the broker of their last in-sync replica is online but does not have"));
        }
        assertThat(LogEntry.values(cluster.node(1).log(new TopicPartition(TOPIC, 0)), 2).values()).containsExactly("früh", "spät");
    }

    @Test
    void aSnapshotWithTheRunningProcessInIt() {
        begin(2, "/logs");
        restored.hang();
        for (int i = 0; i < 30; i++) { // what the process did after the snapshot, and has forgotten
            cluster.store.heartbeat(3, restored.topics.incarnation());
        }
        restored.resume();
        cluster.world.advance(2_000);
        assertThat(topics.state(TOPIC).isr()).containsExactlyInAnyOrder(1, 2);

        topics.write(TOPIC, "spät");
        restored.shutDown();
        try (Logged log = new Logged("org.milena.broker.controller.recovery.RestoredLogs")) {
            start(3);
            assertThat(log.messages()).hasSize(1);
        }
        assertThat(topics.state(TOPIC).isr()).containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void aTopicThatWasRecreatedSinceTheBackupIsCopiedAndTheOldLogIsKept() {
        begin(2, "/logs");
        SimulatedDisk backup = backUpWhileStopped();
        topics.delete(TOPIC);
        topics.create(TOPIC, 1, 2, 3);
        topics.write(TOPIC, "früh");
        writeAndStopAll();
        restored.restore(LOGS, backup);

        assertNothingIsLost();
        assertThat(restored.disk().list(LOGS)).filteredOn(path -> path.toString().endsWith("-stray")).hasSize(1);
    }

    @ParameterizedTest(name = "killed: {0}")
    @ValueSource(booleans = {false, true})
    void aBrokerWithItsOwnFilesLeadsAlone(boolean isKilled) {
        begin(2, "/logs");
        topics.write(TOPIC, "spät");
        stop(1);
        stop(2);
        if (isKilled) {
            restored.kill();
        } else {
            stop(3);
            restored.disk().delete(LOGS.resolve("milena-incarnation")); // as at the upgrade from 0.2
        }

        start(3);
        assertThat(topics.state(TOPIC).leader()).isEqualTo(3);
    }
}
