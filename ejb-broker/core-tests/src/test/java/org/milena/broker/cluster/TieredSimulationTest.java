package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.milena.testing.Seeds;

/** Runs {@link ReplicationSimulation} with a tiered topic, whose bucket has faults of its own. Every other seed also moves logs between disks. */
class TieredSimulationTest {

    private static final int RUNS = 6;

    @Test
    void allInvariantsHoldWithATieredTopic() {
        Map<String, Long> counts = new TreeMap<>();
        long[] seeds = Seeds.many(RUNS, 200).toArray();
        for (long seed : seeds) {
            run(seed).tieringCounts().forEach((name, times) -> counts.merge(name, times, Long::sum));
        }
        System.out.println("TieredSimulationTest: " + seeds.length + " seeds, " + counts);
        if (seeds.length >= RUNS) {
            assertThat(counts).allSatisfy((name, times) -> assertThat(times).as(name).isPositive());
        }
    }

    @Test
    void theSeedDeterminesTheWholeRun() {
        for (long seed = 2; seed < (Seeds.isLongRun() ? 14 : 3); seed++) {
            assertThat(run(seed).cluster.random.nextLong()).as("the next random number").isEqualTo(run(seed).cluster.random.nextLong());
        }
    }

    private static ReplicationSimulation run(long seed) {
        ReplicationSimulation simulation = ReplicationSimulation.withTieredTopic(seed);
        try {
            simulation.run();
        } catch (RuntimeException | Error e) {
            throw new AssertionError("-Dseed=" + seed + ": " + e.getMessage(), e);
        }
        return simulation;
    }
}
