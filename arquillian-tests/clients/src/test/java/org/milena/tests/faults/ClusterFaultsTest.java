package org.milena.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.milena.broker.faults.ReplicaVerifier;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.testing.Seeds;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Nodes;

/**
 * Injects faults into a cluster of three WildFly servers, in an order that the seed determines, while all {@link Workloads} run. Verifies that no
 * acknowledged write is lost, duplicated or partially applied, and that all replicas are identical. {@code -Dseed=} repeats a run, and
 * {@code -Dmilena.cluster.minutes=60} keeps it going for an hour. See also {@link SegmentCaches}.
 */
@NeedsMachine
@LongRun
class ClusterFaultsTest {

    private static final int NODES = 3;

    private final Random random = Seeds.random();

    @Test
    void acknowledgedWritesSurviveEveryFault() throws Exception {
        List<Fault> faults = List.of(Fault.values());
        long minutes = Long.getLong("milena.cluster.minutes", 0);
        Assumptions.assumeTrue(System.getProperty("milena.bootstrap", "").isEmpty(), "the test only kills servers that it has started");
        Path dir = Path.of(System.getProperty("milena.test.target", "target"), "cluster-" + System.currentTimeMillis()); // unique to this run
        try (Nodes nodes = new Nodes(dir, NODES); Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            Cluster.get(admin.createTopics(Workloads.TOPICS.stream().map(name -> new NewTopic(name, Workloads.PARTITIONS, (short) NODES)).toList())
                    .all());
            try (Workloads loads = new Workloads(nodes, random.nextLong()); SegmentCaches caches =
                    new SegmentCaches(admin, NODES, random.nextLong())) {
                FaultInjector injector = new FaultInjector(nodes, NODES, admin, random, loads);
                List<Fault> order = new ArrayList<>(faults);
                long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
                for (int round = 0; round < order.size() || System.nanoTime() < end; round++) {
                    if (round % order.size() == 0) { // Every fault is injected once before any is repeated.
                        Collections.shuffle(order, random);
                    }
                    loads.awaitProgress();
                    injector.inject(order.get(round % order.size()));
                }
                loads.awaitProgress();
                loads.finish();
                loads.verify();
                long batches = new ReplicaVerifier(nodes.bootstrap(), nodes.logDirs())
                        .verify(Stream.concat(Workloads.TOPICS.stream(), Stream.of("__consumer_offsets", "__transaction_state")).toList());
                System.out.println("ClusterFaultsTest: " + injector.injected() + "; " + loads.summary() + "; " + batches
                        + " batches identical in all replicas; " + nodes.elections()
                        + " elections, " + nodes.countLogLines("Truncating partition .* to match leader") + " truncations; " + caches);
                assertThat(caches.modeTookEffect()).as("a cache was wiped").isTrue();
                assertThat(nodes.countLogLines("The segment cache failed")).isZero();
                assertThat(injector.injected()).containsOnlyKeys(faults);
            }
        }
    }
}
