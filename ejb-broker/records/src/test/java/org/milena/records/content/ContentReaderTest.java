package org.milena.records.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.records.Records.bytes;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.schema.SchemaType;
import org.milena.schema.format.Schemas;

class ContentReaderTest {

    private final ContentReader reader = new ContentReader(null);

    @Test
    void detectsTheFormat() {
        assertThat(decodeAuto("{\"b\":1,\"a\":[],\"c\":[true,{}]}")).isEqualTo(DecodedContent.of(Format.JSON, """
                {
                  "b": 1,
                  "a": [],
                  "c": [
                    true,
                    {}
                  ]
                }"""));
        assertThat(decodeAuto("주문 7")).isEqualTo(DecodedContent.of(Format.TEXT, "주문 7"));
        assertThat(decodeAuto("42").format()).isEqualTo(Format.TEXT);
        assertThat(decodeAuto("{not json}").format()).isEqualTo(Format.TEXT);
        assertThat(decode(ByteBuffer.allocate(8).putLong(65).array(), Format.AUTO)).isEqualTo(DecodedContent.of(Format.LONG, "65"));
        assertThat(decode(null, Format.AUTO).text()).isNull();
        assertThat(decode(new byte[0], Format.AUTO)).isEqualTo(DecodedContent.of(Format.TEXT, ""));
    }

    @Test
    void prettyPrintingPreservesJsonTokens() {
        assertThat(decodeAuto("{\"n\":1.50,\"n\":12345678901234567890123,\"s\":\"a\\\"[,]:{ \\u0041\"}").text()).isEqualTo("""
                {
                  "n": 1.50,
                  "n": 12345678901234567890123,
                  "s": "a\\"[,]:{ \\u0041"
                }""");
    }

    @Test
    void invisibleCharactersInTextAreEscaped() {
        assertThat(decodeAuto("8=FIX.4.4\u00019=12\u0001\n\u001b[31m \u202egnp.exe \u200b \u0085 👩‍💻").text())
                .isEqualTo("8=FIX.4.4␁9=12␁\n␛[31m <U+202E>gnp.exe <U+200B> <U+0085> 👩‍💻");
        assertThat(decodeAuto("😀 paid" + Character.toString(0xe0041) + " 😀").text()).isEqualTo("😀 paid<U+E0041> 😀");
    }

    @Test
    void reportsWhyTheRequestedFormatCannotBeUsed() {
        byte[] latin = {'K', (byte) 0xe4, 's', 'e'};
        assertThat(decode(latin, Format.TEXT)).isEqualTo(DecodedContent.of(Format.HEX, "4b e4 73 65").withProblem("The bytes are not valid UTF-8"));
        assertThat(decode(bytes("{\"a\":}"), Format.JSON).problem()).startsWith("Invalid JSON: ").contains("line");
        assertThat(decode(bytes("x"), Format.SCHEMA).problem()).isEqualTo("No schema registry is available");
    }

    @Test
    void showsBytesAsAHexDumpOrBase64() {
        assertThat(decode(bytes("Hello, records!\n+"), Format.HEX).text()).isEqualTo("""
                00000000  48 65 6c 6c 6f 2c 20 72 65 63 6f 72 64 73 21 0a  Hello, records!.
                00000010  2b                                               +""");
        assertThat(decode(bytes("Hi?>"), Format.BASE64).text()).isEqualTo("SGk/Pg==");
    }

    @Test
    void textTruncatedWithinACharacterIsStillText() {
        byte[] bytes = bytes("가나다");
        Content truncated = new Content(Arrays.copyOf(bytes, 7), bytes.length);
        assertThat(reader.decodeForDisplay(truncated, Format.AUTO)).isEqualTo(DecodedContent.of(Format.TEXT, "가나"));
        assertThat(reader.decodeForDisplay(Content.of(truncated.bytes()), Format.AUTO).format()).isEqualTo(Format.HEX);
    }

