package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.cluster.SimTieredTopic.KEEP_LOCAL;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.cluster.SimBucket.Call;
import org.milena.broker.cluster.SimBucket.Outcome;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.log.Disk;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.remote.RemoteProblem.Kind;

/** What leaders upload, and when replicas delete it from their disks. */
class TieredUploadsTest {

    /** KAFKA-16511 and KAFKA-16890: objects that overlapped after an election were never deleted, or kept a new replica from starting. */
    @Test
    void aNewLeaderContinuesAtTheTieredEndInsideItsSegment() {
        SimTieredTopic topic = new SimTieredTopic(SimTieredTopic.start(3, Map.of()), "t").create(KEEP_LOCAL, List.of(1, 2));
        topic.write("a", "b");
        topic.roll(1);
        topic.write("c");
        topic.roll(2);
        topic.awaitUploaded(2);
        topic.cluster().node(1).kill();
        topic.awaitUploaded(3);
        assertThat(topic.remoteRanges()).containsExactly("0-1", "2-2");

        new SimAdmin(topic.cluster()).reassign("t", 3);
        topic.awaitLeader(3);
        assertThat(topic.log().localStartOffset()).as("the new replica has copied nothing").isEqualTo(3);
        assertThat(topic.consume()).containsExactly("a", "b", "c");
        topic.deleteRecords(3);
        topic.await("the deletion of all objects", () -> topic.remoteRanges().isEmpty() && topic.objects().unneeded().isEmpty());
    }

    @Test
    void aFollowerKeepsASegmentUntilAllOfItIsUploaded() {
        SimTieredTopic topic = SimTieredTopic.on(2, KEEP_LOCAL);
        topic.write("a");
        topic.roll(1);
        topic.write("b");
        topic.awaitUploaded(1);
        topic.bucket().when(Call::createsSegment, Outcome.FAILS);
        topic.set("local.retention.ms", "1");
        topic.advance(5_000);
        assertThat(topic.logs()).extracting(PartitionLog::localStartOffset).containsExactly(1L, 0L);
        assertThat(topic.awaitProblem(1, Kind.BUCKET).message()).contains("does not respond");
    }

    /** KAFKA-15388: the offsets of a topic that was once compacted have gaps, also at the ends of segments. */
    @Test
    void historyThatWasCompactedIsReadAcrossItsGaps() {
        SimTieredTopic topic = compactedOverTwoEpochs();
        enableTiering(topic);
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("a", "c", "e");
        assertThat(SimTieredTopic.entries(topic.fetch(1))).first().extracting(LogEntry::value).isEqualTo("c");
    }

    /** A replica that has copied a compacted log lacks the first records of an epoch, so that epoch begins later in its history. */
    @Test
    void aReplicaThatCopiedCompactedHistoryDoesNotTakeItForDiverged() {
        SimTieredTopic topic = compactedOverTwoEpochs();
        new SimAdmin(topic.cluster()).reassign("t", 1, 2);
        topic.await("the copy", topic.cluster()::isInSync);
        enableTiering(topic);
        topic.awaitEmptyDisks();
        List<String> uploaded = topic.remoteRanges();
        topic.cluster().node(1).kill();
        topic.awaitLeader(2);
        topic.archive("f");
        assertThat(topic.remoteRanges()).startsWith(uploaded.toArray(String[]::new));
        assertThat(topic.consume()).containsExactly("a", "c", "e", "f");
    }

    /** Offsets 0, 3 and 4 remain. The second epoch begins at 2. */
    private static SimTieredTopic compactedOverTwoEpochs() {
        SimTieredTopic topic = new SimTieredTopic(SimTieredTopic.start(3, Map.of()), "t").create(Map.of("remote.storage.enable", "false",
                "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0"), List.of(1));
        topic.write(new SimpleRecord(Utils.utf8("kept"), Utils.utf8("a")));
        topic.write(new SimpleRecord(Utils.utf8("key"), Utils.utf8("replaced")));
        topic.roll(1);
        topic.cluster().node(1).kill();
        topic.advance(10_000);
        topic.cluster().node(1).start();
        topic.advance(2_000); // Compaction waits until the broker knows that no replica can confirm its last batches.
        topic.write(new SimpleRecord(Utils.utf8("key"), Utils.utf8("b")));
        topic.write(new SimpleRecord(Utils.utf8("key"), Utils.utf8("c")));
        topic.write(new SimpleRecord(Utils.utf8("last"), Utils.utf8("e")));
        topic.roll(1);
        assertThat(topic.cluster().node(1).compact()).isTrue();
        assertThat(LogEntry.values(topic.log(), 5)).containsOnlyKeys(0L, 3L, 4L);
        return topic;
    }

    private static void enableTiering(SimTieredTopic topic) {
        new SimAdmin(topic.cluster()).set(ConfigResource.Type.TOPIC, "t", Map.of("cleanup.policy", "delete", "remote.storage.enable", "true"));
    }

