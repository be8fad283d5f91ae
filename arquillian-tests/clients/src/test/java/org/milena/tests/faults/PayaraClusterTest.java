package org.milena.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.milena.broker.faults.Load;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Nodes;

/**
 * Verifies that brokers form a cluster when they run in three Payara servers. Clients see the same behaviour as with WildFly, which
 * {@link ClusterFaultsTest} tests in more depth.
 */
@LongRun
@NeedsMachine
class PayaraClusterTest {

    private static final int NODES = 3;
    private static final int PARTITIONS = 3;

    @Test
    void acknowledgedWritesSurviveAKilledOrStoppedServer() throws Exception {
        Assumptions.assumeTrue(System.getProperty("milena.bootstrap", "").isEmpty(), "the test only kills servers that it has started");
        Path dir = Path.of(System.getProperty("milena.test.target", "target"), "payara-cluster-" + System.currentTimeMillis()); // unique to this run
        try (Nodes nodes = new Nodes(dir, NODES, System.getProperty("milena.test.payara"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            SegmentCaches.keepInUse(admin);
            Cluster.get(admin.createTopics(List.of(new NewTopic("t", PARTITIONS, (short) NODES).configs(Map.of("min.insync.replicas", "2")))).all());
            try (Load load = new Load(nodes.bootstrap(), "t", PARTITIONS, 3, 200)) {
                load.awaitProgress();
                int killed = leader(admin);
                nodes.kill(killed);
                load.awaitProgress();
                nodes.start(killed);
                load.awaitProgress();
                int stopped = 1 + killed % NODES;
                nodes.stop(stopped);
                load.awaitProgress();
                nodes.start(stopped);
                load.awaitProgress();
                load.finish();
                load.verify();
            }
            assertThat(Cluster.get(admin.describeCluster().nodes())).hasSize(NODES);
            assertThat(nodes.countLogLines("Received new.* cluster view.*\\([23]\\) \\["))
                    .as("the segment caches have found each other").isPositive();
            assertThat(nodes.countLogLines("The segment cache (cannot|failed)")).isZero();
        }
    }

    private static int leader(Admin admin) {
        return Cluster.get(admin.describeTopics(List.of("t")).allTopicNames()).get("t").partitions().get(0).leader().id();
    }
}
