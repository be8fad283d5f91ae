package org.milena.web.rest.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.NewRecord;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.web.rest.json.InvalidFieldException;
import org.milena.web.rest.json.JsonInput;
import org.milena.web.rest.json.JsonOutput;

/** Keys and values go out and come in without loss, or are refused. */
class RecordContentTest {

    private static final byte[] BINARY = {(byte) 0xff, 0, 1};

    private static String shown(ContentFormat format, byte[] value) {
        return shown(format, new StoredRecord(7, Instant.EPOCH, null, -1, value, value == null ? -1 : value.length, List.of()));
    }

    private static String shown(ContentFormat format, StoredRecord record) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        JsonOutput.write(RecordView.of(0, record, ContentFormat.TEXT, format, null), out);
        return out.toString(StandardCharsets.UTF_8).replaceFirst(".*\"key\":null,", "").replace(",\"headers\":[]}", "");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void showsTextAsTextAndOtherBytesInBase64() {
        assertThat(shown(ContentFormat.TEXT, utf8("하늘 \"1\"\n"))).isEqualTo("\"value\":\"하늘 \\\"1\\\"\\n\"");
        assertThat(shown(ContentFormat.TEXT, BINARY)).isEqualTo("\"valueBase64\":\"/wAB\"");
        assertThat(shown(ContentFormat.TEXT, (byte[]) null)).isEqualTo("\"value\":null");
        assertThat(shown(ContentFormat.TEXT, new byte[0])).isEqualTo("\"value\":\"\"");
        assertThat(shown(ContentFormat.BASE64, utf8("a"))).isEqualTo("\"value\":\"YQ==\"");
    }

    @Test
    void showsJsonOnlyWhereItIsJson() {
        assertThat(shown(ContentFormat.JSON, utf8(" {\"id\": 9223372036854775807, \"price\": 1.10, \"big\": 123456789012345678901234567890} ")))
                .isEqualTo("\"value\":{\"id\":9223372036854775807,\"price\":1.10,\"big\":123456789012345678901234567890}");
        for (String other : List.of("text", "{\"a\":1", "1 2", "", "null", "{\"a\":1,\"a\":2}", "\"\\ud800\"", "\ufeff1", "[".repeat(100_000))) {
            assertThat(shown(ContentFormat.JSON, utf8(other))).as(other.length() > 100 ? "deep" : other)
                    .isEqualTo("\"valueBase64\":\"" + Base64.getEncoder().encodeToString(utf8(other)) + "\"");
        }
    }

    @Test
    void tellsWhenOnlyTheBeginningIsThere() {
        assertThat(shown(ContentFormat.TEXT, new StoredRecord(7, Instant.EPOCH, null, -1, utf8("ab"), 9, List.of())))
                .isEqualTo("\"valueBase64\":\"YWI=\",\"valueBytes\":9");
    }

    @Test
    void showsHeaders() {
        assertThat(shown(ContentFormat.TEXT, new StoredRecord(7, Instant.EPOCH, null, -1, null, -1,
                List.of(new Header("a", utf8("x")), new Header("b", BINARY), new Header("c", null)))))
                .endsWith("\"headers\":[{\"name\":\"a\",\"value\":\"x\"},{\"name\":\"b\",\"valueBase64\":\"/wAB\"},"
                        + "{\"name\":\"c\",\"value\":null}]}");
    }

    private static NewRecord taken(ContentFormat format, String json) {
        return JsonInput.read(utf8(json), NewRecordInput.class).record("records[0]", ContentFormat.TEXT, format, null);
    }

    @Test
    void takesWhatItShows() {
        assertThat(taken(ContentFormat.TEXT, "{\"key\": \"하늘\", \"value\": \"1\"}").key()).isEqualTo(utf8("하늘"));
        assertThat(taken(ContentFormat.TEXT, "{\"valueBase64\": \"/wAB\"}").value()).isEqualTo(BINARY);
        assertThat(taken(ContentFormat.BASE64, "{\"value\": \"/wAB\"}").value()).isEqualTo(BINARY);
        assertThat(taken(ContentFormat.JSON, "{\"value\": {\"id\": 9223372036854775807, \"price\": 1.10, \"t\": \"1\"}}").value())
                .isEqualTo(utf8("{\"id\":9223372036854775807,\"price\":1.10,\"t\":\"1\"}"));
        assertThat(taken(ContentFormat.JSON, "{\"value\": \"text\"}").value()).isEqualTo(utf8("\"text\""));
        assertThat(taken(ContentFormat.JSON, "{\"value\": null}").value()).isNull();
        assertThat(taken(ContentFormat.TEXT, "{}").partition()).isEqualTo(-1);
        assertThat(taken(ContentFormat.TEXT, "{\"headers\": [{\"name\": \"a\", \"value\": \"x\"}, {\"name\": \"b\"}]}").headers())
                .extracting(header -> header.value() == null ? null : new String(header.value(), StandardCharsets.UTF_8)).containsExactly("x", null);
    }

    @Test
    void refusesWhatWouldBecomeSomethingElse() {
        assertRefused(ContentFormat.TEXT, "{\"value\": {\"a\": 1}}", "records[0].value must be a string");
        assertRefused(ContentFormat.TEXT, "{\"value\": \"\\ud800\"}", "records[0].value contains an unpaired surrogate");
        assertRefused(ContentFormat.JSON, "{\"value\": [\"\\udc00\"]}", "records[0].value contains an unpaired surrogate");
        assertRefused(ContentFormat.TEXT, "{\"valueBase64\": \"a b\"}", "records[0].valueBase64 must be valid Base64");
        assertRefused(ContentFormat.TEXT, "{\"value\": \"a\", \"valueBase64\": \"YQ==\"}", "valueBase64 cannot be combined with value");
        assertRefused(ContentFormat.TEXT, "{\"headers\": [{\"value\": \"a\"}]}", "headers[0].name is missing");
    }

    @Test
    void readsAndWritesNumbersAsKafkasSerializers() {
        byte[] asLong = new LongSerializer().serialize("t", Long.MAX_VALUE);
        assertThat(shown(ContentFormat.LONG, asLong)).isEqualTo("\"value\":9223372036854775807");
        assertThat(shown(ContentFormat.INTEGER, BINARY)).isEqualTo("\"valueBase64\":\"/wAB\"");
        assertThat(taken(ContentFormat.LONG, "{\"value\": \"9223372036854775807\"}").value()).isEqualTo(asLong);
        assertThat(taken(ContentFormat.INTEGER, "{\"value\": -7}").value()).isEqualTo(new IntegerSerializer().serialize("t", -7));
        assertRefused(ContentFormat.INTEGER, "{\"value\": 1.5}", "records[0].value is invalid: expected a whole number");
    }

    @Test
    void marksHeadersThatMayBeTruncated() {
        assertThat(shown(ContentFormat.TEXT, new StoredRecord(7, Instant.EPOCH, null, -1, null, -1, List.of(new Header("a", new byte[1 << 14])))))
                .endsWith("\"headersTruncated\":true}");
    }

    private static void assertRefused(ContentFormat format, String json, String message) {
        assertThatThrownBy(() -> taken(format, json)).isInstanceOf(InvalidFieldException.class).hasMessageStartingWith(message);
    }
}
