package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.cluster.SimBucket.Call;
import org.milena.broker.cluster.SimBucket.Operation;
import org.milena.broker.cluster.SimBucket.Outcome;
import org.milena.broker.config.Proves;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.remote.RemoteProblem;
import org.milena.broker.remote.StoredManifest;

/** When records and objects leave the bucket, and who may remove them. */
class TieredRetentionTest {

    /** Writes three uploaded segments that also stay on the disks, and sets a retention.bytes that allows exactly those. */
    private static SimTieredTopic fullToTheLimit(SimTieredTopic topic) {
        for (String value : List.of("a", "b", "c")) {
            topic.write(value);
            topic.cluster().nodes.forEach(node -> topic.roll(node.id));
        }
        topic.awaitUploaded(3);
        topic.set("retention.bytes", String.valueOf(topic.log().size()));
        return topic;
    }

    private static void assertOnlyTheNextRecordExpiresOne(SimTieredTopic topic) {
        topic.advance(5_000);
        assertThat(topic.log().logStartOffset()).isZero();
        topic.write("d");
        topic.advance(5_000);
        assertThat(topic.consume()).containsExactly("b", "c", "d");
    }

    /** KAFKA-20732: a new leader that did not know the tiered end yet counted uploaded segments twice, and deleted records within retention. */
    @Test
    void retentionBySizeWaitsForTheManifestAndCountsEachOffsetOnce() {
        SimTieredTopic topic = fullToTheLimit(SimTieredTopic.on(2, Map.of("local.retention.ms", "-2")));
        topic.bucket().when(Call::isManifest, Outcome.HELD);
        topic.cluster().node(1).kill();
        topic.awaitLeader(2);
        topic.advance(5_000);
        assertThat(topic.log().logStartOffset()).isZero();
        topic.bucket().recover();
        topic.bucket().release();
        assertOnlyTheNextRecordExpiresOne(topic);
    }

