package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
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

    /** In this run, a stale leader has the commit of a transaction whose first records are only remote, and were uploaded as aborted. */
    @Test
    void aCommitThatALaterLeaderHasSupersededIsDropped() {
        assertThatNoException().isThrownBy(new TieredRecoverySimulation(new Random(new SplittableRandom(2949).nextLong()), event -> { })::run);
    }
}
