package org.milena.web.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.web.page.InputException;

class HeaderLinesTest {

    @Test
    void writesLinesForOrdinaryHeaders() {
        assertThat(roundTrip(header("a", "1 = 2"), header("a", ""), header("ü", "base64:x"), header("space", " x "), header("lines", "x\ny"),
                new Header("bytes", new byte[] {0, 1}))).startsWith("a=1 = 2\na=\n").endsWith("bytes=base64:AAE=\n");
    }

    @Test
    void writesJsonForNullValuesAndUnusualNames() {
        assertThat(roundTrip(header("none", null), header("none", "null"), header("", ""), header(" a:b=\"\\\n\u0001😀", "x\ny"),
                new Header("bytes", new byte[] {0, 1}))).startsWith("{\n  \"none\": null,\n").contains("\"bytes\": {\"base64\": \"AAE=\"}");
    }

    @Test
    void escapesAnInvisibleSupplementaryCharacterInAName() {
        assertThat(roundTrip(header("😀" + Character.toString(0xe0041), "x"))).contains("\"😀\\udb40\\udc41\"");
    }

    @Test
    void parsesEachSupportedSyntax() {
        assertThat(HeaderLines.read(" source: shop \n\nurl: http://x?a=b\nat=12:30\nid:7\nempty:")).usingRecursiveComparison().isEqualTo(List.of(
                header("source", "shop"), header("url", "http://x?a=b"), header("at", "12:30"), header("id", "7"), header("empty", "")));
        assertThat(HeaderLines.read(" {\"source\":\"shop\",\"n\":1.10,\"n\":true}")).usingRecursiveComparison()
                .isEqualTo(List.of(header("source", "shop"), header("n", "1.10"), header("n", "true")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"source shop|has no = or :", "=2|has no name", "url:http://x?a=b|could end at the : or at the =",
        "\"a\": \"b\"|begins with a quote", "[{\"a\":1}]|or a bracket", "{\"a\":|not a valid JSON object", "{\"a\":1} x|not a valid JSON object",
        "{\"a\":{\"b\":1}}|an object or an array", "{\"a\":[]}|an object or an array", "a=base64:?|not valid Base64",
        "{\"a\":\"\\ud800\"}|unpaired surrogate"})
    void rejectsInvalidInputWithTheCause(String input, String cause) {
        assertThatThrownBy(() -> HeaderLines.read(input)).isInstanceOf(InputException.class).hasMessageContaining(cause);
    }

    private static String roundTrip(Header... headers) {
        String text = HeaderLines.write(List.of(headers));
        assertThat(HeaderLines.read(text.replace("\n", "\r\n"))).usingRecursiveComparison().isEqualTo(List.of(headers));
        return text;
    }

    static Header header(String name, String value) {
        return new Header(name, bytes(value));
    }

    static byte[] bytes(String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }
}
