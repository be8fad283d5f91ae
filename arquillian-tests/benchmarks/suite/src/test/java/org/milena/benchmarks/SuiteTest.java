package org.milena.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.benchmarks.method.Workload;
import org.milena.benchmarks.report.Manual;
import org.milena.benchmarks.report.ResultFile;
import org.milena.benchmarks.server.Checkout;

/** The command, and the figures that it has published. */
class SuiteTest {

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private int run(Path target, String... arguments) throws Exception {
        return Main.run(List.of(arguments), target, new PrintStream(output, true, StandardCharsets.UTF_8));
    }

    @Test
    void theManualHasTheStoredResults() throws IOException {
        Manual.generate(Checkout.ROOT, Suite.scenes()).forEach((file, text) ->
                assertThat(file).as("Run arquillian-tests/benchmarks/run publish").content(StandardCharsets.UTF_8).isEqualTo(text));
        assertThat(Suite.scenes().stream().flatMap(scene -> scene.workloads().stream()).map(Workload::name)).doesNotHaveDuplicates()
                .containsAll(ResultFile.storedIn(Checkout.ROOT).read().keySet());
    }

    @Test
    void listsTheWorkloadsAndRefusesAnUnknownOne(@TempDir Path target) throws Exception {
        assertThat(run(target, "list")).isZero();
        assertThat(run(target, "produce", "prodcue")).isEqualTo(2);

        assertThat(output.toString(StandardCharsets.UTF_8)).contains("xa-send", "There is no workload or scene prodcue");
        assertThat(target).isEmptyDirectory();
    }
}
