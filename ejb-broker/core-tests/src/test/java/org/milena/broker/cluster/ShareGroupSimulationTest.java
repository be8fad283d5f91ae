package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.milena.testing.SecondTier;

/**
 * The histories of {@link ReplicationSimulationTest} with a share group whose members acknowledge plainly and in XA branches, compared with
 * the {@link ReferenceQueue}. {@code -Dseed=}, {@code -Dseeds=} and {@code -Dtrace=true} work as they do there.
 */
@SecondTier
class ShareGroupSimulationTest {

    private static final boolean LONG = Boolean.getBoolean("milena.long");
    private static final int QUICK = 10;

    @Test
    void theQueueFollowsItsModelWhateverFails() {
        long first = Long.getLong("seed", LONG ? System.nanoTime() : 0);
        int count = Integer.getInteger("seeds", Long.getLong("seed") != null ? 1 : LONG ? 200 : QUICK);
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = first; seed < first + count; seed++) {
            run(seed).queueCounts().forEach((what, times) -> counts.merge(what, times, Long::sum));
        }
        System.out.println("ShareGroupSimulationTest: " + count + " seeds from " + first + ", " + counts);
        if (count >= QUICK) {
            assertThat(counts).containsKeys("deliveries", "redeliveries", "last deliveries", "acknowledgements", "XA commits",
                    "XA rollbacks after prepare", "dead letters", "releases with a backoff", "uncounted releases", "moved by the operator",
                    "delivered now by the operator", "listed as DELAYED", "listed as BACKOFF", "listed as WAITING_FOR_KEY", "listed as INVALID_TIME",
                    "listed as IN_TRANSACTION", "queues drained past waiting records", "pages written",
                    "leader changes with pages", "coordinator changes with pages", "XA acknowledgements with pages",
                    "leaders hung after an acknowledgement", "followers", "ranked deliveries");
        }
        if (count >= 10 * QUICK) {
            assertThat(counts).containsKeys("records shown past an open transaction", "leaders hung with followers in doubt",
                    "reports of dropped locks", "queues at their limits");
        }
    }

    @Test
    void aSeedDeterminesTheHistory() {
        assertThat(run(1).cluster.random.nextLong()).as("the next random number").isEqualTo(run(1).cluster.random.nextLong());
    }

    private static ReplicationSimulation run(long seed) {
        ReplicationSimulation history = ReplicationSimulation.withShareGroup(seed);
        try {
            history.run();
        } catch (RuntimeException | Error e) {
            throw new AssertionError("-Dseed=" + seed + ": " + e.getMessage(), e);
        }
        return history;
    }
}
