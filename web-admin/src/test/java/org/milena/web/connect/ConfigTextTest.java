package org.milena.web.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.JsonValue;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.web.page.InputException;

class ConfigTextTest {

    @Test
    void readsWhatItWrote() {
        Map<String, String> config = Map.of("name", "주문 \"1\"", "pem", "a\nb", "regex", "\\.", "alias", "");
        assertThat(ConfigText.read(ConfigText.write(config))).isEqualTo(config);
    }

    @Test
    void readsTheBodyOfACreateRequestWithNumbersAndBooleans() {
        assertThat(ConfigText.read("{\"name\":\"a\",\"config\":{\"tasks.max\":2,\"on\":true,\"none\":null}}"))
                .isEqualTo(Map.of("name", "a", "tasks.max", "2", "on", "true"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"a":"1","a":"2"}                       | The key a occurs twice
            {"config":{"a":"1","a":"2"}}            | The key a occurs twice
            {"topics":["a","b"]}                    | The value of topics must be a string
            {"config":{},"initial_state":"PAUSED"}  | Remove initial_state
            {"name":"a","config":{"name":"b"}}      | two different names
            {"a":"1"} {"b":"2"}                     | JSON
            {"a":                                   | not valid JSON
            ["a"]                                   | exactly one JSON object
            ''                                      | not valid JSON
            """)
    void refusesJsonThatWouldBeMisread(String json, String message) {
        assertThatThrownBy(() -> ConfigText.read(json)).isInstanceOf(InputException.class).hasMessageContaining(message);
    }

    @Test
    void refusesDeepNesting() {
        assertThatThrownBy(() -> ConfigText.read("{\"a\":".repeat(100_000))).isInstanceOf(InputException.class);
    }

    @Test
    void linesKeepBackslashesAndEqualsSigns() {
        assertThat(ConfigText.readLines("# comment\r\n\r\nregex = a\\.b\r\nurl=x?a=b\nempty="))
                .isEqualTo(Map.of("regex", "a\\.b", "url", "x?a=b", "empty", ""));
        assertThatThrownBy(() -> ConfigText.readLines("a=1\n\"b\": \"x=y\"")).hasMessageContaining("Line 2");
        assertThatThrownBy(() -> ConfigText.readLines("a=1\na=2")).hasMessageContaining("occurs twice");
    }

    @Test
    void aValueThatCannotBeParsedHasOneError() {
        ConfigKey key = ConfigKey.of(JsonValue.EMPTY_JSON_OBJECT, ConfigText.parseObject("""
                {"name":"a","errors":["Not a number of type INT","Invalid value null for configuration a: Value must be non-null"]}"""));
        assertThat(key.errors()).containsExactly("Not a number of type INT");
    }

    @Test
    void documentationLosesItsMarkupButNotItsPlaceholders() {
        ConfigKey key = ConfigKey.of(ConfigText.parseObject("""
                {"name":"a","documentation":"Use <code>x</code>.<p>See <a href='y'>this</a> for <topic> &lt; 3"}"""), JsonValue.EMPTY_JSON_OBJECT);
        assertThat(key.documentation()).isEqualTo("Use x. See this for <topic> < 3");
    }
}
