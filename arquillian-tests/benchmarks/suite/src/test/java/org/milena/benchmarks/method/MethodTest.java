package org.milena.benchmarks.method;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The method, with sides that report fixed values and take no time. */
@EnabledOnOs(OS.LINUX)
class MethodTest {

    private static final Duration TURN = Duration.ofSeconds(10);

    private final List<String> turns = new ArrayList<>();

    private Side side(String name, long count, Duration... firstLengths) {
        List<Duration> lengths = new ArrayList<>(List.of(firstLengths));
        return new Side(name, () -> new Processes(List.of()), meter -> {
            turns.add(name);
            meter.report(count, lengths.isEmpty() ? meter.length() : lengths.remove(0), 1);
        });
    }

    private static Measurement run(Method method, Side ours, Side other) throws Exception {
        return method.run(new Workload("test", "", List.of(Metric.RATE, Metric.CPU), ours, other), true, line -> { });
    }

    @Test
    void eachSideHasItsFirstMinuteAloneAndThenTheirOrderAlternates() throws Exception {
        Measurement found = run(new Method(TURN, 3, TURN.multipliedBy(2), Duration.ZERO), side("a", 300), side("b", 100));

        assertThat(String.join("", turns)).isEqualTo("aabb" + "ab" + "ba" + "ab");
        assertThat(found.firstMinute().get(Metric.RATE).ours()).containsExactly(30.0, 30.0);
        assertThat(found.figures().get(Metric.RATE).ratio()).isEqualTo(3);
        assertThat(found.figures().get(Metric.CPU).other()).containsExactly(10_000.0, 10_000.0, 10_000.0);
        assertThat(found.isWarm()).isFalse();
    }

    @Test
    void aShortTurnIsRepeated() throws Exception {
        Measurement found = run(new Method(TURN, 1, Duration.ZERO, Duration.ZERO), side("a", 300, Duration.ofSeconds(9)), side("b", 100));

        assertThat(turns).containsExactly("a", "a", "b");
        assertThat(found.figures().get(Metric.RATE).ours()).containsExactly(30.0);
    }

    @Test
    void anEventHasNeitherAFirstMinuteNorALeastLength() throws Exception {
        Side side = new Side("a", () -> new Processes(List.of()), meter -> meter.time(() -> turns.add("a")));
        Measurement found = Method.FULL.run(new Workload("test", "", List.of(Metric.TIME), side, side), true, line -> { });

        assertThat(turns).as("two rounds of warm-up, and five").hasSize(14);
        assertThat(found.firstMinute()).isEmpty();
        assertThat(found.figures().get(Metric.TIME).ours()).hasSize(5);
    }

    @Test
    void aTurnThatDoesNothingFails() {
        assertThatThrownBy(() -> run(Method.QUICK, side("a", 0), side("b", 1))).hasMessageContaining("Nothing was done");
    }

    @Test
    void findsTheCompilerThreadsOfAJvm() throws IOException {
        assertThat(Processes.CLIENT.compilerSeconds().values()).anyMatch(seconds -> seconds > 0);
    }
}
