package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.cluster.SimBucket.Outcome;
import org.milena.broker.config.Proves;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.metadata.BucketOwner;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.remote.RemoteProblem;
import org.milena.broker.remote.RemoteProblem.Kind;

/** Clusters that must not change the bucket, or not yet: clones, restored ones, and those whose store is unfit. */
class BucketOwnershipTest {

    /** Follows the alert's advice, and waits for its end. */
    static void claim(SimTieredTopic topic) {
        topic.claimBucket();
        topic.await("the end of the alert", () -> topic.problem(1).isEmpty());
        topic.advance(2_000);
    }

    private static void assertNoChangeBy(SimCluster cluster) {
        assertThat(cluster.bucket.calls).filteredOn(call -> cluster.nodes.contains(call.caller()) && call.isChange()).isEmpty();
    }

    /** @param ageMs of the backup when the clone starts; at 0, it has the token of the bucket's latest owner object */
    @ParameterizedTest
    @CsvSource({"1, 0", "1, 5000", "3, 0", "3, 5000"})
    void aCloneNeitherWritesNorDeletesWhileTheOriginalGoesOn(int brokers, int ageMs) {
        SimTieredTopic original = SimTieredTopic.on(brokers, Map.of());
        original.archive("a");
        original.await("a renewal to end", () -> BucketOwner.of(original.cluster().node(1).image()).pendingToken().isEmpty());
        SimCluster backup = original.cluster().backUp();
        original.advance(ageMs);
        SimTieredTopic clone = original.restoredIn(backup);
        clone.write("of the clone");
        original.archive("b");
        String message = clone.awaitProblem(1, Kind.OWNERSHIP).message();
        assertThat(clone.consume()).containsExactly("a", "of the clone");

        clone.setOnBrokers(RemoteStorageKeys.CLAIM, message.substring(message.lastIndexOf('=') + 1));
        clone.deleteRecords(1);
        clone.advance(5_000);
        new SimTopics(backup).delete("t");
        original.archive("c");
        original.advance(5_000);
        assertNoChangeBy(backup);
        assertThat(original.problem(1)).isEmpty();
        assertThat(original.consume()).containsExactly("a", "b", "c");
    }

