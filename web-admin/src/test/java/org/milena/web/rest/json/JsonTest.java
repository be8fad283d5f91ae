package org.milena.web.rest.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.json.JsonValue;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class JsonTest {

    enum Kind { IN_DOUBT, DONE }

    record Inner(Long offset) {

        public Inner {
            if (offset != null && offset < 0) {
                throw new InvalidFieldException("offset", "must be 0 or more");
            }
        }
    }

    record Outer(String name, Integer count, Boolean yes, Instant at, Kind kind, JsonValue any, Map<String, String> settings, List<Inner> inner) {
    }

    private static Outer read(String json) {
        return JsonInput.read(json.getBytes(StandardCharsets.UTF_8), Outer.class);
    }

    @Test
    void readsEachTypeAndMissingFieldsAsNull() {
        Outer all = read("""
            {"name": "하늘", "count": 3, "yes": true, "at": "2026-12-24T18:00:00+09:00", "kind": "in-doubt", "any": [1],
             "settings": {"a": 1, "b": true, "c": null, "d": "x"}, "inner": [{"offset": 9223372036854775807}]}""");
        assertThat(all.name()).isEqualTo("하늘");
        assertThat(all.count()).isEqualTo(3);
        assertThat(all.yes()).isTrue();
        assertThat(all.at()).isEqualTo("2026-12-24T09:00:00Z");
        assertThat(all.kind()).isEqualTo(Kind.IN_DOUBT);
        assertThat(all.any()).hasToString("[1]");
        assertThat(all.settings()).containsEntry("a", "1").containsEntry("b", "true").containsEntry("c", null).containsEntry("d", "x");
        assertThat(all.inner()).containsExactly(new Inner(Long.MAX_VALUE));
        assertThat(read("{\"any\": null, \"name\": null}")).isEqualTo(new Outer(null, null, null, null, null, JsonValue.NULL, null, null));
    }

    @Test
    void namesTheInvalidField() {
        assertRefused("{\"nmae\": \"x\"}", "nmae", "is not a field of this object. Known fields: name, count, yes");
        assertRefused("{\"name\": 1}", "name", "must be a string");
        assertRefused("{\"count\": \"1\"}", "count", "must be a 32-bit integer");
        assertRefused("{\"count\": 2147483648}", "count", "must be a 32-bit integer");
        assertRefused("{\"count\": 1.5}", "count", "must be a 32-bit integer");
        assertRefused("{\"yes\": \"true\"}", "yes", "must be true or false");
        assertRefused("{\"at\": \"yesterday\"}", "at", "must be an ISO 8601 timestamp such as 2026-12-24T18:00:00Z");
        assertRefused("{\"kind\": \"IN_DOUBT\"}", "kind", "must be one of: in-doubt, done");
        assertRefused("{\"settings\": {\"a\": [1]}}", "settings.a", "must be a string, a number, true, false or null");
        assertRefused("{\"inner\": {}}", "inner", "must be an array");
        assertRefused("{\"inner\": [{}, null]}", "inner[1]", "must not be null");
        assertRefused("{\"inner\": [{}, {\"offset\": 9223372036854775808}]}", "inner[1].offset", "must be a 64-bit integer");
        assertRefused("{\"inner\": [{}, {\"offset\": -1}]}", "inner[1].offset", "must be 0 or more");
    }

    private static void assertRefused(String json, String field, String message) {
        assertThatThrownBy(() -> read(json))
                .isInstanceOfSatisfying(InvalidFieldException.class, refused -> assertThat(refused.field()).isEqualTo(field))
                .hasMessageStartingWith(field + " " + message);
    }

    @Test
    void rejectsMalformedBodiesWithTheCause() {
        assertThatThrownBy(() -> read("")).isInstanceOf(InvalidBodyException.class).hasMessageContaining("empty");
        assertThatThrownBy(() -> read("[]")).isInstanceOf(InvalidBodyException.class).hasMessageContaining("must be a JSON object");
        assertThatThrownBy(() -> read("{\n\"name\": }")).isInstanceOf(InvalidBodyException.class).hasMessageContaining("line 2");
        assertThatThrownBy(() -> read("{} {}")).isInstanceOf(InvalidBodyException.class);
        assertThatThrownBy(() -> read("{\"name\": \"a\", \"name\": \"b\"}")).isInstanceOf(InvalidBodyException.class);
        assertThatThrownBy(() -> read("{\"any\": " + "[".repeat(100_000) + "]".repeat(100_000) + "}")).isInstanceOf(InvalidBodyException.class);
        assertThatThrownBy(() -> JsonInput.read(new byte[] {'{', '"', (byte) 0xff, '"', ':', '1', '}'}, Outer.class))
                .isInstanceOf(InvalidBodyException.class).hasMessageContaining("UTF-8");
    }

    record Output(long offset, double rate, Kind kind, Optional<String> absent, Optional<Integer> present, String none, Instant at, List<Inner> inner,
                  Map<String, Long> counts, JsonValue any) {
    }

    @Test
    void writesFieldsInOrderAndNumbersExactly() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        JsonOutput.write(new Output(Long.MAX_VALUE, 1.5, Kind.IN_DOUBT, Optional.empty(), Optional.of(1), null, Instant.EPOCH, List.of(new Inner(1L)),
                Map.of("</script>\u2028", 2L), JsonInput.parse("[12345678901234567890.10]".getBytes(StandardCharsets.UTF_8))), out);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .isEqualTo("{\"offset\":9223372036854775807,\"rate\":1.5,\"kind\":\"in-doubt\",\"present\":1,\"none\":null,"
                + "\"at\":\"1970-01-01T00:00:00Z\",\"inner\":[{\"offset\":1}],\"counts\":{\"</script>\u2028\":2},\"any\":[12345678901234567890.10]}");
    }
}
