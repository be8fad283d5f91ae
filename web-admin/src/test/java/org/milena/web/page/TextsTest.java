package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TextsTest {

    private static final Path TEXTS = Path.of("src/main/resources/org/milena/web/text");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\d}");

    @Test
    void fillsPlaceholdersAndKeepsOtherText() {
        assertThat(Texts.fill("{0} isn't {1}, {2} or {x}", "{1}", "b")).isEqualTo("{1} isn't b, {2} or {x}");
        assertThat(Texts.fill("nothing {", "a")).isEqualTo("nothing {");
    }

    @Test
    void translationsHaveTheSameKeysAndPlaceholders() throws IOException {
        List<Path> english;
        try (Stream<Path> files = Files.list(TEXTS)) {
            english = files.filter(file -> file.toString().endsWith("_en.properties")).toList();
        }
        assertThat(english).isNotEmpty();
        for (Path file : english) {
            Path korean = Path.of(file.toString().replace("_en.", "_ko."));
            assertThat(placeholders(korean)).as(korean.toString()).isEqualTo(placeholders(file));
        }
    }

    /** Returns the placeholders of each text in a resource bundle, by key. */
    private static TreeMap<String, TreeSet<String>> placeholders(Path file) throws IOException {
        Properties texts = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            texts.load(reader);
        }
        TreeMap<String, TreeSet<String>> placeholders = new TreeMap<>();
        texts.forEach((key, text) -> {
            assertThat(text.toString()).as(key + " in " + file).isNotBlank().doesNotContain("''");
            placeholders.put(key.toString(), new TreeSet<>(PLACEHOLDER.matcher(text.toString()).results().map(MatchResult::group).toList()));
        });
        return placeholders;
    }
}
