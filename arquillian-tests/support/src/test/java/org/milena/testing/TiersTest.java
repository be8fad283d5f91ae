package org.milena.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Mistakes in a module's POM that would keep its tests from running in CI, or from being reported. */
class TiersTest {
    private static final Path ROOT = MachineSharing.checkout(Path.of("").toAbsolutePath());
    private static final Pattern TAG = Pattern.compile("^ *(@\\w+ +)*@SecondTier\\b", Pattern.MULTILINE);
    private static final String SECOND_TIER_ONLY = "<milena.second-tier-only>true<";

    @Test
    void noModuleThatTheSecondTierSkipsHasATestForIt() throws IOException {
        assertThat(modulesWithTests(ROOT)).filteredOn(module -> module.pom.contains("<milena.first-tier-only>true<")).isNotEmpty()
                .allSatisfy(module -> {
                    try (Stream<Path> files = Files.walk(module.tests)) {
                        for (Path source : files.filter(Files::isRegularFile).toList()) {
                            assertThat(TAG.matcher(Files.readString(source)).find())
                                    .withFailMessage("%s is in the second tier: remove milena.first-tier-only from its POM", source).isFalse();
                        }
                    }
                });
    }

    @Test
    void aModuleThatTheFirstTierSkipsRunsItsUntaggedTestsInTheSecond() throws IOException {
        assertThat(modulesWithTests(ROOT)).filteredOn(module -> module.pom.contains(SECOND_TIER_ONLY)).isNotEmpty()
                .allMatch(module -> module.pom.contains("<milena.second-tier.groups>any() | none()<"));
    }

    @Test
    void theReportWaitsForEveryModule() throws IOException {
        String report = Files.readString(ROOT.resolve("arquillian-tests/report/pom.xml"));
        assertThat(modulesWithTests(ROOT)).allMatch(module -> report.contains(">" + module.artifactId() + "<"), "is in the report's POM");
    }

    private static List<TestedModule> modulesWithTests(Path directory) throws IOException {
        List<TestedModule> modules = new ArrayList<>();
        for (Path module : Modules.below(directory)) {
            if (Files.exists(module.resolve("src/test/java"))) {
                modules.add(new TestedModule(module.resolve("src/test/java"), Files.readString(module.resolve("pom.xml"))));
            }
        }
        return modules;
    }

    private record TestedModule(Path tests, String pom) {
        String artifactId() {
            return pom.replaceFirst("(?s).*?</parent>.*?<artifactId>(.+?)<.*", "$1");
        }

        @Override
        public String toString() {
            return artifactId();
        }
    }
}
