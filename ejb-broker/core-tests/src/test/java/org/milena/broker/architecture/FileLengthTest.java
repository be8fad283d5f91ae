package org.milena.broker.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No file that people write has more than 600 lines, in any module, tests included: a longer one hides a second responsibility. */
class FileLengthTest {

    private static final int MOST_LINES = 600;
    private static final Set<String> WRITTEN = Set.of("java", "xml", "xhtml", "sql", "sh", "py", "js", "mjs", "go", "md", "css", "properties", "yml");

    @Test
    void noFileHasMoreThan600Lines() throws IOException {
        Path root = SourceTree.root();
        List<String> tooLong = new ArrayList<>();
        List<Path> files = SourceTree.files(WRITTEN);
        for (Path file : files) {
            try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
                long count = lines.count();
                if (count > MOST_LINES) {
                    tooLong.add(root.relativize(file) + ": " + count + " lines");
                }
            }
        }
        assertThat(files).as("files found under " + root).anyMatch(f -> f.endsWith("FileLengthTest.java"));
        assertThat(tooLong).isEmpty();
    }
}
