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
import org.milena.broker.faults.Replicas;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;
import org.milena.testing.Seeds;
import org.milena.tests.broker.Cluster;
import org.milena.tests.broker.Nodes;

/**
 * Three WildFly servers that are one cluster, and faults that the seed orders, while applications of all kinds are at work ({@link Loads}). Nothing
 * that was acknowledged is lost, doubled or torn, and all replicas are the same. {@code -Dseed=} repeats a run,
 * {@code -Dmilena.cluster.minutes=60} goes on for an hour; see also {@link SegmentCaches}.
 */
@NeedsMachine
@LongRun
class ClusterFaultsTest {

    private static final int NODES = 3;

    private final Random random = Seeds.random();

    @Test
    void whatWasAcknowledgedSurvivesWhateverFails() throws Exception {
        List<Fault> faults = List.of(Fault.values());
        long minutes = Long.getLong("milena.cluster.minutes", 0);
        Assumptions.assumeTrue(System.getProperty("milena.bootstrap", "").isEmpty(), "only servers of our own are killed");
        Path dir = Path.of(System.getProperty("milena.test.target", "target"), "cluster-" + System.currentTimeMillis()); // of this run alone
        try (Nodes nodes = new Nodes(dir, NODES); Admin admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrap()))) {
            Cluster.get(admin.createTopics(Loads.TOPICS.stream().map(name -> new NewTopic(name, Loads.PARTITIONS, (short) NODES)).toList()).all());
            try (Loads loads = new Loads(nodes, random.nextLong()); SegmentCaches caches = new SegmentCaches(admin, NODES, random.nextLong())) {
                Faults strikes = new Faults(nodes, NODES, admin, random, loads);
                List<Fault> order = new ArrayList<>(faults);
                long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
                for (int turn = 0; turn < order.size() || System.nanoTime() < end; turn++) {
                    if (turn % order.size() == 0) { // each once before any comes again
                        Collections.shuffle(order, random);
                    }
                    loads.awaitProgress();
                    strikes.strike(order.get(turn % order.size()));
                }
                loads.awaitProgress();
                loads.finish();
                loads.verify();
                long batches = new Replicas(nodes.bootstrap(), nodes.logs())
                        .verify(Stream.concat(Loads.TOPICS.stream(), Stream.of("__consumer_offsets", "__transaction_state")).toList());
                System.out.println("ClusterFaultsTest: " + strikes.struck() + "; " + loads.summary() + "; " + batches
                        + " batches the same in all replicas; " + nodes.elections()
                        + " elections, " + nodes.logged("Truncating partition .* to match leader") + " truncations; " + caches);
                assertThat(caches.hasStruck()).as("a cache was wiped").isTrue();
                assertThat(nodes.logged("The segment cache failed")).isZero();
                assertThat(strikes.struck()).containsOnlyKeys(faults);
            }
        }
    }
}
