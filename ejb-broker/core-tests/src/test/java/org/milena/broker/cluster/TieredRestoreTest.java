package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.cluster.BucketOwnershipTest.claim;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.cluster.SimBucket.Call;
import org.milena.broker.cluster.SimBucket.Outcome;
import org.milena.broker.remote.RemoteProblem.Kind;

/** Clusters that start from a backup, or merely start again. Only the bucket tells the two apart. */
class TieredRestoreTest {

    private static SimTieredTopic restore(SimTieredTopic original, SimCluster backup) {
        original.cluster().nodes.forEach(SimNode::kill);
        return original.restoredIn(backup);
    }

    private static void failForAll(SimTieredTopic topic) {
        topic.bucket().when(call -> true, Outcome.FAILS);
    }

    @ParameterizedTest
    @CsvSource({"FAILS, 10000", "HELD, 30000"})
    void anOrdinaryRestartServesWhileTheBucketIsAway(Outcome outage, long waitMs) {
        SimTieredTopic topic = SimTieredTopic.on(3, Map.of());
        topic.archive("a");
        topic.bucket().when(call -> true, outage);
        topic.cluster().nodes.forEach(SimNode::kill);
        topic.cluster().nodes.forEach(SimNode::start);
        long startMs = topic.cluster().world.millis();
        topic.write("b");
        assertThat(topic.cluster().world.millis() - startMs).isBetween(waitMs, waitMs + 5_000);

        topic.bucket().recover();
        topic.bucket().release();
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("a", "b");
        assertThat(topic.displaced()).isEmpty();
    }

