package org.milena.schema.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.schema.format.TestSchemas.dependency;
import static org.milena.schema.format.TestSchemas.hex;
import static org.milena.schema.format.TestSchemas.proto;
import static org.milena.schema.format.TestSchemas.quoted;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.schema.Dependency;
import org.milena.schema.SchemaLimits;
import org.milena.schema.format.ProtobufIdentity.Sender;
import org.milena.schema.wire.MessageIndexes;

/** The ways in which clients spell a Protobuf file and number its messages. */
class ProtobufIdentityTest {

    private static final String PROTO3 = "syntax = 'proto3'; ";
    private static final String MAP = PROTO3 + "message M { map<string, string> tags = 1; ";
    private static final String ENTRY = PROTO3
            + "message M { repeated TagsEntry tags = 1; message TagsEntry { option map_entry = true; string key = 1; string value = 2; } ";
    private static final String ONE = "message Line {} }";
    private static final String TWO = "message Paid {} message Refunded {} }";

    private static String identity(String text, boolean normalize) throws Exception {
        return ProtobufIdentity.of(proto(text), normalize);
    }

    @ParameterizedTest
    @CsvSource({"java/8.1.0, false, false, 040004", "java/8.1.0, false, true, 040002", ", false, true, 040002", "python/2.14.0, true, false, 040004",
        "python/2.14.0, true, true, 040004", ", true, true, 040004", "javascript/1.10.1, true, false, 040002"})
    void theStoredTextNumbersMessagesAsItsClientDoes(String client, boolean descriptor, boolean normalize, String refunded) throws Exception {
        String sent = descriptor ? proto(ENTRY + TWO).serializedText() : ENTRY + TWO;
        List<String> spellings = ProtobufIdentity.spellings(sent, List.of(), new Sender(normalize, client), false);
        assertThat(spellings).hasSize(1);
        ParsedSchema stored = proto(proto(spellings.get(0)).normalizedText());
        assertThat(stored.messageName(hex(refunded), 0)).isEqualTo("M.Refunded");
        assertThat(stored.encode("{}", "M.Refunded")).isEqualTo(hex(refunded));
        assertThat(ProtobufIdentity.spellings(sent, List.of(), new Sender(normalize, client), true)).startsWith(spellings.get(0)).contains(sent);
    }

    @Test
    void numberingsShareAnIdOnlyIfNoIndexIsAmbiguous() throws Exception {
        assertThat(identity(ENTRY + ONE, true)).isEqualTo(identity(MAP + ONE, true));
        assertThat(identity(ENTRY + TWO, true)).isNotEqualTo(identity(MAP + TWO, true));
        for (String stored : List.of(ENTRY + ONE, MAP + ONE)) {
            assertThat(proto(stored).messageName(hex("040000"), 0)).isEqualTo("M.Line");
            assertThat(proto(stored).messageName(hex("040002"), 0)).isEqualTo("M.Line");
        }
        assertThatThrownBy(() -> proto(MAP + TWO).messageName(hex("040004"), 0))
                .hasMessageContainingAll("select no message", "M.Refunded", "top level");
    }

