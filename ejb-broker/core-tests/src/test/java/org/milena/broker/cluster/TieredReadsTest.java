package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.cluster.SimTieredTopic.entries;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.cluster.SimBucket.Call;
import org.milena.broker.cluster.SimBucket.Outcome;
import org.milena.broker.config.Proves;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.remote.RemoteProblem;
import org.milena.broker.remote.RemoteProblem.Kind;

/** Fetches of records that are only in the bucket. */
class TieredReadsTest {

    /** KAFKA-16780: a fetch downloaded the indexes of all later segments to find the abort markers. */
    @Test
    void anObjectKnowsItsAbortedTransactionsWhoseMarkersComeLater() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        SimTransaction transaction = SimTransaction.begin(topic, "aborted");
        topic.roll(1);
        topic.write("between");
        topic.roll(1);
        transaction.end(topic, false);
        topic.set("local.retention.bytes", "0");
        topic.awaitEmptyDisks();
        assertThat(topic.remoteRanges()).containsExactly("0-0", "1-1", "2-2");

        assertThat(topic.fetch(0).abortedTransactions()).singleElement().satisfies(aborted -> assertThat(aborted.firstOffset()).isZero());
        assertThat(topic.bucket().calls).filteredOn(Call::isDownload).extracting(Call::key)
                .containsOnly(topic.manifest().segments().get(0).key());
        assertThat(topic.consume()).containsExactly("between");
    }

    /** Redpanda 7819: near the border, the records came from one tier and the list of aborted transactions from the other. */
    @Test
    void aRemoteRecordIsAbortedByAMarkerThatIsStillLocal() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        SimTransaction transaction = SimTransaction.begin(topic, "aborted");
        topic.roll(1);
        topic.advance(2_000);
        transaction.end(topic, false);
        topic.write("after");
        topic.await("the first segment to leave the disk", () -> topic.log().localStartOffset() > 0);
        topic.bucket().when(Call::createsSegment, Outcome.FAILS);
        assertThat(topic.consume()).containsExactly("after");
        assertThat(topic.log().localStartOffset()).isEqualTo(1);
    }

    /** Issues 404 and 696 of Aiven's plugin: each fetch that timed out cancelled its download, so that a slow bucket was never read. */
    @ParameterizedTest
    @ValueSource(ints = {200, 2_000})
    @Proves(RemoteStorageKeys.FETCH_MAX_WAIT_MS)
    void aFetchThatTimesOutLetsItsDownloadFinish(int waitMs) {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.setOnBrokers(RemoteStorageKeys.FETCH_MAX_WAIT_MS, String.valueOf(waitMs));
        topic.archive("a");
        topic.bucket().when(Call::isDownload, Outcome.HELD);
        for (String download : List.of("index", "chunk")) {
            long startMs = topic.cluster().world.millis();
            PartitionData timedOut = topic.fetch(0);
            assertThat(topic.cluster().world.millis() - startMs).as("the wait for the " + download).isEqualTo(waitMs);
            assertThat(Errors.forCode(timedOut.errorCode())).isEqualTo(Errors.NONE);
            assertThat(entries(timedOut)).isEmpty();
            topic.bucket().release();
            topic.advance(100);
        }
        assertThat(entries(topic.fetch(0))).extracting(LogEntry::value).containsExactly("a");
        assertThat(topic.bucket().calls).filteredOn(Call::isDownload).hasSize(2);
    }

    /**
     * KAFKA-14915: a fetch served one remote partition only. KAFKA-19795: it then let each of them exceed fetch.max.bytes by a batch. Here a local
     * partition with a backlog competes too.
     */
    @Test
    void allPartitionsTakeTurnsWithinTheFetchSize() {
        SimTieredTopic first = SimTieredTopic.on(1, Map.of());
        SimTieredTopic second = new SimTieredTopic(first.cluster(), "second").create(Map.of(), List.of(1));
        SimTieredTopic local = new SimTieredTopic(first.cluster(), "local").create(SimTieredTopic.KEEP_LOCAL, List.of(1));
        first.archive("first");
        second.archive("second");
        local.write("local");
        List.of(first, second).forEach(SimTieredTopic::consume);
        List<FetchTopic> all = List.of(first.from(0), local.from(0), second.from(0));

        assertThat(values(fetch(first, new FetchRequestData().setTopics(all)))).containsExactlyInAnyOrder("first", "second", "local");
        FetchResponseData response = fetch(first, new FetchRequestData().setTopics(all).setMaxBytes(1).setSessionEpoch(0));
        List<List<String>> served = new ArrayList<>(List.of(values(response)));
        for (int epoch = 1; epoch < all.size(); epoch++) {
            served.add(values(fetch(first, new FetchRequestData().setMaxBytes(1).setSessionId(response.sessionId()).setSessionEpoch(epoch))));
        }
        assertThat(served).containsExactlyInAnyOrder(List.of("first"), List.of("second"), List.of("local"));
    }

    @ParameterizedTest
    @EnumSource(names = {"HELD", "FAILS"})
    void aRemotePartitionDoesNotDelayALocalOne(Outcome downloads) {
        SimTieredTopic remote = SimTieredTopic.on(1, Map.of());
        SimTieredTopic local = new SimTieredTopic(remote.cluster(), "local").create(SimTieredTopic.KEEP_LOCAL, List.of(1));
        remote.archive("remote");
        local.write("local");
        remote.bucket().when(Call::isDownload, downloads);
        for (int attempt = 0; attempt < 2; attempt++) {
            long startMs = remote.cluster().world.millis();
            assertThat(values(fetch(remote, new FetchRequestData().setTopics(List.of(remote.from(0), local.from(0))).setSessionEpoch(0)
                    .setMinBytes(1).setMaxWaitMs(500)))).containsExactly("local");
            assertThat(remote.cluster().world.millis()).isEqualTo(startMs);
            remote.advance(100);
        }
    }

    private static FetchResponseData fetch(SimTieredTopic topic, FetchRequestData request) {
        return topic.ask(topic.leaderNode(), SimTieredTopic.FETCH_VERSION, request, FetchResponseData.class);
    }

    private static List<String> values(FetchResponseData response) {
        return response.responses().stream().flatMap(topic -> entries(topic.partitions().get(0)).stream()).map(LogEntry::value).toList();
    }

    @Test
    void theAlertOfAMissingObjectEndsWhenItsRecordsAreDeleted() {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.archive("a");
        topic.bucket().objects.keySet().removeIf(key -> key.startsWith(topic.objects().prefix()) && !key.contains("manifest"));
        assertThat(Errors.forCode(topic.fetch(0).errorCode())).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        topic.awaitProblem(1, Kind.DAMAGE);

        topic.deleteRecords(1);
        assertThat(topic.problem(1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"damaged segment", "missing segment", "damaged manifest", "missing manifest"})
    void damageGivesARetriableErrorAndAnAlertUntilItIsRepaired(String damage) {
        SimTieredTopic topic = SimTieredTopic.on(1, Map.of());
        topic.archive("a");
        topic.cluster().node(1).kill();
        Map<String, byte[]> objects = topic.bucket().objects;
        Map<String, byte[]> saved = new HashMap<>();
        for (String key : topic.bucket().keys(topic.objects().prefix())) {
            if (key.contains("manifest") == damage.endsWith("manifest")) {
                saved.put(key, objects.remove(key));
            }
        }
        if (damage.startsWith("damaged")) {
            saved.forEach((key, bytes) -> {
                objects.put(key, bytes.clone());
                objects.get(key)[30] ^= 1;
            });
        }
        topic.cluster().node(1).start();
        topic.write("b");
        topic.advance(5_000);
        assertThat(Errors.forCode(topic.fetch(0).errorCode())).isEqualTo(Errors.KAFKA_STORAGE_ERROR);
        assertThat(topic.problem(1)).map(RemoteProblem::kind).contains(Kind.DAMAGE);
        if (damage.endsWith("segment")) {
            assertThat(topic.problem(1).orElseThrow().message()).contains("with offsets 0 to 0 of " + topic.partition());
        }
        assertThat(topic.log().logStartOffset()).isZero();
        assertThat(topic.log().directory().online()).isTrue();

        objects.putAll(saved);
        assertThat(topic.consume()).containsExactly("a", "b");
        topic.awaitEmptyDisks();
        topic.await("the end of the alert", () -> topic.problem(1).isEmpty());
    }
}