    /** KAFKA-17062: the objects of failed uploads counted towards retention.bytes. */
    @Test
    void failedUploadsDoNotCountForRetentionAndAreSwept() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of("local.retention.ms", "-2"));
        topic.setOnBrokers(RemoteStorageKeys.DELETE_DELAY_MS, "10000");
        topic.bucket().when(call -> call.createsSegment() && topic.objects().unneeded().size() < 4, Outcome.RESPONSE_LOST);
        fullToTheLimit(topic);
        assertThat(topic.objects().unneeded()).hasSize(4);
        assertOnlyTheNextRecordExpiresOne(topic);
        topic.await("the sweep", () -> topic.objects().unneeded().isEmpty());
    }

    /** Redpanda 10099: objects were deleted as soon as they had expired, under the reads that were still in progress. */
    @ParameterizedTest
    @ValueSource(ints = {2_000, 20_000})
    @Proves(RemoteStorageKeys.DELETE_DELAY_MS)
    void anExpiredObjectIsDeletedOnlyAfterTheDelay(int delayMs) {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.setOnBrokers(RemoteStorageKeys.DELETE_DELAY_MS, String.valueOf(delayMs));
        topic.archive("a");
        String key = topic.manifest().segments().get(0).key();
        topic.set("retention.ms", "5000");
        topic.await("the expiry", () -> topic.log().logStartOffset() == 1);
        assertThat(topic.manifest().logStartOffset()).as("the manifest comes first").isEqualTo(1);
        topic.advance(delayMs - 200);
        assertThat(topic.bucket().objects).containsKey(key);
        topic.advance(1_000);
        assertThat(topic.bucket().objects).doesNotContainKey(key);
    }

    @Test
    void aDisablingThatEndsDuringAnUploadStillDeletesTheRemoteRecords() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of("remote.log.delete.on.disable", "true"));
        topic.archive("a");
        topic.bucket().when(Call::createsSegment, Outcome.HELD);
        topic.write("b");
        topic.roll(1);
        topic.advance(2_000);
        topic.set("remote.storage.enable", "false");
        topic.set("remote.storage.enable", "true");
        topic.bucket().recover();
        topic.bucket().release();
        topic.await("the new start in the manifest", () -> topic.manifest().logStartOffset() == 1);
        topic.archive("c");
        assertThat(topic.consume()).containsExactly("b", "c");
    }

    /** Broker 1 goes on as a leader that nobody has told of its successor. */
    private static void replaceLeader(SimTieredTopic topic) {
        topic.cluster().isolate(1);
        topic.cluster().node(1).setStoreUnreachable(true);
        topic.await("another leader", () -> topic.leaderNode().id != 1);
    }

    @Test
    void aStaleLeaderThatRecreatesARemovedManifestDeletesNothing() {
        SimTieredTopic topic = SimTieredTopic.on(3, Map.of());
        SimNode stale = topic.cluster().node(1);
        topic.archive("a");
        long number = topic.manifest().number() + 1;
        String key = topic.objects().prefix() + StoredManifest.DIRECTORY + number;
        topic.bucket().when(call -> call.caller() == stale && call.createsManifest(), Outcome.HELD);
        topic.write("b");
        topic.await("the write of the manifest", topic.bucket()::isHolding);
        replaceLeader(topic);
        topic.awaitUploaded(2);
        while (topic.bucket().objects.containsKey(key)) {
            topic.write("more");
            topic.awaitUploaded(topic.log().logEndOffset());
        }
        topic.advance(2_000);

        topic.bucket().recover();
        topic.bucket().release();
        topic.await("the recreation", () -> topic.bucket().objects.containsKey(key));
        assertThat(topic.awaitProblem(1, RemoteProblem.Kind.OWNERSHIP).message()).contains("fences this leader");
        assertThat(topic.log(1).localStartOffset()).as("its own upload does not count").isEqualTo(1);
        assertThat(topic.consume()).startsWith("a", "b", "more");
    }

    @Test
    void aStaleLeaderDoesNotApplyTheRetentionThatItKnows() {
        SimTieredTopic topic = SimTieredTopic.on(3, Map.of("retention.ms", "30000"));
        topic.archive("a");
        replaceLeader(topic);
        topic.set("retention.ms", "-1");
        topic.advance(40_000);
        assertThat(topic.cluster().node(1).replicas.led("t", 0)).isNotNull();
        assertThat(topic.logs()).extracting(PartitionLog::logStartOffset).containsOnly(0L);
        assertThat(topic.consume()).containsExactly("a");
    }

    @Test
    void aStaleLeadersSweepDoesNotTakeItsSuccessorsUploadForAnOrphan() {
        SimTieredTopic topic = SimTieredTopic.on(3, Map.of());
        String prefix = topic.objects().prefix();
        topic.bucket().when(call -> call.caller().id == 1 && call.operation() == Operation.LIST && call.key().equals(prefix), Outcome.HELD);
        topic.write("a");
        topic.await("the sweep", topic.bucket()::isHolding);
        replaceLeader(topic);
        topic.write("b");
        topic.awaitUploaded(2);
        topic.bucket().recover();
        topic.bucket().release();
        topic.advance(10_000);
        topic.objects().assertIntact();
        assertThat(topic.consume()).containsExactly("a", "b");
    }

    @ParameterizedTest
    @CsvSource({"retention.ms, 1000, 3", "retention.bytes, 1, 2"})
    void aLowerRetentionFreesAFullDiskWhileTheBucketIsAway(String config, String value, long start) {
        SimTieredTopic topic = SimTieredTopic.on(3, Map.of());
        topic.archive("a");
        topic.bucket().when(call -> true, Outcome.FAILS);
        topic.write("b");
        topic.cluster().nodes.forEach(node -> topic.roll(node.id));
        topic.write("c");
        topic.cluster().nodes.forEach(node -> node.setSpace(SimNode.Space.CRITICAL));
        topic.advance(20_000);
        assertThat(topic.logs()).allMatch(log -> log.logStartOffset() == 0 && log.localStartOffset() == 1);

        long size = topic.log().size();
        topic.set(config, value);
        topic.await("the expiry", () -> topic.logs().stream().allMatch(log -> log.logStartOffset() == start && log.size() < size));
        topic.cluster().nodes.forEach(node -> node.setSpace(SimNode.Space.SUFFICIENT));
        topic.bucket().recover();
        topic.await("the manifest", () -> topic.manifest().logStartOffset() >= start && topic.objects().unneeded().isEmpty());
    }

    @Test
    void aLeaderThatMissesTheDeletionOfItsTopicLeavesNoObjects() {
        SimTieredTopic topic = new SimTieredTopic(SimTieredTopic.start(3, Map.of()), "t").create(Map.of("local.retention.ms", "20000"), List.of(3));
        String prefix = topic.objects().prefix();
        topic.write("a");
        topic.cluster().node(3).setStoreUnreachable(true);
        topic.advance(5_000);
        new SimTopics(topic.cluster()).delete("t");
        topic.advance(30_000);
        assertThat(topic.bucket().keys(prefix)).as("the late upload").isNotEmpty();

        topic.cluster().node(3).setStoreUnreachable(false);
        topic.advance(10_000);
        assertThat(topic.bucket().objects.keySet()).allMatch(key -> key.contains("/owner/"));
    }

    @Test
    void onlyADeletedTopicLosesItsObjectsAndNotOneThatTheDatabaseDoesNotKnow() {
        SimTieredTopic deleted = SimTieredTopic.on(1, Map.of());
        deleted.archive("a");
        SimCluster backup = deleted.cluster().backUp();
        SimTieredTopic unknown = new SimTieredTopic(deleted.cluster(), "unknown").create(Map.of(), List.of(1));
        unknown.archive("b");
        deleted.cluster().node(1).kill();
        List<String> unknownKeys = unknown.bucket().keys(unknown.objects().prefix());

        SimTieredTopic restored = deleted.restoredIn(backup);
        BucketOwnershipTest.claim(restored);
        String prefix = restored.objects().prefix();
        new SimTopics(backup).delete("t");
        restored.advance(10_000);
        assertThat(restored.bucket().keys(prefix)).isEmpty();
        assertThat(restored.bucket().objects.keySet()).containsAll(unknownKeys).noneMatch(key -> key.contains("/deleted/"));
    }
}