    @Test
    void deeplyNestedJsonIsTreatedAsText() {
        assertThat(decodeAuto("[".repeat(500_000)).format()).isEqualTo(Format.TEXT);
        assertThat(decodeAuto("[".repeat(1000) + "]".repeat(1000)).format()).isEqualTo(Format.TEXT);
        assertThat(reader.filterValue(Content.of(bytes("[".repeat(1000) + "]".repeat(1000))))).isInstanceOf(String.class);
    }

    @Test
    void expressionsSeeJsonAsValuesAndNumbersInTextAsText() {
        assertThat(reader.filterValue(Content.of(bytes(" {\"a\":[1,2.5,null,1e999,99999999999999999999]}"))))
                .isEqualTo(Map.of("a", Arrays.asList(1L, 2.5, null, Double.POSITIVE_INFINITY, 1e20)));
        assertThat(reader.filterValue(Content.of(bytes("42")))).isEqualTo("42");
        assertThat(reader.filterValue(Content.of(bytes("[1] and more")))).isEqualTo("[1] and more");
        assertThat(reader.filterValue(Content.of(new byte[] {0, 1}))).isEqualTo(new byte[] {0, 1});
    }

    @Test
    void unescapesPrintableCharactersAndKeepsTheOriginalText() {
        String json = "[\"\\ubd80\\uc0b0 \\ud83d\\ude00 \\\\u00e4 \\u202e \\ud800\"]\r\n";
        Content content = Content.of(bytes(json));

        assertThat(decodeAuto(json).text()).isEqualTo("[\n  \"부산 😀 \\\\u00e4 \\u202e \\ud800\"\n]");
        assertThat(ContentReader.preview(content, reader.decode(content, Format.AUTO), 6)).isEqualTo("[\"부산 …");
        assertThat(reader.originalText(content, Format.AUTO)).isEqualTo(json);
    }

    @Test
    void decodesNumbersAndUuids() {
        assertThat(decode(new byte[] {-1, -1, -1, -7}, Format.AUTO)).isEqualTo(DecodedContent.of(Format.INTEGER, "-7"));
        assertThat(decode(bytes("ABCD"), Format.AUTO).text()).isEqualTo("ABCD");
        assertThat(decode(bytes("ABCD"), Format.INTEGER).text()).isEqualTo("1094861636");
        assertThat(decode(bytes("ABCD"), Format.LONG)).isEqualTo(DecodedContent.of(Format.TEXT, "ABCD").withProblem("A Long has 8 bytes, not 4"));
        assertThat(decode(HexFormat.of().parseHex("123e4567e89b42d3a456426614174000"), Format.AUTO))
                .isEqualTo(DecodedContent.of(Format.UUID, "123e4567-e89b-42d3-a456-426614174000"));
        assertThat(decode(new byte[16], Format.AUTO).format()).isEqualTo(Format.HEX);
    }

    private DecodedContent decodeAuto(String text) {
        return decode(bytes(text), Format.AUTO);
    }

    private DecodedContent decode(byte[] bytes, Format format) {
        return reader.decodeForDisplay(Content.of(bytes), format);
    }

    @Test
    void theSizeOfDecodedJsonIsLimited() throws Exception {
        String text = "{'type':'array','items':{'type':'record','name':'R','fields':[{'name':'"
                + "n".repeat(10_000) + "','type':'null'}]}}";
        RegisteredSchema schema = new RegisteredSchema(1, null, null, Schemas.parse(SchemaType.AVRO, text.replace('\'', '"'), List.of()));
        ContentReader reader = new ContentReader((id, subject) -> schema);
        assertThat(reader.decodeWithSchema(Content.of(HexFormat.of().parseHex("00000000010200"))).json()).endsWith("null}]");
        assertThatThrownBy(() -> reader.decodeWithSchema(Content.of(HexFormat.of().parseHex("0000000001fe0f00"))))
                .hasMessageContaining("characters as JSON");
    }
}
