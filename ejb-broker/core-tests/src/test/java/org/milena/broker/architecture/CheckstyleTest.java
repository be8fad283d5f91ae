package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.puppycrawl.tools.checkstyle.Main;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.AddedSources;
import org.milena.testing.SecondTier;

/** Runs Checkstyle on the source files that were added to any module since the first release. Older files are not checked. */
@SecondTier
class CheckstyleTest {

    private static final String FIRST_RELEASE = "5d2ac41";

    @Test
    void newSourcesFollowTheRules(@TempDir Path directory) throws Exception {
        AddedSources sources = new AddedSources(SourceTree.root());
        assumeTrue(sources.hasHistorySince(FIRST_RELEASE),
                "Checkstyle is skipped: new files cannot be determined, because the git history has no commit " + FIRST_RELEASE);
        List<Path> added = sources.since(FIRST_RELEASE);

        assertThat(added).as("files added since " + FIRST_RELEASE).anyMatch(file -> file.endsWith("CheckstyleTest.java"));
        List<Path> checked = sources.toCheck(added);
        assertThat(checked.isEmpty() ? List.<String>of() : violations(checked, directory)).isEmpty();
    }

    @Test
    void violationsAreReported(@TempDir Path directory) throws Exception {
        Path source = Files.writeString(directory.resolve("Bad.java"), "import java.util.List;\npublic class Bad { }\n");

        assertThat(violations(List.of(source), directory)).hasSize(2)
                .anyMatch(violation -> violation.contains("Bad.java:1:8: Unused import"))
                .anyMatch(violation -> violation.contains("Missing a Javadoc"));
    }

    /** Checkstyle runs in a JVM of its own, which has the optimizing compiler. Its parser needs much more CPU time without it. */
    private static List<String> violations(List<Path> files, Path directory) throws Exception {
        Path output = directory.resolve("checkstyle.log");
        Path arguments = Files.write(directory.resolve("files"), files.stream().map(file -> '"' + file.toString() + '"').toList());
        Process checkstyle = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:+UseSerialGC", "-Xms1g",
                "-Xmx2g", "-Duser.language=en", "-cp", System.getProperty("java.class.path"), Main.class.getName(), "-c",
                CheckstyleTest.class.getResource("/checkstyle.xml").toString(), "@" + arguments)
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        checkstyle.waitFor();
        List<String> lines = Files.readAllLines(output);
        assertThat(lines).contains("Audit done.");
        return lines.stream().filter(line -> line.startsWith("[ERROR]")).toList();
    }
}
