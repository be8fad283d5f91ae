package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.cluster.SimBucket.Call;
import org.milena.broker.cluster.SimBucket.Outcome;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.log.LogIntegrity;
import org.milena.broker.remote.RemoteProblem.Kind;
import org.milena.broker.remote.StoredManifest;

/** A bucket that loses objects, and the manual's remedies. */
class LostObjectsTest {

    private static void loseAll(SimTieredTopic topic) {
        topic.bucket().keys(topic.objects().prefix()).forEach(topic.bucket().objects::remove);
    }

    /** During an outage, because a renewal in progress would leave a trace of the cluster. */
    private static void emptyTheBucket(SimTieredTopic topic) {
        topic.bucket().when(call -> true, Outcome.FAILS);
        topic.advance(1_000);
        topic.bucket().objects.clear();
        topic.bucket().recover();
    }

    /** Uploads one segment, which stays on the disks. */
    private static void upload(SimTieredTopic topic, String value) {
        topic.write(value);
        topic.cluster().nodes.forEach(node -> topic.roll(node.id));
        topic.await("the upload", () -> topic.manifest().endOffset() == topic.log().logEndOffset());
    }

    @Test
    void uploadsResumeWhenTheLostRecordsAreDeleted() {
        SimTieredTopic topic = SimTieredTopic.on(3, Map.of());
        topic.archive("lost");
        loseAll(topic);
        topic.write("a");
        assertThat(topic.awaitProblem(1, Kind.DAMAGE).message()).contains("no manifest for offsets 0 to 0");
        topic.deleteRecords(1);
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("a");
    }

