package org.milena.web.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The wording of all Korean bundles. */
class KoreanTextsTest {

    private static final Pattern BOTH_FORMS =
            Pattern.compile("\\((이|가|을|를|은|는|와|과|으|로|으로)\\)|이/가|을/를|은/는|와/과|과/와");
    private static final Pattern PARTICLE_AFTER_VALUE = Pattern.compile("\\{\\d}\"?(이|가|을|를|은|는|와|과|로|으로)(?!\\p{IsHangul})");
    private static final Pattern STATE_KEY = Pattern.compile("[ .](state|status|trend|result|comparison)\\.");
    private static final Pattern HANGUL = Pattern.compile("\\p{IsHangul}");
    /** An element whose whole text is a bean's state. */
    private static final Pattern RAW_STATE = Pattern.compile(">\\s*#\\{[\\w.]+\\.state(\\(\\))?(\\.name\\(\\))?}\\s*<");

    /** By file name and key. */
    private static final Map<String, String> TEXTS = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        for (Path file : files("src/main/resources/org/milena/web/text", "_ko.properties")) {
            Properties bundle = new Properties();
            try (Reader reader = Files.newBufferedReader(file)) {
                bundle.load(reader);
            }
            bundle.forEach((key, text) -> TEXTS.put(file.getFileName() + " " + key, text.toString()));
        }
    }

    private static List<Path> files(String directory, String suffix) throws IOException {
        try (Stream<Path> all = Files.walk(Path.of(directory))) {
            List<Path> found = all.filter(file -> file.toString().endsWith(suffix)).toList();
            assertThat(found).isNotEmpty();
            return found;
        }
    }

    private static List<String> keysOfTextsWith(Pattern pattern) {
        return TEXTS.keySet().stream().filter(key -> pattern.matcher(TEXTS.get(key)).find()).toList();
    }

    /** These particles depend on the last sound of the word before them, which is unknown for a value. */
    @Test
    void noParticleDependsOnAValue() {
        assertThat(keysOfTextsWith(BOTH_FORMS)).as("put a noun after the value, as in \"{0} 토픽을\"").isEmpty();
        assertThat(keysOfTextsWith(PARTICLE_AFTER_VALUE)).as("put a noun after the value, as in \"{0} 토픽을\"").isEmpty();
    }

    @Test
    void statesAreTranslated() {
        List<String> states = TEXTS.keySet().stream().filter(STATE_KEY.asPredicate()).toList();

        assertThat(states).contains("Groups_ko.properties state.Stable").allSatisfy(key -> assertThat(TEXTS.get(key)).containsPattern(HANGUL));
    }

    @Test
    void noPageShowsAStateWithoutItsText() throws IOException {
        for (Path page : files("src/main/webapp", ".xhtml")) {
            assertThat(Files.readString(page)).as(page.toString()).doesNotContainPattern(RAW_STATE);
        }
    }
}