    /** The backup has "a" in the bucket and "b" on the disks. The original has then uploaded "lost". */
    private static SimTieredTopic restored(int brokers) {
        SimTieredTopic original = SimTieredTopic.on(brokers, Map.of());
        original.archive("a");
        original.write("b");
        SimCluster backup = original.cluster().backUp();
        original.archive("later");
        original.cluster().nodes.forEach(SimNode::kill);
        return original.restoredIn(backup);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Proves(RemoteStorageKeys.CLAIM)
    void aRestoredClusterContinuesAtTheTieredEndAndUploadsAfterItsClaim(int brokers) {
        SimTieredTopic topic = restored(brokers);
        topic.write("c");
        topic.advance(10_000);
        assertNoChangeBy(topic.cluster());
        assertThat(topic.consume()).containsExactly("a", "b", "later", "c");
        claim(topic);
        topic.awaitEmptyDisks();
        assertThat(topic.consume()).containsExactly("a", "b", "later", "c");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aRestoredClusterLeavesTheLeaderEpochsBehindThatTheOriginalHasUsedSinceTheBackup(int brokers) {
        SimTieredTopic original = SimTieredTopic.on(brokers, Map.of());
        original.archive("a");
        SimCluster backup = original.cluster().backUp();
        for (int restart = 0; restart < 5; restart++) {
            SimNode leader = original.leaderNode();
            leader.kill();
            leader.start();
            original.advance(5_000);
        }
        original.archive("later");
        original.cluster().nodes.forEach(SimNode::kill);

        SimTieredTopic topic = original.restoredIn(backup);
        claim(topic);
        topic.archive("b");
        assertThat(topic.consume()).containsExactly("a", "later", "b");
        assertThat(SimTieredTopic.entries(topic.fetch(2)).get(0).leaderEpoch())
                .isGreaterThan(SimTieredTopic.entries(topic.fetch(1)).get(0).leaderEpoch());
    }

    /** The object with the transaction's record was written by the original, and records the outcome that the transaction had there. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionThatWasOpenInTheBackupHasTheOutcomeThatWasUploaded(boolean commits) {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of());
        original.archive("a");
        SimTransaction transaction = SimTransaction.begin(original, "open");
        SimCluster backup = original.cluster().backUp();
        transaction.end(original, commits);
        original.awaitEmptyDisks();
        original.cluster().node(1).kill();

        SimTieredTopic topic = original.restoredIn(backup);
        transaction.end(topic, !commits);
        claim(topic);
        topic.archive("b");
        assertThat(topic.consume()).isEqualTo(commits ? List.of("a", "open", "b") : List.of("a", "b"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionWhoseMarkerWasLostKeepsItsOutcomeAndBlocksNobody(boolean commits) {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of());
        SimTransaction.begin(original, "a").end(original, true);
        original.awaitEmptyDisks();
        SimCluster backup = original.cluster().backUp();
        SimTransaction.begin(original, "aborted").end(original, false);
        SimTransaction.uploadWithoutMarker(original, "later", commits);
        original.cluster().node(1).kill();

        SimTieredTopic topic = original.restoredIn(backup);
        claim(topic);
        assertThat(topic.log().firstUnstableOffset()).isGreaterThanOrEqualTo(topic.log().logEndOffset());
        SimTransaction.begin(topic, "b").end(topic, true);
        assertThat(topic.consume()).isEqualTo(commits ? List.of("a", "later", "b") : List.of("a", "b"));
    }

    @Test
    void aRestoredClusterDoesNotTakeABatchForARetryOfTheOriginalsProducer() {
        SimTieredTopic original = SimTieredTopic.on(1, Map.of());
        original.archive("a");
        SimCluster backup = original.cluster().backUp();
        original.writeAs(7, "later");
        original.awaitEmptyDisks();
        original.cluster().node(1).kill();

        SimTieredTopic topic = original.restoredIn(backup);
        claim(topic);
        topic.writeAs(7, "b");
        assertThat(topic.consume()).containsExactly("a", "later", "b");
    }

    @Test
    void aClusterUploadsAgainSoonAfterItHasClaimedAnEmptyBucket() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.advance(30_000);
        topic.bucket().objects.clear();
        assertThat(topic.awaitProblem(1, Kind.OWNERSHIP).message()).contains("no trace of this cluster");
        claim(topic);
        topic.write("a");
        topic.advance(3_000);
        assertThat(topic.remoteRanges()).containsExactly("0-0");
    }

    /** The object of the last renewal is not recorded yet when one listing shows an empty bucket, as a directory does that is not mounted. */
    @Test
    void aMomentWithoutTheOwnerObjectsNeedsNoClaim() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.bucket().when(call -> call.content() != null && call.key().contains("/owner/"), Outcome.RESPONSE_LOST);
        topic.await("a pending token", () -> !BucketOwner.of(topic.cluster().node(1).image()).pendingToken().isEmpty());
        topic.advance(1_000);
        Map<String, byte[]> saved = new HashMap<>(topic.bucket().objects);
        topic.bucket().objects.clear();
        topic.bucket().recover();
        topic.awaitProblem(1, Kind.OWNERSHIP);
        topic.bucket().objects.putAll(saved);
        topic.archive("a");
        assertThat(topic.problem(1)).isEmpty();
    }

    @Test
    void aDatabaseThatLosesItsLatestCommitsNeedsNoClaim() {
        SimTieredTopic topic = SimTieredTopic.on(3, Map.of());
        topic.archive("a");
        InMemoryMetadataStore standby = topic.cluster().store.copy();
        topic.advance(2_000);
        topic.cluster().store.goBackTo(standby);
        topic.advance(10_000);
        assertThat(topic.problem(1)).isEmpty();
        topic.archive("b");
        assertThat(topic.consume()).containsExactly("a", "b");
    }

    /** A store with several pools may check the condition in only one of them. */
    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void oneOverwriteOfAConditionalWriteDisqualifiesAStore(int overwritten) {
        SimCluster cluster = SimTieredTopic.start(1, Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "false"));
        AtomicInteger conflicts = new AtomicInteger();
        cluster.bucket.ignoresCondition = key -> conflicts.incrementAndGet() == overwritten;
        cluster.node(1).kill();
        cluster.node(1).configOverrides = Map.of(RemoteStorageKeys.SYSTEM_ENABLE, "true");
        cluster.node(1).start();
        SimTieredTopic topic = new SimTieredTopic(cluster, "t").create(Map.of(), List.of(1));
        topic.write("a");
        topic.advance(10_000);
        assertThat(topic.problem(1)).map(RemoteProblem::message).get().asString().contains("conditional writes");
        assertThat(cluster.bucket.keys(topic.objects().prefix())).isEmpty();
        assertThat(cluster.bucket.objects.keySet()).noneMatch(key -> key.contains("/probe/"));
        assertThat(topic.log().localStartOffset()).isZero();
    }

    @Test
    void aBrokerWithAnotherBucketThanTheControllersUploadsAndDeletesNothing() {
        SimCluster cluster = SimTieredTopic.start(3, Map.of());
        SimNode stray = cluster.node(cluster.store.view().controller() % 3 + 1);
        stray.kill();
        stray.bucket = new SimBucket(cluster.world, new Random(1));
        stray.start();
        SimTieredTopic topic = new SimTieredTopic(cluster, "t").create(Map.of(), List.of(stray.id, stray.id % 3 + 1));
        topic.awaitLeader(stray.id);
        topic.write("a");
        topic.advance(10_000);
        assertThat(topic.awaitProblem(stray.id, Kind.OWNERSHIP).message()).contains("same milena.remote.url");
        assertThat(stray.bucket.objects).isEmpty();
        assertThat(topic.logs()).extracting(PartitionLog::localStartOffset).containsOnly(0L);

        stray.kill();
        stray.bucket = topic.bucket();
        stray.start();
        topic.awaitServing();
        topic.awaitEmptyDisks();
        assertThat(topic.problem(stray.id)).isEmpty();
        assertThat(topic.consume()).containsExactly("a");
    }
}
