package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.milena.testing.Seeds;

/** Runs {@link SiteSwitchSimulation}. */
class SiteSwitchSimulationTest {

    private static final int RUNS = 1;
    /** For so many points of each generation, a further cluster starts. */
    private static final int CLUSTERS = Integer.getInteger("clusters", Seeds.isLongRun() ? Integer.MAX_VALUE : 0);

    @Test
    void eachSiteContinuesThePointOfTheOneBefore() {
        Map<String, Long> counts = new TreeMap<>();
        long[] seeds = Seeds.many(RUNS, 50).toArray();
        for (long seed : seeds) {
            run(seed).forEach((name, times) -> counts.merge(name, times, Long::sum));
        }
        System.out.println("SiteSwitchSimulationTest: " + seeds.length + " seeds, " + counts);
        assertThat(counts).containsKey("complete points");
        if (seeds.length >= 50) {
            assertThat(counts).containsKeys("switches: PLANNED", "switches: FAILOVER", "switches: EARLIER_PROMOTION", "switches: RESTORE",
                    "switches: WITHOUT_BUCKET", "cancelled promotions", "kills of the only in-sync replica");
        }
    }

    static Map<String, Long> run(long seed) {
        try {
            return new SiteSwitchSimulation(seed).run(CLUSTERS);
        } catch (RuntimeException | Error e) {
            throw new AssertionError("-Dseed=" + seed + ": " + e.getMessage(), e);
        }
    }
}