    /** KAFKA-15047: the active segment of a partition without traffic was never uploaded. */
    @Test
    void aQuietSegmentRollsWhenTheLocalRetentionEnds() {
        SimTieredTopic topic = SimTieredTopic.on(2, Map.of("local.retention.ms", "10000"));
        topic.write("a");
        topic.advance(9_000);
        assertThat(topic.remoteRanges()).isEmpty();
        topic.advance(3_000);
        assertThat(topic.remoteRanges()).containsExactly("0-0");
        assertThat(topic.logs()).extracting(PartitionLog::size).containsExactly(0L, 0L);
    }

    /** KAFKA-20609: a timestamp in the future kept an uploaded segment on the disk. */
    @Test
    void aTimestampInTheFutureKeepsNoSegmentOnTheDisk() {
        SimTieredTopic topic = SimTieredTopic.on(2, Map.of());
        topic.write(new SimpleRecord(topic.cluster().world.millis() + 3_000_000, Utils.utf8("early")));
        topic.advance(3_000);
        assertThat(topic.logs()).extracting(PartitionLog::localStartOffset).containsExactly(1L, 1L);
        assertThat(topic.consume()).containsExactly("early");
    }

    @ParameterizedTest
    @EnumSource(names = {"REPEATED", "RESPONSE_LOST"})
    void aManifestThatIsTakenOrTimesOutMayBeTheLeadersOwn(Outcome outcome) {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.bucket().when(Call::createsManifest, outcome);
        topic.archive("a");
        topic.archive("b");
        assertThat(topic.remoteRanges()).containsExactly("0-0", "1-1");
        assertThat(topic.bucket().calls).filteredOn(Call::createsSegment).as("nothing is uploaded twice").hasSize(2);
        assertThat(topic.consume()).containsExactly("a", "b");
    }

    @Test
    void anOpenTransactionStopsTheUploadsAndIsReported() {
        SimTieredTopic topic = new SimTieredTopic(SimTieredTopic.start(3, Map.of("transaction.max.timeout.ms", "60000")), "t")
                .create(Map.of(), List.of(1));
        topic.archive("before");
        SimTransaction.begin(topic, "undecided");
        topic.cluster().node(3).kill(); // Without its coordinator the transaction outlasts its timeout, as a branch in doubt does.
        topic.write("after");
        topic.roll(1);
        topic.advance(55_000);
        assertThat(topic.problem(1)).isEmpty();
        assertThat(topic.awaitProblem(1, Kind.TRANSACTION).message()).contains("open at offset 1 of t-0");
        assertThat(topic.remoteRanges()).containsExactly("0-0");

        topic.cluster().node(3).start();
        topic.awaitUploaded(3);
        topic.await("the end of the alert", () -> topic.problem(1).isEmpty());
        assertThat(topic.consume()).containsExactly("before", "after");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aDamagedLocalSegmentIsUploadedByAnotherLeaderOrDeleted(int replicas) throws IOException {
        SimTieredTopic topic = SimTieredTopic.on(replicas, KEEP_LOCAL);
        topic.write("a");
        SimulatedDisk disk = topic.cluster().node(1).disk();
        Path segment = Path.of("/logs/t-0/00000000000000000000.log");
        try (Disk.Handle file = disk.open(segment, Disk.Mode.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {1, 2}), disk.size(segment) - 2);
        }
        topic.roll(1);
        assertThat(topic.awaitProblem(1, Kind.LOG).message()).contains("not uploaded until it is repaired");

        if (replicas == 1) {
            topic.deleteRecords(1);
        } else {
            topic.awaitLeader(2);
        }
        topic.write("b");
        topic.set("local.retention.ms", "1");
        topic.awaitEmptyDisks();
        topic.await("the end of the alert", () -> topic.problem(1).isEmpty());
        assertThat(topic.consume()).isEqualTo(replicas == 1 ? List.of("b") : List.of("a", "b"));
    }

    /** KAFKA-15351: a restart took the first local segment for the start of the log, and the followers adopted that. */
    @Test
    void aRestartRaisesNoLogStartOffsetEvenWithoutTheBucket() {
        SimTieredTopic topic = SimTieredTopic.on(2, Map.of());
        topic.archive("a");
        topic.write("b");
        topic.bucket().when(call -> true, Outcome.FAILS);
        for (SimNode node : topic.cluster().nodes) {
            node.powerCut(new Random(1));
            topic.advance(10_000);
            node.start();
            topic.advance(5_000);
            topic.write("on " + node.id);
            assertThat(topic.logs()).extracting(PartitionLog::logStartOffset).containsExactly(0L, 0L);
        }
        topic.bucket().recover();
        assertThat(topic.consume()).containsExactly("a", "b", "on 1", "on 2");
    }

    @Test
    void aBrokerWithoutTieredStorageKeepsItsTieredLogsAndReportsThem() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.archive("a");
        SimNode broker = topic.cluster().node(1);
        broker.kill();
        broker.configOverrides = Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "false");
        broker.start();
        topic.write("b");
        topic.advance(10_000);
        assertThat(topic.awaitProblem(1, Kind.BUCKET).message()).contains(RemoteStorageKeys.SYSTEM_ENABLE);
        assertThat(Errors.forCode(topic.fetch(0).errorCode())).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(SimTieredTopic.entries(topic.fetch(1))).extracting(LogEntry::value).containsExactly("b");

        broker.kill();
        broker.configOverrides = Map.of();
        broker.start();
        assertThat(topic.consume()).containsExactly("a", "b");
    }
}
