package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.backup.format.BackupSizes;

/** A cluster that cannot learn from its metadata whether another site has taken its place. */
class ReplacedClusterTest {

    private static final long RETENTION_MS = 20_000;

    private static SimTieredTopic start(int brokers) {
        return start(brokers, RETENTION_MS);
    }

    private static SimTieredTopic start(int brokers, long retentionMs) {
        Map<String, String> configs = new HashMap<>(SimTiering.BROKER_CONFIG);
        configs.put("log.retention.check.interval.ms", "500");
        SimCluster cluster = SimBackup.start(new Random(1), brokers, new BackupSizes(1_000, 4_000, 4_000, 4_096), configs);
        cluster.afterTask = node -> { };
        Integer[] replicas = cluster.nodes.stream().map(node -> node.id).toArray(Integer[]::new);
        Map<String, String> cleanup = Map.of("cleanup.policy", "delete", "retention.ms", String.valueOf(retentionMs), "segment.ms", "10000");
        new SimTopics(cluster).create("orders", cleanup, replicas);
        return new SimTieredTopic(cluster, "orders");
    }

    @Test
    void withoutItsDatabaseItStillNoticesTheFenceAndItsEnd() {
        SimTieredTopic topic = start(3);
        String fence = topic.leaderNode().image().clusterId() + "/backup/generation/1/fence";
        topic.write("the only copy");
        topic.cluster().nodes.forEach(node -> node.setStoreUnreachable(true));

        topic.bucket().objects.put(fence, new byte[1]);
        topic.advance(2 * RETENTION_MS);

        assertThat(topic.logs()).allMatch(log -> log.logStartOffset() == 0);
        assertThatThrownBy(() -> topic.write("too late")).isInstanceOf(NotEnoughReplicasException.class).hasMessageContaining("promoted");

        topic.bucket().objects.remove(fence);
        topic.await("the retention", () -> topic.log().logStartOffset() == 1);
        topic.write("after the cancellation");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "-30, false", "0, true"})
    void withoutTheBucketItKeepsWhatTheBackupLacks(int clockChangeMinutes, boolean isTiered) {
        SimTieredTopic topic = start(1, 10 * RETENTION_MS);
        topic.set("remote.storage.enable", String.valueOf(isTiered));
        topic.bucket().when(call -> !call.key().contains("/backup/") && isTiered && topic.log().logEndOffset() > 0, SimBucket.Outcome.FAILS);
        topic.write("in the backup");
        topic.advance(5 * RETENTION_MS);
        topic.bucket().when(call -> true, SimBucket.Outcome.FAILS);
        topic.leaderNode().clockOffsetMs = TimeUnit.MINUTES.toMillis(clockChangeMinutes);
        topic.write("the only copy");
        topic.leaderNode().clockOffsetMs = 0;

        topic.advance(40 * RETENTION_MS);
        assertThat(topic.log().logStartOffset()).isOne();

        topic.bucket().recover();
        topic.await("the retention", () -> topic.log().logStartOffset() == 2);
    }

    @Test
    void afterAStartWithoutTheBucketItKeepsEverything() {
        SimTieredTopic topic = start(1);
        topic.advance(RETENTION_MS);
        topic.bucket().when(call -> true, SimBucket.Outcome.FAILS);
        topic.write("the only copy");
        SimNode broker = topic.leaderNode();
        broker.kill();
        broker.start();
        topic.awaitServing();

        topic.advance(40 * RETENTION_MS);
        assertThat(topic.log().logStartOffset()).isZero();

        topic.bucket().recover();
        topic.await("the retention", () -> topic.log().logStartOffset() == 1);
    }

    @Test
    void withoutTheBucketItCompactsOnlyWhatTheBackupHas() {
        SimTieredTopic topic = start(1);
        topic.set("cleanup.policy", "compact");
        topic.set("min.cleanable.dirty.ratio", "0");
        writeSegments(topic, "old", "in the backup");
        topic.advance(RETENTION_MS);
        topic.bucket().when(call -> true, SimBucket.Outcome.FAILS);
        writeSegments(topic, "the only copy", "the latest");
        topic.advance(40 * RETENTION_MS);

        topic.leaderNode().compact();
        assertThat(topic.consume()).containsExactly("in the backup", "the only copy", "the latest");

        topic.bucket().recover();
        topic.advance(5 * RETENTION_MS);
        topic.leaderNode().compact();
        assertThat(topic.consume()).containsExactly("the latest");
    }

    private static void writeSegments(SimTieredTopic topic, String... values) {
        for (String value : values) {
            topic.write(new SimpleRecord(topic.cluster().world.millis(), Utils.utf8("key"), Utils.utf8(value)));
            topic.roll(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterAStartItDeletesNoRecordsOnRequestUntilTheBucketHasAnsweredOrFailedForTenMinutes(boolean answers) {
        SimTieredTopic topic = start(1);
        SimNode broker = topic.leaderNode();
        topic.write("the only copy");
        broker.kill();
        topic.bucket().when(call -> true, SimBucket.Outcome.FAILS);
        broker.start();
        topic.awaitServing();

        broker.sendRequest(SimAdmin.deleteRecords(topic.partition(), -1));
        topic.advance(2_000);
        assertThat(topic.log().logStartOffset()).isZero();

        if (answers) {
            topic.bucket().recover();
        }
        topic.advance(answers ? 2_000 : 600_000);
        broker.sendRequest(SimAdmin.deleteRecords(topic.partition(), -1));
        topic.advance(2_000);
        assertThat(topic.log().logStartOffset()).isOne();
    }
}
