package org.milena.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.benchmarks.method.Figure;
import org.milena.benchmarks.method.Measurement;
import org.milena.benchmarks.method.Metric;

/** The result file, and what counts as a regression. */
class ResultTest {

    private static Result result(Metric metric, Double... ratios) {
        Figure figure = new Figure(List.of(ratios), Collections.nCopies(ratios.length, 1.0));
        return new Result("0.5.0", "abc", "2027-01-01", "a machine", "a peer", new Measurement(30, true, Map.of(metric, figure), Map.of()));
    }

    @Test
    void onlyARatioThatIsWorseBeyondBothSpreadsIsARegression() {
        Result stored = result(Metric.RATE, 1.4, 1.5, 1.6);

        assertThat(result(Metric.RATE, 1.2, 1.3, 1.45).regressions(stored))
                .containsExactly("rate 1.30 (1.20 to 1.45), but 1.50 (1.40 to 1.60) at abc");
        assertThat(result(Metric.RATE, 1.4, 1.42, 1.45).regressions(stored)).isEmpty();
        assertThat(result(Metric.RATE, 1.2, 1.3, 1.55).regressions(stored)).isEmpty();
        assertThat(result(Metric.RATE, 1.9, 2.0, 2.1).regressions(stored)).isEmpty();
        assertThat(result(Metric.CPU, 1.9, 2.0, 2.1).regressions(result(Metric.CPU, 1.4, 1.5, 1.6))).hasSize(1);
    }

    @Test
    void aFileKeepsTheResultsOfOtherWorkloads(@TempDir Path directory) throws IOException {
        ResultFile file = new ResultFile(directory.resolve("results.json"));
        file.add(Map.of("a", result(Metric.RATE, 1.0), "b", result(Metric.RATE, 2.0)));
        file.add(Map.of("b", result(Metric.CPU, 3.0)));

        assertThat(file.read()).isEqualTo(Map.of("a", result(Metric.RATE, 1.0), "b", result(Metric.CPU, 3.0)));
    }
}
