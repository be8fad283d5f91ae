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
 * Many histories of a cluster under faults. {@code -Dseed=} repeats one, and with {@code -Dtrace=true} tells it; {@code -Dseeds=} says how many;
 * {@code -Dforgets=true} has the metadata go back in time.
 */
class ReplicationSimulationTest {

    private static final boolean LONG = Boolean.getBoolean("milena.long");
    private static final boolean FORGETS = Boolean.getBoolean("forgets");

    /** So many histories have each kind of fault. */
    private static final int QUICK = 25;

    @Test
    void allInvariantsHoldWhateverFails() {
        long first = Long.getLong("seed", LONG ? System.nanoTime() : 0);
        int count = Integer.getInteger("seeds", Long.getLong("seed") != null ? 1 : LONG ? 450 : QUICK);
        Map<Fault, Integer> struck = new EnumMap<>(Fault.class);
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = first; seed < first + count; seed++) {
            ReplicationSimulation history = run(seed);
            history.faults.struck.forEach((fault, times) -> struck.merge(fault, times, Integer::sum));
            history.counts().forEach((what, times) -> counts.merge(what, times, Long::sum));
        }
        System.out.println("ReplicationSimulationTest: " + count + " seeds from " + first + ", " + counts + ", faults " + struck);
        if (count >= QUICK) {
            assertThat(struck).as("each kind of fault struck, but a store that goes back or else a restore")
                    .hasSize(Fault.values().length - 1);
            assertThat(counts).allSatisfy((what, times) -> assertThat(times).as(what).isPositive());
        }
    }

    @Test
    void aSeedTellsTheWholeHistory() {
        for (long seed = 0; seed < (LONG ? 5 : 1); seed++) {
            assertThat(run(seed).cluster.random.nextLong()).as("the next random number").isEqualTo(run(seed).cluster.random.nextLong());
        }
    }

    @Test
    void aHistoryIsTheSameWithTheSegmentCacheOffOnOrWiped() {
        for (long seed = 0; seed < (LONG ? 3 : 1); seed++) {
            Set<Long> nextNumbers = new HashSet<>();
            for (SimCaches.Mode mode : SimCaches.Mode.values()) {
                ReplicationSimulation history = new ReplicationSimulation(seed, FORGETS, mode);
                history.run();
                nextNumbers.add(history.cluster.random.nextLong());
            }
            assertThat(nextNumbers).as("the next random number of seed %d", seed).hasSize(1);
        }
    }

    private static ReplicationSimulation run(long seed) {
        ReplicationSimulation history = new ReplicationSimulation(seed, FORGETS);
        try {
            history.run();
        } catch (RuntimeException | Error e) {
            throw new AssertionError("-Dseed=" + seed + ": " + e.getMessage(), e);
        }
        return history;
    }
}
