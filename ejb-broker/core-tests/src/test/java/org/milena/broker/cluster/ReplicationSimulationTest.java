package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.milena.broker.cluster.SimFaults.Fault;

/**
 * Runs {@link ReplicationSimulation} with many seeds. {@code -Dseed=} repeats one run, and {@code -Dtrace=true} prints its events. {@code -Dseeds=}
 * sets the number of runs, and {@code -Dforgets=true} lets the metadata store lose its latest changes.
 */
class ReplicationSimulationTest {

    private static final boolean LONG = Boolean.getBoolean("milena.long");
    private static final boolean STORE_MAY_ROLL_BACK = Boolean.getBoolean("forgets");

    /** The default number of runs, which is enough for each kind of fault to occur. */
    private static final int DEFAULT_RUNS = 25;

    @Test
    void allInvariantsHoldUnderRandomFaults() {
        long firstSeed = Long.getLong("seed", LONG ? System.nanoTime() : 0);
        int count = Integer.getInteger("seeds", Long.getLong("seed") != null ? 1 : LONG ? 450 : DEFAULT_RUNS);
        Map<Fault, Integer> injected = new EnumMap<>(Fault.class);
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            ReplicationSimulation simulation = run(seed);
            simulation.faults.injectedCounts.forEach((fault, times) -> injected.merge(fault, times, Integer::sum));
            simulation.counts().forEach((name, times) -> counts.merge(name, times, Long::sum));
        }
        System.out.println("ReplicationSimulationTest: " + count + " seeds from " + firstSeed + ", " + counts + ", faults " + injected);
        if (count >= DEFAULT_RUNS) {
            assertThat(injected).as("every kind of fault occurred, except one of STORE_GOES_BACK and RESTORED")
                    .hasSize(Fault.values().length - 1);
            assertThat(counts).allSatisfy((name, times) -> assertThat(times).as(name).isPositive());
        }
    }

    @Test
    void theSeedDeterminesTheWholeRun() {
        for (long seed = 0; seed < (LONG ? 5 : 1); seed++) {
            assertThat(run(seed).cluster.random.nextLong()).as("the next random number").isEqualTo(run(seed).cluster.random.nextLong());
        }
    }

    @Test
    void aRunIsTheSameWithTheSegmentCacheOffOnOrWiped() {
        for (long seed = 0; seed < (LONG ? 3 : 1); seed++) {
            Set<Long> nextNumbers = new HashSet<>();
            for (SimCaches.Mode mode : SimCaches.Mode.values()) {
                ReplicationSimulation simulation = new ReplicationSimulation(seed, STORE_MAY_ROLL_BACK, mode);
                simulation.run();
                nextNumbers.add(simulation.cluster.random.nextLong());
            }
            assertThat(nextNumbers).as("the next random number of seed %d", seed).hasSize(1);
        }
    }

    private static ReplicationSimulation run(long seed) {
        ReplicationSimulation simulation = new ReplicationSimulation(seed, STORE_MAY_ROLL_BACK);
        try {
            simulation.run();
        } catch (RuntimeException | Error e) {
            throw new AssertionError("-Dseed=" + seed + ": " + e.getMessage(), e);
        }
        return simulation;
    }
}
