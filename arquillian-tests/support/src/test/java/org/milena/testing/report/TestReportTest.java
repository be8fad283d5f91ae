package org.milena.testing.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** CI's verdict on sample classes that JUnit really runs. */
class TestReportTest {
    private static final String ONLY_AS_SAMPLE = "org.milena.testing.report.TestReportTest#isSampleRun";

    @TempDir
    private Path directory;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @Test
    void aClassWithoutItsPrerequisiteIsListedAndFailsTheRunUnlessExpected() throws IOException {
        TestReport report = run(Passing.class, WithoutDatabase.class);

        assertThat(printed.toString(StandardCharsets.UTF_8)).containsSubsequence("1 tests passed", "Skipped: no database", "WithoutDatabase");
        assertThat(report.check(List.of("# a comment (", "", "WithoutDatabase"))).isFalse();
        assertThat(report.check(List.of(".*WithoutDatabase.*"))).isTrue();
    }

    @Test
    void aFailureIsListedOnOneLine() throws IOException {
        assertThat(run(Passing.class, Failing.class).check(List.of(".*"))).isFalse();
        assertThat(printed.toString(StandardCharsets.UTF_8)).containsSubsequence("FAILED", "Failing#fails", "two lines");
    }

    @Test
    void aClassWhoseJvmEndedHasFailed() throws IOException {
        Files.writeString(directory.resolve("journal"), new Outcome(Outcome.Kind.STARTED, "CrashedTest", "").line());

        assertThat(run(Passing.class).check(List.of())).isFalse();
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("FAILED: CrashedTest");
    }

    @Test
    void aRunWithoutTestsFails() throws IOException {
        assertThat(run().check(List.of())).isFalse();
    }

    private TestReport run(Class<?>... samples) throws IOException {
        Path journal = directory.resolve("journal");
        LauncherFactory.create(LauncherConfig.builder().enableTestExecutionListenerAutoRegistration(false).build())
                .execute(LauncherDiscoveryRequestBuilder.request().configurationParameter("sample", "true")
                        .selectors(Stream.of(samples).map(DiscoverySelectors::selectClass).toList()).build(), new Journal(journal));
        TestReport report = new TestReport(journal, new PrintStream(printed, true, StandardCharsets.UTF_8));
        report.printSummary();
        return report;
    }

    static boolean isSampleRun(ExtensionContext context) {
        return context.getConfigurationParameter("sample").isPresent();
    }

    @EnabledIf(ONLY_AS_SAMPLE)
    static class Passing {
        @Test
        void passes() { }
    }

    @EnabledIf(ONLY_AS_SAMPLE)
    static class WithoutDatabase extends Passing {
        @BeforeAll
        static void start() {
            assumeTrue(false, "no database");
        }
    }

    @EnabledIf(ONLY_AS_SAMPLE)
    static class Failing {
        @Test
        void fails() {
            throw new AssertionError("two\n\tlines");
        }
    }
}