    /** The indexes 040002 are Paid from a client that counts the map, and Refunded from one that does not. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            map   | int64 cents = 1;            | string to = 1;        | 0807                   | refused
            map   | string by = 2;              | string to = 1;        | 120178                 | refused
            map   | repeated fixed32 n = 1;     | int32 to = 1;         | 0a0401000000           | refused
            map   | sint64 a = 1; double b = 2; | int32 to = 1;         | 0801110000000000000000 | refused
            entry | int64 cents = 1;            | string to = 1;        | 0a0178                 | refused
            map   | int64 cents = 1;            | string to = 1;        | 0a0178                 | M.Refunded
            entry | int64 cents = 1;            | string to = 1;        | 0807                   | M.Paid
            map   | int64 cents = 1;            | string to = 1;        | 0a01781807             | M.Refunded
            map   | string by = 1;              | string to = 1;        | 0a0178                 | M.Refunded
            map   | bytes by = 1;               | repeated int32 n = 1; | 0a0107                 | M.Refunded
            map   | int64 cents = 1;            | string to = 1;        | ''                     | M.Refunded
            """)
    void aPayloadThatFitsOnlyASiblingIsRefused(String stored, String paid, String refunded, String fields, String expected) throws Exception {
        ParsedSchema schema = proto((stored.equals("map") ? MAP : ENTRY) + "message Paid {" + paid + "} message Refunded {" + refunded + "} }");
        byte[] payload = hex("040002" + fields);
        MessageIndexes ofBeans = MessageIndexes.of(Base64.getDecoder().decode(schema.serializedText()));
        List<ThrowingCallable> readers = List.of(() -> schema.decode(payload, 0), () -> schema.validate(ByteBuffer.wrap(payload)),
                () -> ProtobufPayloads.read(schema, payload, 0), () -> ofBeans.read(ByteBuffer.wrap(payload)));
        if (expected.equals("refused")) {
            readers.forEach(reader -> assertThatThrownBy(reader).hasMessageContainingAll("M.Paid", "M.Refunded", "before maps"));
        } else {
            readers.forEach(reader -> assertThatCode(reader).doesNotThrowAnyException());
            assertThat(schema.messageName(payload, 0)).isEqualTo(expected);
        }
    }

    @Test
    void aMapAlsoShiftsTheMessagesInItsSiblings() throws Exception {
        ParsedSchema schema = proto("message M { map<string, string> tags = 1; message A { message Paid { optional int32 n = 5; } }"
                + " message B { message Refunded { extensions 5 to 6; } message Lost {} } message C { message Sent {} } }");
        assertThat(schema.messageName(hex("06 00 02 00 2801"), 0)).as("an extension").isEqualTo("M.B.Refunded");
        assertThat(schema.messageName(hex("06 00 04 00 3801"), 0)).as("a field that no candidate has").isEqualTo("M.C.Sent");
        assertThatThrownBy(() -> schema.messageName(hex("06 00 04 00 3001"), 0)).hasMessageContainingAll("M.C.Sent", "M.B.Refunded");
    }

    @Test
    void aMapBeforeSiblingsCausesAWarning() throws Exception {
        for (String text : List.of(MAP + TWO, ENTRY + TWO, proto(ENTRY + TWO).serializedText())) {
            assertThat(warnings(text)).singleElement().asString().contains("'M.Paid'", "'M.Refunded'", "MAP_BEFORE_NESTED_MESSAGES");
        }
        assertThat(warnings(PROTO3 + "package p; message O { message M { map<int32, bool> m = 1; " + TWO + " }")).singleElement().asString()
                .contains("'p.O.M.Paid'");
        String remedy = PROTO3 + "message M { message Paid {} message Refunded {} map<string, string> tags = 1; }";
        for (String text : List.of(remedy, proto(remedy).serializedText(), MAP + ONE, ENTRY + ONE, PROTO3 + "message M { " + TWO)) {
            assertThat(warnings(text)).isEmpty();
        }
    }

    private static List<String> warnings(String text) throws Exception {
        ParsedSchema schema = proto(text);
        return schema.warningsSince(schema);
    }

    @Test
    void indexesAreVarints() throws Exception {
        ParsedSchema schema = proto(IntStream.range(0, 70).mapToObj(i -> "message M" + i + " {}").collect(Collectors.joining("", "package p;", "")));
        assertThat(schema.encode("{}", "p.M69")).isEqualTo(hex("02 8a01"));
        assertThat(schema.messageName(hex("02 8a01"), 0)).isEqualTo("p.M69");
        assertThatThrownBy(() -> schema.messageName(hex("02 8a"), 0)).hasMessageContaining("select no message");
        assertThatThrownBy(() -> MessageIndexes.of(hex("22 05 0a"))).hasMessageContaining("not a Protobuf descriptor");
    }

    @Test
    void oneofsAndDefaultsMayBeSpelledAsGeneratedCodeDoes() throws Exception {
        assertThat(identity(PROTO3 + "message M { oneof o { int32 a = 1; } int32 b = 2; optional int32 c = 3; }", false))
                .isEqualTo(identity(PROTO3 + "message M { int32 b = 2; oneof o { int32 a = 1; } oneof _c { int32 c = 3; } }", false))
                .isNotEqualTo(identity(PROTO3 + "message M { int32 b = 2; oneof o { int32 a = 1; int32 c = 3; } }", false));
        assertThat(identity("message M { optional int32 a = 1 [default = 0x10]; optional double b = 2 [default = 1e+3]; }", false))
                .isEqualTo(identity("message M { optional int32 a = 1 [default = 16]; optional double b = 2 [default = 1000]; }", false));
    }

    @Test
    void confluentsOptionsNeedNoImport() throws Exception {
        ParsedSchema schema = proto(PROTO3 + "message M { int32 a = 1 [(confluent.field_meta) = { params: [{ value: 'v', key: 'k' }] }]; }");
        assertThat(schema.canonicalText()).contains(quoted("{ key: 'k', value: 'v' }")).isEqualTo(proto(schema.serializedText()).canonicalText());
    }

    @Test
    void lineEndsAndCommentsDoNotMatter() throws Exception {
        assertThat(proto((char) 0xfeff + PROTO3 + "\r\nmessage M {\r\n int32 a = 1; /* a */\r\n int32 b = 2; /* b */ } // end").canonicalText())
                .isEqualTo(proto(PROTO3 + "message M { int32 a = 1; int32 b = 2; }").canonicalText());
    }

    @ParameterizedTest
    @CsvSource({"é, é", "\\303\\251, é", "\\xc3' '\\xa9, é", "\\u00e9, é", "\\U0001F4A9, 💩", "\\ud83d\\udca9, 💩", "a\\\\u00e9\\0421, a\\u00e9\"1"})
    void literalsAreBytesInUtf8(String literal, String value) throws Exception {
        ParsedSchema schema = proto(("option java_package = '%s'; message M { optional string s = 1 [default = '%1$s'];"
                + " optional bytes b = 2 [default = '%1$s\\377']; }").formatted(literal));
        Descriptor type = SchemaModels.protobuf(proto(proto(schema.canonicalText()).serializedText())).get(0);
        assertThat(type.getFile().getOptions().getJavaPackage()).isEqualTo(value);
        assertThat(type.findFieldByName("s").getDefaultValue()).isEqualTo(value);
        assertThat(type.findFieldByName("b").getDefaultValue()).isEqualTo(ByteString.copyFromUtf8(value).concat(ByteString.copyFrom(hex("ff"))));
    }

    @Test
    void aTextWhoseEscapesRelease03MisreadIsStillFound() throws Exception {
        String text = "option java_package = '\\303\\251\\u00e9';";
        assertThat(ProtobufIdentity.spellings(text, List.of(), new Sender(false, null), false))
                .containsExactly(text, quoted("syntax = 'proto2';\n\noption java_package = 'Ã©u00e9';\n"));
    }

    @Test
    void theLongestChainOfImportsIsLinked() throws Exception {
        Dependency[] chain = IntStream.range(0, SchemaLimits.MAX_DEPENDENCIES)
                .mapToObj(i -> dependency("f" + i, (i == 0 ? "" : "import 'f" + (i - 1) + "';") + "message M" + i + " {}"))
                .toArray(Dependency[]::new);
        assertThat(proto("import 'f999'; message A { optional M999 m = 1; }", chain).messageNames()).containsExactly("A");
    }
}
