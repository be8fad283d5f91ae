package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Runs {@link DamageSimulation} with many seeds. {@code -Dseed=} repeats one run, and {@code -Dtrace=true} prints its events. */
class DamageSimulationTest {

    private static final boolean LONG = Boolean.getBoolean("milena.long");
    private static final int DEFAULT_RUNS = 25;

    @Test
    void whileOneHealthyCopyExistsNoRecordIsLostAndAllReplicasAreRepaired() {
        long firstSeed = Long.getLong("seed", LONG ? System.nanoTime() : 0);
        int count = Integer.getInteger("seeds", Long.getLong("seed") != null ? 1 : LONG ? 1_000 : DEFAULT_RUNS);
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            DamageSimulation simulation = new DamageSimulation(seed);
            try {
                simulation.run();
            } catch (RuntimeException | Error e) {
                throw new AssertionError("-Dseed=" + seed + ": " + e.getMessage(), e);
            }
            simulation.counts().forEach((name, times) -> counts.merge(name, times, Long::sum));
        }
        System.out.println("DamageSimulationTest: " + count + " seeds from " + firstSeed + ", " + counts);
        if (count >= DEFAULT_RUNS) {
            assertThat(counts).containsKeys(Arrays.stream(SimDiskDamage.Kind.values()).map(Enum::name).toArray(String[]::new))
                    .containsKeys("compactions", "CLOCK", "EVERY_REPLICA");
            assertThat(counts.get("repairs")).isPositive();
        }
    }
}