    @Test
    void restoredObjectsAreUsedAgain() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.archive("a");
        Map<String, byte[]> saved = Map.copyOf(topic.bucket().objects);
        loseAll(topic);
        topic.write("b");
        topic.awaitProblem(1, Kind.DAMAGE);
        saved.keySet().stream().filter(key -> key.startsWith(topic.objects().prefix()))
                .forEach(key -> topic.bucket().objects.put(key, saved.get(key)));
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("a", "b");
    }

    @Test
    void aFormerLeaderDoesNotWriteBackTheManifestThatItRemembers() {
        SimTieredTopic topic = SimTieredTopic.on(2, Map.of());
        topic.archive("lost");
        long number = topic.manifest().number();
        loseAll(topic);
        new SimAdmin(topic.cluster()).reassign("t", 2, 1);
        topic.awaitLeader(2);
        topic.deleteRecords(1);
        topic.archive("a");
        assertThat(topic.manifest().number()).isEqualTo(number);

        topic.cluster().node(2).kill();
        topic.archive("b");
        assertThat(topic.consume()).containsExactly("a", "b");
    }

    @Test
    void aLostObjectIsUploadedAgainBeforeItsSegmentIsDeleted() {
        SimTieredTopic topic = SimTieredTopic.on(3, SimTieredTopic.KEEP_LOCAL);
        List.of("a", "b", "c").forEach(value -> upload(topic, value));
        topic.bucket().objects.remove(topic.manifest().segments().get(1).key());
        topic.set("local.retention.ms", "1");
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("a", "b", "c");
    }

    @Test
    void aFollowerKeepsTheLastCopyUntilItLeads() {
        SimTieredTopic topic = SimTieredTopic.on(2, Map.of());
        topic.bucket().when(call -> call.caller().id == 2 && call.isManifest(), Outcome.FAILS);
        topic.write("a");
        topic.await("the leader's deletion", () -> topic.log(1).localStartOffset() == 1);
        topic.bucket().objects.remove(topic.manifest().segments().get(0).key());
        topic.bucket().recover();
        assertThat(topic.awaitProblem(2, Kind.DAMAGE).message()).contains("Make it the leader");

        new SimAdmin(topic.cluster()).reassign("t", 2, 1);
        topic.awaitLeader(2);
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("a");
    }

    @Test
    void aLeaderThatSkipsToTheRemoteEndSavesTheLastCopyOfRecords() throws IOException {
        SimTieredTopic original = SimTieredTopic.on(1, SimTieredTopic.KEEP_LOCAL);
        List.of("a", "b").forEach(value -> upload(original, value));
        SimCluster backup = original.cluster().backUp();
        upload(original, "c");
        original.cluster().node(1).kill();
        original.bucket().objects.remove(original.manifest().segments().get(1).key());

        SimTieredTopic topic = original.restoredIn(backup);
        topic.awaitServing();
        assertThat(topic.log().localStartOffset()).isEqualTo(3);
        assertThat(savedSecondSegment(topic, 1)).extracting(LogEntry::value).containsExactly("b");
    }

    /** After a power cut. */
    private static List<LogEntry> savedSecondSegment(SimTieredTopic topic, int broker) throws IOException {
        SimNode node = topic.cluster().node(broker);
        node.powerCut(new Random(1));
        node.start();
        byte[] saved = node.disk().readAll(topic.strayCopies(broker).get(0).resolve("00000000000000000001.log"));
        return LogEntry.of(MemoryRecords.readableRecords(ByteBuffer.wrap(saved)));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void aFollowerSkipsOnlyWhenItHasFoundItsRecordsInTheBucketOrSavedThem(boolean isLost, boolean staysAway) throws IOException {
        SimTieredTopic topic = new SimTieredTopic(SimTieredTopic.start(3, Map.of()), "t").create(SimTieredTopic.KEEP_LOCAL, List.of(1, 2));
        for (String value : List.of("a", "b")) {
            topic.write(value);
            List.of(1, 2).forEach(topic::roll);
            topic.await("the upload", () -> topic.manifest().endOffset() == topic.log().logEndOffset());
        }
        topic.cluster().node(2).kill();
        topic.set("local.retention.ms", "1");
        topic.archive("c");
        if (isLost) {
            topic.bucket().objects.remove(topic.manifest().segments().get(1).key());
        }
        topic.bucket().when(call -> call.caller().id == 2, Outcome.FAILS);
        topic.cluster().node(2).start();
        topic.advance(5_000);
        assertThat(topic.log(2).localStartOffset()).isZero();

        if (!staysAway) {
            topic.bucket().recover();
        }
        topic.await("the follower", () -> topic.log(2).localStartOffset() == 3 && topic.cluster().isInSync());
        if (isLost || staysAway) {
            assertThat(savedSecondSegment(topic, 2)).extracting(LogEntry::value).containsExactly("b");
        } else {
            assertThat(topic.strayCopies(2)).isEmpty();
        }
    }

    @Test
    void theAlertSaysHowToClaimASecondEmptyBucket() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        emptyTheBucket(topic);
        BucketOwnershipTest.claim(topic);
        emptyTheBucket(topic);
        assertThat(topic.awaitProblem(1, Kind.OWNERSHIP).message()).contains("first delete the cluster-wide config " + RemoteStorageKeys.CLAIM);
        topic.setOnBrokers(RemoteStorageKeys.CLAIM, null);
        topic.await("the next advice", () -> topic.problem(1).orElseThrow().message().endsWith(RemoteStorageKeys.CLAIM + "=0"));
        BucketOwnershipTest.claim(topic);
        topic.archive("a");
    }

    @Test
    void aKeyThatIsSaidToBeTakenIsNoProofOfAnUpload() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.bucket().when(Call::createsSegment, Outcome.SAID_TO_BE_TAKEN);
        topic.write("a");
        assertThat(topic.awaitProblem(1, Kind.BUCKET).message()).contains("is taken, but does not have the object");
        assertThat(topic.manifest().segments()).isEmpty();
        topic.bucket().recover();
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("a");
    }

    @Test
    void aPartitionThatWaitsForADamagedManifestServesWhenTheManifestsAreDeleted() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.archive("lost");
        String manifests = topic.objects().prefix() + StoredManifest.DIRECTORY;
        topic.bucket().objects.put(manifests + topic.manifest().number(), new byte[1]);
        topic.cluster().node(1).loseDisk();
        topic.cluster().node(1).start();
        assertThat(new SimAdmin(topic.cluster()).electUncleanly("t")).isEqualTo(Errors.NONE);
        assertThat(topic.awaitProblem(1, Kind.DAMAGE).message()).contains("unavailable");

        topic.bucket().keys(manifests).forEach(topic.bucket().objects::remove);
        topic.archive("a");
        assertThat(topic.consume()).containsExactly("a");
    }

    @Test
    void aLogWhoseRecordsAreAllTieredIsNotSuspectAfterARestart() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        SimNode broker = topic.leaderNode();
        topic.archive("a");

        broker.shutDown();
        broker.start();
        topic.awaitServing();

        assertThat(LogIntegrity.of(topic.log()).orElseThrow().isSuspect()).isFalse();
    }
}
