package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * No source file has more than 600 lines, in any module, tests included: a longer one usually hides a second responsibility. A class that could only
 * be split into helpers that share its locks is named as an exception instead. Markdown is not checked, because a page of the manual is one topic.
 */
class FileLengthTest {

    private static final int MOST_LINES = 600;
    private static final Set<String> WRITTEN = Set.of("java", "xml", "xhtml", "sql", "sh", "py", "js", "mjs", "go", "css", "properties", "yml");

    /** The names of the files that may be longer, each with the reason. */
    private static final Map<String, String> EXCEPTIONS = Map.of(
            "pom.xml", "the root POM has the versions and profiles of all modules, and Maven cannot include one POM in another",
            "SegmentedLog.java", "appends and truncations change the same segments and offsets under the same two locks");

    private static List<Path> longFiles;

    @BeforeAll
    static void findLongFiles() throws IOException {
        List<Path> files = SourceTree.files(WRITTEN);
        assertThat(files).as("files found under " + SourceTree.root()).anyMatch(file -> file.endsWith("FileLengthTest.java"));
        longFiles = new ArrayList<>();
        for (Path file : files) {
            try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                if (lines.count() > MOST_LINES) {
                    longFiles.add(file);
                }
            }
        }
    }

    @Test
    void noFileHasMoreThan600Lines() {
        assertThat(longFiles).filteredOn(file -> !EXCEPTIONS.containsKey(file.getFileName().toString()))
                .as("files of more than %d lines. Split each by responsibility, or name it in EXCEPTIONS with the reason", MOST_LINES)
                .isEmpty();
    }

    @Test
    void eachExceptionNamesExactlyOneLongFile() {
        EXCEPTIONS.forEach((name, reason) -> assertThat(longFiles).filteredOn(file -> file.endsWith(name))
                .as("long files named %s, an exception because %s. Remove the exception if it is no longer needed", name, reason)
                .hasSize(1));
    }
}
