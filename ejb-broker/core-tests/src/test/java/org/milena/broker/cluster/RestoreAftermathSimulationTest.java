package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.milena.testing.Seeds;

/** Runs {@link RestoreAftermathSimulation}. */
class RestoreAftermathSimulationTest {

    @Test
    void noRecordLeavesItsLastCopyAroundARestore() {
        Map<String, Long> counts = new TreeMap<>();
        Seeds.forEach(12, 1_000, random -> new RestoreAftermathSimulation(random, event -> counts.merge(event, 1L, Long::sum)).run());

        System.out.println("RestoreAftermathSimulationTest: " + counts);
        if (System.getProperty("seed") == null) {
            assertThat(counts).containsKeys("accepted losses", "clocks that were set back");
        }
    }
}
