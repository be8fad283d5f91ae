package org.milena.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.benchmarks.method.Metric;
import org.milena.benchmarks.report.Result;
import org.milena.benchmarks.report.ResultFile;
import org.milena.testing.LongRun;
import org.milena.testing.NeedsMachine;

/** One workload, for seconds. It runs alone, because its servers have their real JVM options, and would start slowly beside other tests. */
@LongRun
@NeedsMachine
class QuickRunTest {

    @Test
    void comparesTheDistributionWithApacheKafka(@TempDir Path target) throws Exception {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int exitCode = Main.run(List.of("--quick", "produce-sync"), target, new PrintStream(output, true, StandardCharsets.UTF_8));
        assertThat(exitCode).as(() -> output.toString(StandardCharsets.UTF_8)).isZero();

        Result result = new ResultFile(target.resolve("quick.json")).read().get("produce-sync");
        assertThat(result.peer()).startsWith("Apache Kafka 4.");
        assertThat(result.measurement().figures().get(Metric.P50).ratio()).isPositive().isFinite();
    }
}
