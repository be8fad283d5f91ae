package org.milena.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.testing.LongRun;

/** Runs the examples of docs/develop/testing.md in Spring Boot projects, which choose their own kafka-clients, JUnit, Jackson and SLF4J. */
@LongRun
class OtherVersionsIT {

    private static final Path PROJECT = Path.of("src/test/projects/spring");

    @ParameterizedTest(name = "Spring Boot {0}, kafka-clients {2}")
    @CsvSource({
        "3.5.16, org.springframework.kafka:spring-kafka,              3.9.2",
        "4.0.10, org.springframework.boot:spring-boot-starter-kafka, 4.1.2",
        "4.2.0,  org.springframework.boot:spring-boot-starter-kafka, 4.4.0"})
    void theExamplesPass(String boot, String starter, String kafka, @TempDir Path scratch) throws IOException {
        CodeBlocks page = CodeBlocks.of("develop/testing.md");
        try (MavenProject project = new MavenProject(scratch)) {
            project.write("pom.xml", Files.readString(PROJECT.resolve("project.xml")).replace("@boot@", boot).replace("@kafka@", kafka)
                    .replace("@starter.group@", starter.split(":")[0]).replace("@starter@", starter.split(":")[1])
                    .replace("@milena@", MavenProject.VERSION).replace("@dependency@", page.in("xml").get(0)));
            String imports = Files.readString(PROJECT.resolve("imports.txt"));
            List<String> examples = page.in("java");
            for (String example : examples) {
                project.addSource(imports + example);
            }
            for (String application : List.of("Shop.java", "Order.java", "ClientVersionTest.java")) {
                project.addSource(Files.readString(PROJECT.resolve(application)));
            }
            long tests = Pattern.compile("@Test\\b").matcher(String.join("", examples)).results().count() + 1;

            assertThat(project.run("test", "-Dexpected.kafka=" + kafka)).contains("Tests run: " + tests + ", Failures: 0, Errors: 0, Skipped: 0");
        }
    }
}
