package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.cluster.SimBucket.Call;
import org.milena.broker.cluster.SimBucket.Outcome;
import org.milena.broker.remote.RemoteProblem;

/**
 * Leaders whose logs lack records that are in the bucket, or have others. In KAFKA-15241 such a leader took the tiered end for its own, and never
 * uploaded the records below it.
 */
class TieredUncleanElectionTest {

    private static SimTieredTopic onTwoOfThreeBrokers() {
        return new SimTieredTopic(SimTieredTopic.start(3, Map.of()), "t").create(Map.of("unclean.leader.election.enable", "true"), List.of(1, 2));
    }

    /** Broker 2 has only the first record, and no broker leads. */
    private static SimTieredTopic afterTheLossOfTheOnlyInSyncReplica() {
        SimTieredTopic topic = onTwoOfThreeBrokers();
        topic.write("a");
        topic.cluster().node(2).kill();
        topic.archive("b", "c");
        topic.cluster().node(1).kill();
        return topic;
    }

    private static void assertUnavailable(SimTieredTopic topic) {
        topic.awaitLeader(2);
        topic.advance(5_000);
        assertThat(Errors.forCode(topic.fetch(1).errorCode())).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(topic.cluster().node(2).broker().remoteLogs().status(topic.partition()).orElseThrow().problem().message())
                .contains("unavailable", "unclean election");
    }