    @Test
    void neitherAFailoverNorANewTopicWaitsForTheBucket() {
        SimTieredTopic topic = SimTieredTopic.on(3, Map.of());
        topic.archive("a");
        failForAll(topic);
        topic.cluster().node(1).kill();
        topic.await("another leader", () -> topic.leaderNode() != null);
        assertThat(topic.leaderNode().replicas.led("t", 0).awaitsRemoteLog()).isFalse();
        SimTieredTopic created = new SimTieredTopic(topic.cluster(), "new").create(Map.of(), List.of(2, 3));
        assertThat(created.leaderNode().replicas.led("new", 0).awaitsRemoteLog()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theTimeoutOfARestoredTransactionRemovesNoRecord(int brokers) {
        SimTieredTopic original = SimTieredTopic.on(brokers, Map.of());
        SimTransaction transaction = SimTransaction.begin(original, "open");
        SimCluster backup = original.cluster().backUp();
        transaction.end(original, true);
        original.archive("later");

        SimTieredTopic topic = restore(original, backup);
        topic.advance(90_000);
        claim(topic);
        assertThat(topic.consume()).containsExactly("open", "later");
    }

    /** The marker of the timeout takes an offset of the remote records, but no client was told of it. */
    @Test
    void norDoesItWhileTheBucketIsAway() {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of());
        SimTransaction transaction = SimTransaction.begin(original, "open");
        SimCluster backup = original.cluster().backUp();
        transaction.end(original, true);
        original.archive("later");
        failForAll(original);

        SimTieredTopic topic = restore(original, backup);
        topic.await("the abort", () -> topic.log().logEndOffset() == 2);
        topic.bucket().recover();
        claim(topic);
        assertThat(topic.consume()).containsExactly("open", "later");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aLeaderThatServesWithoutTheBucketLooksAgainBeforeTheClaim(int brokers) {
        SimTieredTopic original = SimTieredTopic.on(brokers, Map.of());
        original.archive("a");
        SimCluster backup = original.cluster().backUp();
        original.archive("later");
        failForAll(original);
        SimTieredTopic topic = restore(original, backup);
        topic.awaitServing();
        topic.bucket().recover();
        topic.advance(5_000);

        topic.write("new");
        claim(topic);
        assertThat(topic.consume()).containsExactly("a", "later", "new");
    }

    @Test
    void theEarliestOffsetIsNotThatOfRecordsWhichHaveExpiredSinceTheBackup() {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of());
        original.archive("expired");
        original.archive("live");
        SimCluster backup = original.cluster().backUp();
        original.deleteRecords(1);
        original.await("the manifest's start", () -> original.manifest().logStartOffset() == 1);

        SimTieredTopic topic = restore(original, backup);
        topic.awaitServing();
        assertThat(topic.log().logStartOffset()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLogThatLacksOnlyAMarkerGetsTheUploadedOutcome(boolean commits) {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of("local.retention.ms", "-2"));
        SimTransaction transaction = SimTransaction.begin(original, "open");
        original.roll(1);
        original.write("after");
        SimCluster backup = original.cluster().backUp();
        transaction.end(original, commits);
        original.awaitUploaded(1);

        SimTieredTopic topic = restore(original, backup);
        topic.advance(90_000);
        assertThat(topic.consume()).isEqualTo(commits ? List.of("open", "after") : List.of("after"));
    }

    /** Only the transaction's first record is ever uploaded: as committed by the original, and again as aborted by a restored cluster. */
    @Test
    void aTransactionWithTwoOutcomesIsReportedUntilItsRemotePartIsDeleted() {
        SimTieredTopic original = SimTieredTopic.on(1, SimTieredTopic.KEEP_LOCAL);
        Predicate<Call> isLaterUpload = call -> call.createsSegment() && !call.key().contains("/0/0-");
        original.bucket().when(isLaterUpload, Outcome.FAILS);
        SimTransaction transaction = SimTransaction.begin(original, "first");
        original.roll(1);
        transaction.write(original, 1, "second");
        SimCluster open = original.cluster().backUp();
        transaction.end(original, true);
        original.set("local.retention.ms", "1");
        original.await("the local deletion", () -> original.log().localStartOffset() == 1);
        SimCluster committed = original.cluster().backUp();
        original.bucket().keys(original.objects().prefix()).forEach(original.bucket().objects::remove);

        SimTieredTopic aborted = restore(original, open);
        aborted.claimBucket();
        aborted.awaitUploaded(1);
        failForAll(aborted);
        SimTieredTopic topic = restore(aborted, committed);
        topic.write("own");
        topic.bucket().recover();
        topic.claimBucket();
        assertThat(topic.awaitProblem(1, Kind.DAMAGE).message()).contains("is aborted in remote storage", "from offset 1 on");

        topic.deleteRecords(1);
        topic.awaitEmptyDisks();
        assertThat(topic.problem(1)).isEmpty();
        assertThat(topic.consume()).containsExactly("second", "own");
    }

    /** The restored log has all remote records in their epochs, so only the outcome shows that it is out of date. */
    @Test
    void aRestoredCommitYieldsToAnUploadedAbort() {
        SimTieredTopic original = SimTieredTopic.on(1, SimTieredTopic.KEEP_LOCAL);
        original.bucket().when(call -> call.createsSegment() && !call.key().contains("/0/0-"), Outcome.FAILS);
        original.bucket().when(Call::createsManifest, Outcome.FAILS);
        SimTransaction transaction = SimTransaction.begin(original, "open");
        original.roll(1);
        SimCluster open = original.cluster().backUp();
        transaction.end(original, true);
        SimCluster committed = original.cluster().backUp();

        SimTieredTopic aborted = restore(original, open);
        aborted.bucket().recover();
        aborted.bucket().when(call -> call.createsSegment() && !call.key().contains("/0/0-"), Outcome.FAILS);
        aborted.awaitUploaded(1);
        SimTieredTopic topic = restore(aborted, committed);
        topic.write("own");
        assertThat(topic.consume()).containsExactly("own");
    }

    /** Both restored clusters use the same leader epoch, from different offsets on. */
    @Test
    void twoHistoriesWithACommonEpochAreNotJoined() {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of());
        original.archive("common");
        SimCluster older = original.cluster().backUp();
        original.bucket().when(Call::createsManifest, Outcome.FAILS);
        original.write("first");
        original.cluster().node(1).kill();
        original.cluster().node(1).start();
        original.write("second");
        SimCluster newer = original.cluster().backUp();
        original.advance(5_000);

        SimTieredTopic between = restore(original, older);
        between.bucket().recover();
        claim(between);
        between.archive("other");
        SimTieredTopic topic = restore(between, newer);
        topic.write("own");
        claim(topic);
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("common", "first", "second", "own");
        assertThat(topic.exportDisplaced()).containsExactly("other");
    }

    /** The backup has "expired". The original has then uploaded "live", and dropped all before it. */
    private static SimCluster backUpBeforeATurnover(SimTieredTopic original) {
        original.write("expired");
        SimCluster backup = original.cluster().backUp();
        original.archive("expired too");
        original.archive("live");
        original.deleteRecords(2);
        original.await("the manifest's start", () -> original.manifest().logStartOffset() == 2);
        return backup;
    }

    @Test
    void aBackupWhoseRecordsHaveAllExpiredGetsTheLiveOnes() {
        SimTieredTopic original = SimTieredTopic.on(3, Map.of());
        SimTieredTopic topic = restore(original, backUpBeforeATurnover(original));
        topic.write("new");
        claim(topic);
        assertThat(topic.consume()).containsExactly("live", "new");
    }

    @Test
    void recordsThatWereAcknowledgedWithoutTheBucketOutliveARestartAndAnEarlierExpiry() {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of());
        SimCluster backup = backUpBeforeATurnover(original);
        failForAll(original);
        SimTieredTopic topic = restore(original, backup);
        topic.write("new");
        topic.cluster().node(1).kill();
        topic.bucket().recover();
        topic.cluster().node(1).start();

        topic.claimBucket();
        topic.awaitProblem(1, Kind.DISPLACED);
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("new");
        assertThat(topic.exportDisplaced()).containsExactly("live");
    }

