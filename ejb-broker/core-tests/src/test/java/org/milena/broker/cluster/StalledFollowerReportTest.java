package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.ReplicationStatus;
import org.milena.broker.api.operation.ReplicationStatus.Partition;
import org.milena.broker.api.operation.ReplicationStatus.StalledFollower;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.operation.Operations;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;

/** A follower that makes no progress is reported to the console, with its reason. */
class StalledFollowerReportTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, "192.0.2.7");

    /** Simulated brokers do not serve the request for stalled followers, like those of an earlier release. */
    @Test
    void aBrokerReportsItsOwnFollowersWhenOthersDoNotServeTheRequest() {
        SimCluster cluster = new SimCluster(new Random(1), 3);
        new SimTopics(cluster).create("orders", 1, 2, 3);
        cluster.cut(3, 1);
        cluster.world.advance(20_000);
        CompletableFuture<ReplicationStatus> status = cluster.node(3).operations().brokers().replication(ANNA).toCompletableFuture();
        cluster.world.advance(100);
        assertThat(status.getNow(null).stalled()).singleElement().satisfies(follower -> {
            assertThat(follower.partition()).isEqualTo(new Partition("orders", 0));
            assertThat(List.of(follower.broker(), follower.leader())).containsExactly(3, 1);
            assertThat(follower.reason()).contains("the leader cannot be reached");
            assertThat(follower.duration()).isGreaterThanOrEqualTo(Duration.ofSeconds(10));
        });
    }

    /** Long, because a follower counts as stalled only after ten seconds. */
    @Test
    @LongRun
    void everyBrokerReportsAFollowerOfAnother(@TempDir Path dir) throws Exception {
        try (Brokers brokers = new Brokers(dir, id -> Map.of("replica.fetch.max.bytes", "1000"))) {
            Operations first = brokers.broker(1).broker().operations();
            first.topics().create(ANNA, new NewTopic("orders", 1, 3, Map.of("follower.replication.throttled.replicas", "*")))
                    .toCompletableFuture().join();
            first.brokers().alterSettings(ANNA, null, Map.of("follower.replication.throttled.rate", "1")).toCompletableFuture().join();
            brokers.stop(3);
            brokers.awaitLeader("orders", 0);
            for (int i = 0; i < 5; i++) {
                first.records().send(ANNA, "orders", new NewRecord(0, Instant.now(), null, new byte[2_000], List.of())).toCompletableFuture().join();
            }
            brokers.start(3);
            for (int id = 1; id <= 3; id++) {
                Operations operations = brokers.broker(id).broker().operations();
                Wait.until("broker " + id + " reports the follower", () -> !stalled(operations).isEmpty());
                assertThat(stalled(operations)).singleElement().matches(follower -> follower.broker() == 3 && follower.reason().contains("throttle"));
            }
            ByteArrayOutputStream metrics = new ByteArrayOutputStream();
            brokers.broker(3).broker().metrics().scrape(metrics, null);
            assertThat(metrics.toString(StandardCharsets.UTF_8)).contains("milena_replicas_stalled 1.0", "milena_replicas_catching_up 1.0")
                    .containsPattern("replicafetchermanager_maxlag\\S+ [1-4]");
        }
    }

    private static List<StalledFollower> stalled(Operations operations) {
        return operations.brokers().replication(ANNA).toCompletableFuture().join().stalled();
    }
}
