package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.testing.Seeds;

/** Runs {@link TieredRecoverySimulation}. */
class TieredRecoverySimulationTest {

    private static final int RUNS = 40;
    private static final int LONG_RUNS = 1_000;

    @Test
    void remoteRecordsLeaveOnlyForAReasonAndOneHistoryRemains() {
        Map<String, Long> counts = new TreeMap<>();
        Seeds.forEach(RUNS, LONG_RUNS, random -> new TieredRecoverySimulation(random, event -> counts.merge(event, 1L, Long::sum)).run());
        System.out.println("TieredRecoverySimulationTest: " + counts);
        if (counts.getOrDefault("runs at a short interval", 0L) >= LONG_RUNS / 2) {
            assertThat(counts).containsKeys("runs at the default interval", "restores to different moments", "claims", "deletions of lost records",
                    "requests for an unclean election", "runs with displaced records");
        }
    }

    /** In these rare runs, a new leader has deleted its copy of a transaction's first records, and lacks its marker or has another. */
    @ParameterizedTest
    @ValueSource(longs = {443, 2_949, 10_247})
    void aTransactionWhoseFirstRecordsAreOnlyRemoteKeepsItsOutcome(long seed) {
        assertThatNoException().isThrownBy(simulation(seed)::run);
    }

    /** In this run, the database fails after a standalone broker has recreated its lost partition, and before it has stored the leader. */
    @Test
    void anUncleanElectionThatHasFailedCanBeRepeated() {
        assertThatNoException().isThrownBy(simulation(8_335)::run);
    }

    private static TieredRecoverySimulation simulation(long seed) {
        return new TieredRecoverySimulation(new Random(new SplittableRandom(seed).nextLong()), event -> { });
    }
}