    /** The record is below the bucket's start, and only its marker has the offset of a remote record. */
    @Test
    void soDoesATransactionThatEndsAmongTheRemoteRecords() {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of());
        SimCluster backup = backUpBeforeATurnover(original);
        failForAll(original);
        SimTieredTopic topic = restore(original, backup);
        topic.awaitServing();
        SimTransaction.begin(topic, "new").end(topic, true);
        topic.bucket().recover();

        topic.claimBucket();
        topic.awaitProblem(1, Kind.DISPLACED);
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("new");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void displacedRecordsAreKeptUntilTheyAreDiscarded(int brokers) {
        SimTieredTopic original = SimTieredTopic.on(brokers, Map.of());
        original.archive("a");
        SimCluster backup = original.cluster().backUp();
        original.archive("lost", "lost too");
        failForAll(original);
        SimTieredTopic topic = restore(original, backup);
        topic.write("b");
        topic.bucket().recover();
        topic.claimBucket();

        assertThat(topic.awaitProblem(topic.leaderNode().id, Kind.DISPLACED).message()).contains("from offset 1 to 2");
        topic.awaitEmptyDisks();
        topic.cluster().nodes.forEach(SimNode::kill);
        topic.cluster().nodes.forEach(SimNode::start);
        topic.advance(20_000);
        assertThat(topic.consume()).containsExactly("a", "b");
        assertThat(topic.exportDisplaced()).containsExactly("lost", "lost too");

        topic.leaderNode().broker().remoteLogs().discardDisplaced(topic.partition(), topic.displaced().get(0).id());
        topic.await("the deletion", () -> topic.displaced().isEmpty() && topic.objects().unneeded().isEmpty());
        assertThat(topic.manifest().liveKeys()).hasSize(2);
        assertThat(topic.problem(topic.leaderNode().id)).isEmpty();
        assertThat(topic.consume()).containsExactly("a", "b");
    }

    @Test
    void aRestoreThatIsRecognizedWaitsForTheBucketHoweverLongThatTakes() {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of());
        SimCluster backup = original.cluster().backUp();
        original.archive("later");
        original.cluster().node(1).kill();
        original.cluster().node(1).start();
        original.advance(2_000);
        backup.node(1).copyFrom(original.cluster().node(1));
        failForAll(original);

        SimTieredTopic topic = restore(original, backup);
        topic.advance(60_000);
        assertThat(Errors.forCode(topic.fetch(0).errorCode())).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        topic.bucket().recover();
        assertThat(topic.consume()).containsExactly("later");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTopicThatBecameTieredAfterTheBackupIsReported(boolean wantsTheRecords) {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of("remote.storage.enable", "false"));
        original.write("a");
        SimCluster backup = original.cluster().backUp();
        original.set("remote.storage.enable", "true");
        original.archive("later");
        SimTieredTopic topic = restore(original, backup);
        topic.advance(5_000);
        assertThat(topic.cluster().node(1).broker().remoteLogs().partitionProblems().get(topic.partition()).kind()).isEqualTo(Kind.UNTIERED);

        topic.set(wantsTheRecords ? "remote.storage.enable" : "remote.log.delete.on.disable", "true");
        topic.advance(5_000);
        assertThat(topic.log().logEndOffset()).as("before the claim").isEqualTo(wantsTheRecords ? 2 : 1);
        claim(topic);
        topic.advance(5_000);
        assertThat(topic.cluster().node(1).broker().remoteLogs().partitionProblems()).isEmpty();
        assertThat(topic.consume()).isEqualTo(wantsTheRecords ? List.of("a", "later") : List.of("a"));
        assertThat(topic.manifest().segments().isEmpty()).isNotEqualTo(wantsTheRecords);
    }
}
