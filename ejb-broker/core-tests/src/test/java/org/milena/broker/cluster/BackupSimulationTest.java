package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.milena.testing.Seeds;

/** Runs {@link ReplicationSimulation} with recovery points, and restores every one of them. */
class BackupSimulationTest {

    private static final int RUNS = 1;
    /** For so many points of a run, a whole cluster starts. */
    private static final int CLUSTERS = Integer.getInteger("clusters", Seeds.isLongRun() ? Integer.MAX_VALUE : 3);

    @Test
    void everyCompletePointIsTheClusterAtOneInstant() {
        Map<String, Long> counts = new TreeMap<>();
        long[] seeds = Seeds.many(RUNS, 50).toArray();
        for (long seed : seeds) {
            run(seed).counts.forEach((name, times) -> counts.merge(name, times, Long::sum));
        }
        System.out.println("BackupSimulationTest: " + seeds.length + " seeds, " + counts);
        assertThat(counts).containsKey("complete points");
        if (seeds.length >= 50) {
            assertThat(counts).containsKeys("partial points", "hand-overs between chains", "expired chains", "restored clusters", "rehearsals",
                    "restored standalone brokers", "restored logs with remote records", "restored queues", "branches in doubt", "recorded outcomes",
                    "checks of a standby node", "kills of tools", "power cuts of tools", "failed calls of tools", "interrupted imports");
        }
    }

    static SimBackup run(long seed) {
        ReplicationSimulation simulation = ReplicationSimulation.withBackup(seed);
        try {
            simulation.run();
            simulation.backup.checkPoints(CLUSTERS);
        } catch (RuntimeException | Error e) {
            throw new AssertionError("-Dseed=" + seed + ": " + e.getMessage(), e);
        }
        return simulation.backup;
    }
}
