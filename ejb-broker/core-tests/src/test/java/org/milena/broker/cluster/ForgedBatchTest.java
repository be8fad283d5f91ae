package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.RemoteTier;

/** A block that holds another valid batch passes every CRC. It must not get a new checksum from an upload, a compaction or a follower. */
class ForgedBatchTest {

    private static final Map<String, String> COMPACTED = Map.of("remote.storage.enable", "false", "cleanup.policy", "compact",
            "min.cleanable.dirty.ratio", "0");

    private SimTieredTopic topic;
    private long timestamp;

    private void write(Map<String, String> configs) {
        topic = SimTieredTopic.on(3, configs);
        timestamp = topic.cluster().world.millis();
        topic.write(new SimpleRecord(timestamp, Utils.utf8("key"), Utils.utf8("value")));
    }

    private void forge() {
        new SimDiskDamage(topic.cluster()).forgeBatch(topic.cluster().node(1), topic.partition().toString());
    }

    /** The damaged broker leads again. */
    private void crashAndForge() {
        List<SimNode> nodes = topic.cluster().nodes;
        nodes.forEach(SimNode::kill);
        forge();
        nodes.forEach(SimNode::start);
        topic.awaitLeader(1);
        topic.await("the commit", () -> topic.log(1).highWatermark() == 1);
    }

    private void assertArchivedAsWritten() {
        topic.awaitUploaded(1);
        topic.awaitEmptyDisks();
        topic.consume();
        assertThat(((MemoryRecords) topic.fetch(0).records()).records()).singleElement().matches(record -> record.timestamp() == timestamp);
    }

    private long timestampIn(PartitionLog log) {
        return SimPeers.copy(log.read(0, 1 << 20, 1, true)).records().iterator().next().timestamp();
    }

    @Test
    void anUploadComparesTheSegmentWithItsChecksum() {
        write(Map.of());
        forge();
        topic.roll(1);
        assertArchivedAsWritten();
    }

    @Test
    void afterACrashAnUploadWaitsForTheComparison() throws IOException {
        write(Map.of());
        crashAndForge();
        topic.roll(1);
        assertThat(RemoteTier.of(topic.log(1)).orElseThrow().segmentToUpload(0)).isEmpty();
        assertArchivedAsWritten();
    }

    @Test
    void afterACrashCompactionWaitsForTheComparison() {
        write(COMPACTED);
        crashAndForge();
        topic.roll(1);

        assertThat(topic.cluster().node(1).compact()).isFalse();
        topic.advance(30_000);
        assertThat(topic.logs()).hasSize(3).allMatch(log -> timestampIn(log) == timestamp);
    }

    private void writeWithoutBroker3() {
        topic = SimTieredTopic.on(3, Map.of("remote.storage.enable", "false"));
        topic.awaitServing();
        topic.cluster().node(3).kill();
        topic.advance(60_000);
        timestamp = topic.cluster().world.millis();
        topic.write(new SimpleRecord(timestamp, Utils.utf8("key"), Utils.utf8("value")));
    }

    @Test
    void aFollowerThatCatchesUpDoesNotCopyIt() {
        writeWithoutBroker3();
        forge();
        topic.cluster().node(3).start();
        topic.advance(60_000);
        assertThat(topic.logs()).hasSize(3).allMatch(log -> timestampIn(log) == timestamp);
    }

    @Test
    void aFollowerThatCatchesUpWaitsForTheComparison() {
        writeWithoutBroker3();
        topic.cluster().nodes.subList(0, 2).forEach(SimNode::kill);
        topic.cluster().nodes.subList(0, 2).forEach(SimNode::start);
        topic.advance(30_000);
        LogIntegrity leader = LogIntegrity.of(topic.log()).orElseThrow();
        leader.setComparedBelow(0); // As if the comparison had not reached this log yet.
        topic.cluster().node(3).start();
        topic.advance(30_000);
        assertThat(topic.log(3).logEndOffset()).isZero();

        leader.setComparedBelow(1);
        topic.await("the copy", () -> topic.log(3).logEndOffset() == 1);
    }

    /** Broker 1 leads with a batch that it has not compared since its crash. Broker 2 has the batch only in the bucket, which is down. */
    private void leadWithoutAReadableCopy(SimBucket.Outcome outage, Runnable duringCrash) {
        topic = SimTieredTopic.on(3, Map.of("min.insync.replicas", "1"));
        topic.awaitServing();
        topic.cluster().node(3).kill();
        topic.advance(60_000);
        timestamp = topic.cluster().world.millis();
        topic.write(new SimpleRecord(timestamp, Utils.utf8("key"), Utils.utf8("value")));
        topic.cluster().node(1).kill();
        duringCrash.run();
        topic.awaitLeader(2);
        topic.awaitEmptyDisks();
        topic.bucket().when(call -> true, outage);
        topic.cluster().node(1).start();
        topic.advance(60_000);
        topic.cluster().node(2).kill();
        topic.awaitLeader(1);
        topic.advance(5_000);
        topic.cluster().node(2).start();
        topic.await("the return to the ISR", () -> topic.leaderNode().replicas.led("t", 0).followersAt(0).equals(List.of(2)));
        topic.advance(2_000);
    }

    @Test
    void aFollowerThatCatchesUpWaitsForAReplicaThatSoonCanReadAgain() {
        leadWithoutAReadableCopy(SimBucket.Outcome.FAILS, this::forge);
        topic.cluster().node(3).start();
        topic.advance(20_000);
        assertThat(topic.log(3).logEndOffset()).isZero();

        topic.bucket().recover();
        topic.await("the copy", () -> topic.log(3).logEndOffset() == 1);
        topic.advance(60_000);
        assertArchivedAsWritten();
    }

    @ParameterizedTest
    @EnumSource(names = {"FAILS", "HELD", "DAMAGED"})
    void aFollowerThatCatchesUpDoesNotWaitForReplicasThatCannotRead(SimBucket.Outcome outage) {
        leadWithoutAReadableCopy(outage, () -> { });
        assertThat(LogIntegrity.of(topic.log(1)).orElseThrow().uncomparedFrom()).isZero();
        topic.cluster().node(3).start();
        topic.await("the copy", () -> topic.log(3).logEndOffset() == 1);
    }

    @Test
    void theOnlyReplicaInSyncDoesNotWait() {
        write(Map.of("min.insync.replicas", "1"));
        topic.cluster().nodes.forEach(SimNode::kill);
        topic.cluster().node(1).start();
        topic.awaitServing();
        topic.awaitUploaded(1);
        assertThat(topic.consume()).containsExactly("value");
    }
}
