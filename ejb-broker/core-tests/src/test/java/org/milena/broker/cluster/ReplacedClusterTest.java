package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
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
    @ValueSource(booleans = {false, true})
    void withoutTheBucketItKeepsWhatTheBackupLacks(boolean restarts) {
        SimTieredTopic topic = start(1, 10 * RETENTION_MS);
        SimNode broker = topic.leaderNode();
        broker.disk().stampWritesWith(topic.cluster().world::millis);
        topic.write("in the backup");
        topic.advance(5 * RETENTION_MS);
        topic.bucket().when(call -> true, SimBucket.Outcome.FAILS);
        topic.write("the only copy");
        if (restarts) {
            broker.kill();
            broker.start();
            topic.awaitServing();
        }

        topic.advance(40 * RETENTION_MS);
        assertThat(topic.log().logStartOffset()).isOne();

        topic.bucket().recover();
        topic.await("the retention", () -> topic.log().logStartOffset() == 2);
    }

    @Test
    void afterAStartItDeletesNoRecordsOnRequestUntilTheBucketHasAnswered() {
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

        topic.bucket().recover();
        topic.advance(2_000);
        broker.sendRequest(SimAdmin.deleteRecords(topic.partition(), -1));
        topic.advance(2_000);
        assertThat(topic.log().logStartOffset()).isOne();
    }
}
