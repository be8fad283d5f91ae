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

/** Checks that keys, values and headers are converted to and from JSON without loss, and that input is rejected where this is impossible. */
class RecordContentTest {

    private static final byte[] BINARY = {(byte) 0xff, 0, 1};

    private static String toJson(ContentFormat format, byte[] value) {
        return toJson(format, new StoredRecord(7, Instant.EPOCH, null, -1, value, value == null ? -1 : value.length, List.of()));
    }

    private static String toJson(ContentFormat format, StoredRecord record) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        JsonOutput.write(RecordView.of(0, record, ContentFormat.TEXT, format, null), out);
        return out.toString(StandardCharsets.UTF_8).replaceFirst(".*\"key\":null,", "").replace(",\"headers\":[]}", "");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void writesUtf8AsTextAndOtherBytesAsBase64() {
        assertThat(toJson(ContentFormat.TEXT, utf8("하늘 \"1\"\n"))).isEqualTo("\"value\":\"하늘 \\\"1\\\"\\n\"");
        assertThat(toJson(ContentFormat.TEXT, BINARY)).isEqualTo("\"valueBase64\":\"/wAB\"");
        assertThat(toJson(ContentFormat.TEXT, (byte[]) null)).isEqualTo("\"value\":null");
        assertThat(toJson(ContentFormat.TEXT, new byte[0])).isEqualTo("\"value\":\"\"");
        assertThat(toJson(ContentFormat.BASE64, utf8("a"))).isEqualTo("\"value\":\"YQ==\"");
    }

    @Test
    void writesAmbiguousOrInvalidJsonAsBase64() {
        assertThat(toJson(ContentFormat.JSON, utf8(" {\"id\": 9223372036854775807, \"price\": 1.10, \"big\": 123456789012345678901234567890} ")))
                .isEqualTo("\"value\":{\"id\":9223372036854775807,\"price\":1.10,\"big\":123456789012345678901234567890}");
        for (String other : List.of("text", "{\"a\":1", "1 2", "", "null", "{\"a\":1,\"a\":2}", "\"\\ud800\"", "\ufeff1", "[".repeat(100_000))) {
            assertThat(toJson(ContentFormat.JSON, utf8(other))).as(other.length() > 100 ? "deep" : other)
                    .isEqualTo("\"valueBase64\":\"" + Base64.getEncoder().encodeToString(utf8(other)) + "\"");
        }
    }

    @Test
    void reportsTheFullSizeOfATruncatedValue() {
        assertThat(toJson(ContentFormat.TEXT, new StoredRecord(7, Instant.EPOCH, null, -1, utf8("ab"), 9, List.of())))
                .isEqualTo("\"valueBase64\":\"YWI=\",\"valueBytes\":9");
    }

    @Test
    void writesHeaders() {
        assertThat(toJson(ContentFormat.TEXT, new StoredRecord(7, Instant.EPOCH, null, -1, null, -1,
                List.of(new Header("a", utf8("x")), new Header("b", BINARY), new Header("c", null)))))
                .endsWith("\"headers\":[{\"name\":\"a\",\"value\":\"x\"},{\"name\":\"b\",\"valueBase64\":\"/wAB\"},"
                        + "{\"name\":\"c\",\"value\":null}]}");
    }

    private static NewRecord fromJson(ContentFormat format, String json) {
        return JsonInput.read(utf8(json), NewRecordInput.class).toNewRecord("records[0]", ContentFormat.TEXT, format, null);
    }

    @Test
    void readsTheFormatsThatItWrites() {
        assertThat(fromJson(ContentFormat.TEXT, "{\"key\": \"하늘\", \"value\": \"1\"}").key()).isEqualTo(utf8("하늘"));
        assertThat(fromJson(ContentFormat.TEXT, "{\"valueBase64\": \"/wAB\"}").value()).isEqualTo(BINARY);
        assertThat(fromJson(ContentFormat.BASE64, "{\"value\": \"/wAB\"}").value()).isEqualTo(BINARY);
        assertThat(fromJson(ContentFormat.JSON, "{\"value\": {\"id\": 9223372036854775807, \"price\": 1.10, \"t\": \"1\"}}").value())
                .isEqualTo(utf8("{\"id\":9223372036854775807,\"price\":1.10,\"t\":\"1\"}"));
        assertThat(fromJson(ContentFormat.JSON, "{\"value\": \"text\"}").value()).isEqualTo(utf8("\"text\""));
        assertThat(fromJson(ContentFormat.JSON, "{\"value\": null}").value()).isNull();
        assertThat(fromJson(ContentFormat.TEXT, "{}").partition()).isEqualTo(-1);
        assertThat(fromJson(ContentFormat.TEXT, "{\"headers\": [{\"name\": \"a\", \"value\": \"x\"}, {\"name\": \"b\"}]}").headers())
                .extracting(header -> header.value() == null ? null : new String(header.value(), StandardCharsets.UTF_8)).containsExactly("x", null);
    }

    @Test
    void rejectsInputThatCannotBeStoredExactly() {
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
        assertThat(toJson(ContentFormat.LONG, asLong)).isEqualTo("\"value\":9223372036854775807");
        assertThat(toJson(ContentFormat.INTEGER, BINARY)).isEqualTo("\"valueBase64\":\"/wAB\"");
        assertThat(fromJson(ContentFormat.LONG, "{\"value\": \"9223372036854775807\"}").value()).isEqualTo(asLong);
        assertThat(fromJson(ContentFormat.INTEGER, "{\"value\": -7}").value()).isEqualTo(new IntegerSerializer().serialize("t", -7));
        assertRefused(ContentFormat.INTEGER, "{\"value\": 1.5}", "records[0].value is invalid: expected a whole number");
    }

    @Test
    void marksHeadersThatMayBeTruncated() {
        assertThat(toJson(ContentFormat.TEXT, new StoredRecord(7, Instant.EPOCH, null, -1, null, -1, List.of(new Header("a", new byte[1 << 14])))))
                .endsWith("\"headersTruncated\":true}");
    }

    private static void assertRefused(ContentFormat format, String json, String message) {
        assertThatThrownBy(() -> fromJson(format, json)).isInstanceOf(InvalidFieldException.class).hasMessageStartingWith(message);
    }
}