    @Test
    void aShorterLogContinuesAtTheTieredEnd() {
        SimTieredTopic topic = afterTheLossOfTheOnlyInSyncReplica();
        topic.cluster().node(2).start();
        topic.write("d");
        assertThat(topic.consume()).containsExactly("a", "b", "c", "d");
        topic.cluster().node(1).start();
        topic.awaitEmptyDisks();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anEmptyLogContinuesAtTheTieredEnd(int brokers) {
        SimTieredTopic topic = SimTieredTopic.on(brokers, Map.of("unclean.leader.election.enable", "true"));
        topic.archive("a", "b");
        topic.cluster().nodes.forEach(SimNode::loseDisk);
        topic.cluster().nodes.forEach(SimNode::start);
        if (brokers == 1) { // A standalone broker leaves the decision to its operator.
            assertThat(new SimAdmin(topic.cluster()).electUncleanly("t")).isEqualTo(Errors.NONE);
        }
        topic.write("c");
        assertThat(topic.consume()).containsExactly("a", "b", "c");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTransactionWhoseMarkerWasLostHasItsOutcomeAndARetryIsStillRecognized(boolean commits) {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.writeAs(7_000, "a");
        SimTransaction.uploadWithoutMarker(topic, "b", commits);
        topic.cluster().node(1).loseDisk();
        topic.cluster().node(1).start();
        assertThat(new SimAdmin(topic.cluster()).electUncleanly("t")).isEqualTo(Errors.NONE);
        topic.writeAs(7_000, "a");
        topic.write("c");
        assertThat(topic.consume()).isEqualTo(commits ? List.of("a", "b", "c") : List.of("a", "c"));
    }

    @Test
    void theLeaderWaitsForTheBucketAlsoAfterARestart() {
        SimTieredTopic topic = afterTheLossOfTheOnlyInSyncReplica();
        topic.bucket().when(call -> true, Outcome.FAILS);
        topic.cluster().node(2).start();
        assertUnavailable(topic);
        topic.cluster().node(2).kill();
        topic.cluster().node(2).start();
        assertUnavailable(topic);
        topic.bucket().recover();
        topic.write("d");
        assertThat(topic.consume()).containsExactly("a", "b", "c", "d");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theLastInSyncReplicaWaitsForTheBucketWhenItReturnsWithANewDisk(int replicas) {
        SimTieredTopic topic = new SimTieredTopic(SimTieredTopic.start(3, Map.of()), "t").create(Map.of(), List.of(2, 1).subList(0, replicas));
        topic.cluster().node(1).kill();
        topic.archive("a", "b");
        topic.cluster().node(2).loseDisk();
        topic.cluster().node(2).start();
        topic.advance(10_000);
        topic.bucket().when(Call::isManifest, Outcome.FAILS);
        assertThat(new SimAdmin(topic.cluster()).electUncleanly("t")).isEqualTo(Errors.NONE);
        topic.advance(30_000);
        assertUnavailable(topic);
        topic.bucket().recover();
        topic.write("c");
        assertThat(topic.consume()).containsExactly("a", "b", "c");
    }

    /** Its own image has no leader for the partition from the start, but the store must not keep the old one. */
    @Test
    void aControllerThatReturnsWithANewDiskStoresThatItNoLongerLeads() {
        SimTieredTopic topic = SimTieredTopic.on(2, Map.of("remote.storage.enable", "false"));
        new SimAdmin(topic.cluster()).reassign("t", 1);
        topic.cluster().node(2).kill();
        topic.cluster().node(1).loseDisk();
        topic.cluster().node(1).start();
        topic.advance(10_000);
        assertThat(topic.cluster().store.load().topics().get(0).partitions().get(0).leader()).isEqualTo(-1);
    }

    @Test
    void aBrokerThatDiesAtItsElectionWaitsAfterItsRestart() {
        SimTieredTopic topic = afterTheLossOfTheOnlyInSyncReplica();
        topic.advance(10_000);
        topic.set("unclean.leader.election.enable", "false");
        topic.cluster().node(2).start();
        topic.advance(10_000);
        topic.cluster().node(2).kill();
        assertThat(new SimAdmin(topic.cluster()).electUncleanly("t")).isEqualTo(Errors.NONE);
        topic.bucket().when(Call::isManifest, Outcome.FAILS);
        topic.cluster().node(2).start();
        topic.advance(30_000);
        assertUnavailable(topic);
        topic.bucket().recover();
        assertThat(topic.consume()).containsExactly("a", "b", "c");
    }

    /** The follower shares the records up to the new leader's first. They end inside a transaction whose marker only the bucket remembers. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aFollowerDoesNotKeepATransactionOpenThatItsLeaderHasSkipped(int divergingRecords) {
        SimTieredTopic topic = onTwoOfThreeBrokers();
        topic.set("local.retention.ms", "-2");
        SimTransaction transaction = SimTransaction.begin(topic, "a");
        topic.roll(1);
        topic.write(Collections.nCopies(divergingRecords, "lost").toArray(String[]::new));
        topic.cluster().node(2).kill();
        topic.advance(5_000);
        transaction.end(topic, true);
        topic.awaitUploaded(1);
        topic.cluster().node(1).loseDisk();
        topic.cluster().node(1).start();
        topic.awaitLeader(1);
        topic.awaitServing();

        topic.cluster().node(2).start();
        topic.await("the follower", topic.cluster()::isInSync);
        assertThat(topic.log(2).firstUnstableOffset()).isEqualTo(Long.MAX_VALUE);
        assertThat(topic.consume()).containsExactly("a");
    }

    @Test
    void aWaitEndsWhenTieredStorageIsDisabled() {
        SimTieredTopic topic = afterTheLossOfTheOnlyInSyncReplica();
        topic.bucket().when(call -> true, Outcome.FAILS);
        topic.cluster().node(2).start();
        assertUnavailable(topic);
        topic.set("remote.log.delete.on.disable", "true");
        topic.set("remote.storage.enable", "false");
        topic.write("d");
        assertThat(topic.consume()).containsExactly("a", "d");
    }

    @Test
    void afterElectionsBackAndForthTheUploadedHistoryRemains() {
        SimTieredTopic topic = onTwoOfThreeBrokers();
        topic.archive("common");
        topic.set("local.retention.ms", "-2");
        topic.cluster().node(2).kill();
        topic.write("x1", "x2", "x3");
        topic.cluster().node(1).kill();
        topic.cluster().node(2).start();
        topic.awaitLeader(2);
        topic.set("local.retention.ms", "1000");
        topic.archive("y1", "y2");
        topic.cluster().node(2).kill();
        topic.cluster().node(1).start();
        topic.archive("x4");
        topic.cluster().node(1).kill();
        topic.cluster().node(2).start();
        assertThat(topic.consume()).containsExactly("common", "y1", "y2", "x4");
        assertThat(topic.displaced()).isEmpty();
    }

    /** Broker 1 has no record left at the bucket's offsets, but what it has after them is of an earlier epoch. */
    @Test
    void theExpiryOfASupersededLogRemovesNoRemoteRecord() {
        SimTieredTopic topic = onTwoOfThreeBrokers();
        topic.set("local.retention.ms", "-2");
        topic.cluster().node(2).kill();
        topic.bucket().when(call -> true, Outcome.FAILS);
        topic.write("x1", "x2", "x3");
        topic.roll(1);
        topic.write("x4");
        topic.deleteRecords(3);
        topic.cluster().node(1).kill();
        topic.bucket().recover();
        topic.cluster().node(2).start();
        topic.awaitLeader(2);
        topic.set("local.retention.ms", "1000");
        topic.archive("y1", "y2");
        topic.cluster().node(2).kill();
        topic.cluster().node(1).start();
        topic.archive("z");
        assertThat(topic.consume()).containsExactly("y1", "y2", "z");
    }

    /** The new leader joins the ISR in the same change that elects it. */
    @Test
    void theEndOfAReassignmentIsNoUncleanElection() {
        SimTieredTopic topic = onTwoOfThreeBrokers();
        topic.archive("a");
        topic.bucket().when(call -> true, Outcome.FAILS);
        new SimAdmin(topic.cluster()).reassign("t", 3);
        topic.awaitLeader(3);
        topic.write("b");
        assertThat(SimTieredTopic.entries(topic.fetch(1))).extracting(LogEntry::value).containsExactly("b");
    }

    /** A directory that is not mounted, or a wrong URL, looks like a partition without remote records. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLeaderDoesNotBelieveAnEmptyBucket(boolean isEmptyForAll) {
        SimTieredTopic topic = afterTheLossOfTheOnlyInSyncReplica();
        SimBucket empty = new SimBucket(topic.cluster().world, new Random(1));
        topic.cluster().node(3).kill();
        topic.cluster().node(3).bucket = isEmptyForAll ? empty : topic.bucket();
        topic.cluster().node(3).start();
        topic.advance(10_000);
        topic.cluster().node(2).bucket = empty;
        topic.cluster().node(2).start();
        assertUnavailable(topic);

        for (SimNode node : topic.cluster().nodes.subList(1, 3)) {
            node.kill();
            node.bucket = topic.bucket();
            node.start();
        }
        topic.write("d");
        assertThat(topic.consume()).containsExactly("a", "b", "c", "d");
    }

    /** Broker 1 is replaced before its upload of offsets 0 to 2 is recorded, and broker 2 then writes other records at 1 and 2. */
    private static SimTieredTopic withDivergedLeader() {
        SimTieredTopic topic = onTwoOfThreeBrokers();
        topic.write("a");
        topic.cluster().node(2).kill();
        topic.bucket().when(call -> call.createsManifest() && topic.manifest().number() > 0, Outcome.HELD);
        topic.set("local.retention.ms", "20000");
        topic.write("lost", "lost too");
        topic.await("the upload", topic.bucket()::isHolding);
        topic.bucket().recover();
        topic.cluster().isolate(1);
        topic.cluster().node(1).setStoreUnreachable(true);
        topic.cluster().node(2).start();
        topic.awaitLeader(2);
        topic.bucket().when(Call::createsManifest, Outcome.FAILS);
        topic.write("b", "c");
        topic.bucket().release();
        topic.await("the stale leader's deletion", () -> topic.log(1).localStartOffset() == 3);
        topic.bucket().recover();
        return topic;
    }

    @ParameterizedTest
    @EnumSource(names = {"SUCCEEDS", "RESPONSE_LOST"})
    void aLateUploadIsDisplacedByTheAcknowledgedRecords(Outcome manifestWrites) {
        SimTieredTopic topic = withDivergedLeader();
        topic.bucket().when(Call::createsManifest, manifestWrites);
        topic.await("the new leader's upload", () -> topic.log(2).localStartOffset() == 3);
        topic.bucket().recover();
        assertThat(topic.remoteRanges()).containsExactly("0-0", "1-2");
        assertThat(topic.consume()).containsExactly("a", "b", "c");
        assertThat(topic.awaitProblem(2, RemoteProblem.Kind.DISPLACED).message()).contains("t-0 from offset 1 to 2 have left the log");
        assertThat(topic.exportDisplaced()).containsExactly("lost", "lost too");
    }

    @Test
    void aReplicaDoesNotServeWhatWasCutFromTheManifestThatItRemembers() {
        SimTieredTopic topic = withDivergedLeader();
        topic.await("the new leader's upload", () -> topic.log(2).localStartOffset() == 3);
        topic.cluster().heal();
        topic.cluster().node(1).setStoreUnreachable(false);
        topic.bucket().when(call -> call.caller().id == 1 && call.isManifest(), Outcome.FAILS);
        topic.await("the old leader to follow", () -> topic.cluster().isInSync() && topic.cluster().node(1).replicas.led("t", 0) == null);
        topic.cluster().node(2).kill();
        topic.awaitLeader(1);
        assertThat(SimTieredTopic.entries(topic.fetch(1))).isEmpty();
        topic.bucket().recover();
        assertThat(topic.consume()).containsExactly("a", "b", "c");
    }
}
