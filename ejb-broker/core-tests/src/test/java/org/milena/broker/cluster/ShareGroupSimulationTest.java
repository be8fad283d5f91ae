package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.milena.testing.SecondTier;

/**
 * The histories of {@link ReplicationSimulationTest} with a share group whose members acknowledge plainly and in XA branches. {@code -Dseed=},
 * {@code -Dseeds=} and {@code -Dtrace=true} work as they do there.
 */
@SecondTier
class ShareGroupSimulationTest {

    private static final boolean LONG = Boolean.getBoolean("milena.long");
    private static final int QUICK = 10;

    @Test
    void noRecordIsSkippedOrComesBackWhateverFails() {
        long first = Long.getLong("seed", LONG ? System.nanoTime() : 0);
        int count = Integer.getInteger("seeds", Long.getLong("seed") != null ? 1 : LONG ? 200 : QUICK);
        Map<String, Long> counts = new TreeMap<>();
        for (long seed = first; seed < first + count; seed++) {
            run(seed).queueCounts().forEach((what, times) -> counts.merge(what, times, Long::sum));
        }
        System.out.println("ShareGroupSimulationTest: " + count + " seeds from " + first + ", " + counts);
        if (count >= QUICK) {
            assertThat(counts).containsOnlyKeys("deliveries", "redeliveries", "last deliveries", "acknowledgements", "XA commits",
                    "XA rollbacks after prepare", "dead letters");
        }
    }

    @Test
    void aSeedDeterminesTheHistory() {
        assertThat(run(1).cluster.random.nextLong()).as("the next random number").isEqualTo(run(1).cluster.random.nextLong());
    }

    @Test
    void eachCheckCanFail() {
        QueueHistory history = new QueueHistory();
        history.served(0, 1);
        assertThatThrownBy(() -> history.passed(0)).hasMessageContainingAll("Invariant 14", "skipped");
        history.finishing(List.of(0L), false);
        assertThatThrownBy(() -> history.passed(0, false)).hasMessageContainingAll("Invariant 14", "is lost");
        history.finished(List.of(0L));
        assertThatThrownBy(history.delivered(0, 2, history.now())::run).hasMessageContainingAll("Invariant 14", "after it was accepted");
        assertThatThrownBy(history.delivered(1, 9, history.now())::run).hasMessageContainingAll("Invariant 14", "delivery count");
        history.prepared(List.of(1L)).run();
        assertThatThrownBy(history.delivered(1, 2, history.now())::run).hasMessageContainingAll("Invariant 15", "is prepared");
        assertThatThrownBy(history.prepared(List.of(1L))::run).hasMessageContainingAll("Invariant 15", "twice");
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
