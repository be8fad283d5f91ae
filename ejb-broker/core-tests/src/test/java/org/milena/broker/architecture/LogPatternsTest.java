package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.SecondTier;

/** Every log message of every module prints what its author meant: see {@link LogPatterns} for the rules. */
@SecondTier
class LogPatternsTest {

    @Test
    void allMessagePatternsAreSound() throws IOException {
        LogPatterns patterns = LogPatterns.check(mainSources());
        assertThat(patterns.calls()).as("log calls found").isGreaterThan(200);
        assertThat(patterns.faults()).withFailMessage(() -> String.join("\n", patterns.faults())).isEmpty();
    }

    @Test
    void eachKindOfFaultIsFound(@TempDir Path directory) throws IOException {
        Path source = Files.writeString(directory.resolve("Sample.java"), """
                class Sample {
                    static final String PATTERN = "Köln {0}";
                    void run(System.Logger log, java.util.logging.Logger jul, System.Logger.Level level, String name, long offset, Exception e) {
                        log.log(level, "It can't be {0}", name);
                        log.log(level, "{0} and {1}", name);
                        log.log(level, PATTERN, name, name);
                        log.log(level, "Failed: {0}", e);
                        log.log(level, "Failed: {0}");
                        log.log(level, "Topic " + name + ": {0}", name);
                        log.log(level, "At {0}", offset);
                        log.log(level, "At {}", name);
                        jul.log(java.util.logging.Level.INFO, "{0}", new Object[] {name, name});
                        java.text.MessageFormat.format("{1}", name);
                        log.log(level, "It can''t be {0} at {1,number,#}", name, offset);
                        log.log(level, "It can't be " + name, e);
                        log.log(level, PATTERN, name);
                    }
                }
                """);
        assertThat(LogPatterns.check(List.of(source)).faults()).map(fault -> Integer.valueOf(fault.split(":")[1]))
                .containsExactly(4, 5, 6, 7, 8, 9, 10, 11, 12, 13);
    }

    private static List<Path> mainSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        Files.walkFileTree(SourceTree.root(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                boolean skipped = Set.of("target", "node_modules", ".git").contains(directory.getFileName().toString());
                return skipped || directory.endsWith("src/test") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (file.toString().endsWith(".java") && file.toString().replace('\\', '/').contains("/src/main/java/")) {
                    sources.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException error) {
                return FileVisitResult.CONTINUE; // removed by a concurrent build
            }
        });
        return sources;
    }
}
