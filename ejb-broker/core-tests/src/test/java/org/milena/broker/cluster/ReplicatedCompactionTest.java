package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.AppendOrigin;
import org.milena.broker.log.Disk;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.log.TransactionEnd;
import org.milena.broker.replication.Partition;

/** Deleted keys and aborted records do not come back with a replica that missed a compaction. */
class ReplicatedCompactionTest {

    private static final String TOPIC = "customers";
    private static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    private static final long PRODUCER = 7;

    private final SimCluster cluster = new SimCluster(new Random(1), 3, Map.of());
    private final SimTopics topics = new SimTopics(cluster);
    private final SimNode late = cluster.node(3);

    @BeforeEach
    void createTopic() {
        topics.create(TOPIC, SimChangelog.CONFIGS, 1, 2, 3);
        write("müller", "personal data");
    }

    private SimpleRecord record(String key, String value) {
        return new SimpleRecord(cluster.world.millis(), Utils.utf8(key), value == null ? null : Utils.utf8(value));
    }

    private void write(String key, String value) {
        topics.write(TOPIC, record(key, value));
    }

    private void writeInTransaction(int epoch, String key) {
        Partition leader = topics.leader(TOPIC);
        leader.append(MemoryRecords.withTransactionalRecords(Compression.NONE, PRODUCER, (short) epoch, 0, record(key, "1 €")).buffer(),
                AppendOrigin.CLIENT, -1, leader.log().expectTransaction(PRODUCER, (short) epoch, 0, false), error -> { });
        cluster.world.advance(200);
    }

    private void endTransaction(int epoch, boolean commit) {
        topics.leader(TOPIC).endTransaction(new TransactionEnd(PRODUCER, (short) epoch, 0, commit, (short) 1), false, error -> { });
        cluster.world.advance(200);
    }

    /** Often enough for tombstones and markers to get a delete horizon and to pass it. */
    private void compact() {
        for (int round = 0; round < 5; round++) {
            write("filler", "last");
            cluster.nodes.stream().filter(SimNode::isResponsive).forEach(SimNode::compact);
        }
    }

    private void kill() {
        late.kill();
        cluster.world.advance(5_000);
    }

    private void restart() {
        late.start();
        cluster.world.advance(5_000);
        assertThat(topics.state(TOPIC).isr()).containsExactlyInAnyOrder(1, 2, 3);
    }

    private static List<LogEntry> tombstones(PartitionLog log) {
        return LogEntry.read(log, 0, log.logEndOffset()).stream().filter(entry -> entry.value() == null).toList();
    }

    @Test
    void tombstonesAndMarkersWaitForAnOfflineReplica() {
        writeInTransaction(0, "aborted");
        kill();
        write("müller", null);
        endTransaction(0, false);
        writeInTransaction(1, "committed");
        endTransaction(1, true);
        compact();
        assertThat(LogEntry.values(cluster.node(1).log(PARTITION), 100).values()).as("compacted meanwhile").doesNotContain("personal data");

        restart();
        assertThat(cluster.nodes).allSatisfy(node ->
                assertThat(CommittedTable.of(node.log(PARTITION), 0)).isEqualTo(Map.of("committed", "1 €", "filler", "last")));

        compact();
        assertThat(cluster.nodes).as("with all replicas in the ISR").allSatisfy(node -> assertThat(tombstones(node.log(PARTITION))).isEmpty());
    }

    @Test
    void aReplicaFromAnOldBackupIsCopiedAgain() {
        SimulatedDisk backup = late.backUp();
        cluster.world.advance(5_000);
        write("müller", null);
        compact();
        assertThat(tombstones(cluster.node(1).log(PARTITION))).isEmpty();
        kill();
        late.restore(Path.of("/logs"), backup);
        cluster.isolate(3);
        late.start(); // finds the backup, and stops before it has fetched anything
        kill();
        cluster.heal();

        restart();

        assertThat(CommittedTable.of(late.log(PARTITION), 0)).isEqualTo(Map.of("filler", "last"));
    }

    @Test
    void aTombstoneThatWasNotFlushedIsNotMissedAfterAPowerCut() {
        SimulatedDisk flushed = late.backUp();
        write("müller", null);
        compact();
        kill();
        late.restore(Path.of("/logs", PARTITION.toString()), flushed);
        late.reboot();

        restart();

        assertThat(CommittedTable.of(late.log(PARTITION), 0)).isEqualTo(Map.of("filler", "last"));
    }

    @Test
    void aFollowerKeepsTheLogStartOffsetThatItHasCompactedBy() {
        topics.write(TOPIC, record("meier", "deleted"), record("schulz", "kept"));
        topics.leader(TOPIC).log().advanceLogStart(2);
        compact();
        kill();

        late.start();

        assertThat(late.log(PARTITION).logStartOffset()).isEqualTo(2);
    }

    @Test
    void aPowerCutLeavesNoHoleInACompactedReplica() throws IOException {
        compact();
        long lost = late.log(PARTITION).logEndOffset();
        write("müller", null);
        write("meier", "other data");
        kill();
        try (Disk.Handle segment = late.disk().open(Path.of("/logs", PARTITION.toString(), "%020d.log".formatted(lost)), Disk.Mode.WRITE)) {
            segment.truncate(0); // the next segment has reached the disk, and this one has not
        }
        late.reboot();

        restart();

        assertThat(CommittedTable.of(late.log(PARTITION), 0)).isEqualTo(Map.of("filler", "last", "meier", "other data"));
    }

    @Test
    void aReplicaThatCopiedACompactedLogRecoversAfterACrash() {
        late.loseDisk();
        cluster.world.advance(5_000);
        write("müller", "new data");
        write("meier", "other data");
        compact();
        restart();
        long end = late.log(PARTITION).logEndOffset();

        kill();
        late.start();

        assertThat(late.log(PARTITION).logEndOffset()).isEqualTo(end);
    }
}
