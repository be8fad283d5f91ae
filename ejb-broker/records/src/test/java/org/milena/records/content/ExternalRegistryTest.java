package org.milena.records.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.ExternalRegistrySettings;
import org.milena.broker.api.operation.RecordOperations.Header;
import org.milena.broker.api.operation.RecordOperations.StoredRecord;
import org.milena.records.Records;
import org.milena.records.filter.Filter;
import org.milena.records.filter.RecordMatcher;
import org.milena.records.filter.Skipped;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaId;

class ExternalRegistryTest {

    private static final String MONEY = """
            {"type":"record","name":"Money","namespace":"shop","fields":[
              {"name":"amount","type":{"type":"bytes","logicalType":"decimal","precision":9,"scale":2}},
              {"name":"currency","type":"string"}]}""";
    private static final String ORDER = """
            {"type":"record","name":"Order","namespace":"shop","fields":[
              {"name":"id","type":"long"},
              {"name":"note","type":["null","string"]},
              {"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}},
              {"name":"tags","type":{"type":"array","items":"string"}},
              {"name":"price","type":"shop.Money"}]}""";

    private final Map<String, String> responses = new ConcurrentHashMap<>();
    private final List<String> requestedPaths = new CopyOnWriteArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private HttpServer server;
    private volatile String requiredLogin;
    private ExternalRegistry registry;
    private ContentReader reader;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getRawPath();
            requestedPaths.add(path);
            String response = responses.getOrDefault(exchange.getRequestURI().toString(), responses.get(path));
            boolean refused = requiredLogin != null && !requiredLogin.equals(exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] body = (response == null ? "{\"error_code\":40403}" : response).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(refused ? 401 : path.startsWith("/broken") ? 503 : response == null ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        connect(null, url("/registry/"));
    }

    private void connect(String authorization, String... urls) {
        registry = new ExternalRegistry(new ExternalRegistrySettings(List.of(urls), authorization), nanos::get);
        reader = new ContentReader(registry);
    }

    private String url(String path) {
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void readsAvroWithASchemaThatRefersToASoftDeletedOne() throws IOException {
        responses.put("/registry/schemas/ids/7",
                schemaJson(ORDER, ",\"references\":[{\"name\":\"shop.Money\",\"subject\":\"shop/money\",\"version\":3}]"));
        responses.put("/registry/subjects/shop%2Fmoney/versions/3?deleted=true", schemaJson(MONEY, ",\"id\":6"));
        Content order = order();

        DecodedContent shown = reader.decodeForDisplay(order, Format.AUTO);

        assertThat(shown).isEqualTo(new DecodedContent(Format.SCHEMA, """
                {
                  "id": 5,
                  "note": null,
                  "at": "2026-12-24T06:00:00Z",
                  "tags": [
                    "new",
                    "=1+1"
                  ],
                  "price": {
                    "amount": 12.30,
                    "currency": "EUR"
                  }
                }""", "Avro, schema 7", null));
        assertThat(reader.filterValue(order)).isInstanceOfSatisfying(Map.class, value -> assertThat(value.get("id")).isEqualTo(5L));
        assertThat(requestedPaths).as("each schema is requested once").hasSize(2);
    }

    @Test
    void aSearchFindsDecodedFieldsOrReportsWhyItCouldNotDecode() throws Exception {
        StoredRecord order = Records.record(0, Instant.EPOCH, null, order().bytes());
        RecordMatcher matcher = new RecordMatcher(new Filter("", "\"amount\": 12.30", "", "2026-12-24T06", ""), reader, () -> false);
        responses.put("/registry/schemas/ids/7", schemaJson("", ",\"schemaType\":\"THRIFT\""));
        responses.put("/registry/schemas/ids/8", schemaJson(ORDER.replace("\"shop.Money\"", MONEY), ""));

        assertThat(matcher.matches(0, order)).isFalse();
        assertThat(matcher.skipped()).extracting(Skipped::detail).containsExactly("The schema has the unsupported type THRIFT");
        order.value()[4] = 8;
        assertThat(matcher.matches(0, order)).isTrue();
    }

    @Test
    void readsJsonSchema() {
        responses.put("/registry/schemas/ids/8", schemaJson("{}", ",\"schemaType\":\"JSON\""));
        Content content = framed(8, "{\"a\":1}".getBytes(StandardCharsets.UTF_8));

        assertThat(reader.decodeForDisplay(content, Format.AUTO))
                .isEqualTo(new DecodedContent(Format.SCHEMA, "{\n  \"a\": 1\n}", "JSON Schema, schema 8", null));
        assertThat(reader.filterValue(content)).isEqualTo(Map.of("a", 1L));
    }

    @Test
    void aLongIsNotMistakenForASchemaId() {
        Content number = Content.of(ByteBuffer.allocate(8).putLong(65).array());

        assertThat(reader.decodeForDisplay(number, Format.AUTO)).isEqualTo(DecodedContent.of(Format.LONG, "65"));
        assertThat(reader.decodeForDisplay(number, Format.SCHEMA).problem()).isEqualTo("The schema registry has no schema 0");
    }

    @Test
    void bytesThatDoNotMatchTheirSchemaAreShownWithTheReason() {
        responses.put("/registry/schemas/ids/9", schemaJson("\"string\"", ""));
        responses.put("/registry/schemas/ids/10", schemaJson("{\"type\":\"array\",\"items\":\"null\"}", ""));

        assertThat(reader.decodeForDisplay(framed(9, zigzag(1L << 30)), Format.AUTO).problem())
                .startsWith("Avro, schema 9: the bytes do not match the schema (").contains("1073741824");
        assertThat(reader.decodeForDisplay(framed(10, zigzag(1L << 29)), Format.AUTO).problem()).contains("more items than the data can hold");
    }

    @Test
    void anUnreachableRegistryIsReportedAndTheBytesAreShown() {
        server.stop(0);
        Content content = framed(11, new byte[] {2, 'x'});

        DecodedContent shown = reader.decodeForDisplay(content, Format.AUTO);

        assertThat(shown.format()).isEqualTo(Format.HEX);
        assertThat(shown.text()).isEqualTo("00 00 00 00 0b 02 78");
        assertThat(shown.problem()).startsWith("The schema registry at http://127.0.0.1:").contains("/registry cannot be reached");
        assertThat(reader.decodeForDisplay(framed(12, new byte[1]), Format.AUTO).problem()).as("another schema gets the same error")
                .isEqualTo(shown.problem());
    }

    @Test
    void aMissingSchemaIsRequestedAgainAfterADelay() {
        assertThatThrownBy(() -> schema(13)).hasMessage("The schema registry has no schema 13");
        responses.put("/registry/schemas/ids/13", schemaJson("\"long\"", ""));
        assertThatThrownBy(() -> schema(13)).isInstanceOf(RegistryClientException.class);
        nanos.addAndGet(16_000_000_000L);

        assertThat(schema(13).description()).isEqualTo("Avro, schema 13");
    }

    @Test
    void reportsAUrlThatCannotBeUsed() {
        connect(null, "registry:8081");

        assertThat(reader.decodeForDisplay(framed(1, new byte[1]), Format.AUTO).problem()).contains("must look like http://host:8080");
    }

    @Test
    void triesEachUrlAndStaysWithTheOneThatResponds() {
        connect(null, "registry:8081", url("/broken"), url("/registry"));
        responses.put("/registry/schemas/ids/1", schemaJson("\"long\"", ""));
        responses.put("/registry/schemas/ids/2", schemaJson("\"int\"", ""));

        schema(1);
        schema(2);

        assertThat(requestedPaths).containsExactly("/broken/schemas/ids/1", "/registry/schemas/ids/1", "/registry/schemas/ids/2");
    }

    @Test
    void logsInAndDoesNotRepeatARefusedLoginForEverySchema() {
        requiredLogin = "Basic a2ltOnNlY3JldA==";
        responses.put("/registry/schemas/ids/1", schemaJson("\"long\"", ""));
        assertThatThrownBy(() -> schema(1)).hasMessageContaining("requires a login. Set milena.schema.registry.basic.auth.user.info");

        connect("Bearer wrong", url("/registry"));
        assertThatThrownBy(() -> schema(1)).hasMessageContaining("refused the login").hasMessageNotContaining("wrong");
        assertThatThrownBy(() -> schema(2)).hasMessageContaining("refused the login");
        assertThat(requestedPaths).hasSize(2);

        connect(requiredLogin, url("/registry"));
        assertThat(schema(1).id()).isEqualTo(1);
    }

    @Test
    void cachedSchemasSurviveAnOutage() {
        responses.put("/registry/schemas/ids/1", schemaJson("\"long\"", ""));
        schema(1);
        server.stop(0);

        assertThatThrownBy(() -> schema(2)).hasMessageContaining("cannot be reached");
        assertThat(schema(1).id()).isEqualTo(1);
    }

    @Test
    void largeSchemasEvictOthersFromTheCache() {
        for (int id = 1; id <= 3; id++) {
            responses.put("/registry/schemas/ids/" + id, schemaJson("\"long\"" + " ".repeat(900_000), ""));
            schema(id);
        }
        requestedPaths.clear();

        schema(3);
        schema(1);

        assertThat(requestedPaths).containsExactly("/registry/schemas/ids/1");
    }

    @Test
    void acceptsInvalidNamesAndDefaults() {
        responses.put("/registry/schemas/ids/3", schemaJson("""
                {"type":"record","name":"old-order","fields":[{"name":"unit price","type":"int","default":"none"}]}""", ""));

        assertThat(reader.decode(framed(3, zigzag(4)), Format.AUTO).text()).isEqualTo("{\"unit price\":4}");
    }

    @Test
    void aTopLevelBytesValueHasNoLengthPrefix() {
        responses.put("/registry/schemas/ids/4", schemaJson("\"bytes\"", ""));

        assertThat(reader.decode(framed(4, new byte[] {-1, 0}), Format.AUTO))
                .isEqualTo(new DecodedContent(Format.SCHEMA, "\"/wA=\"", "Avro, schema 4", null));
    }

    @Test
    void aMissingReferenceIsNamed() {
        responses.put("/registry/schemas/ids/7",
                schemaJson(ORDER, ",\"references\":[{\"name\":\"shop.Money\",\"subject\":\"money\",\"version\":3}]"));

        assertThat(reader.decodeForDisplay(framed(7, new byte[1]), Format.AUTO).problem())
                .isEqualTo("The schema registry has no version 3 of the referenced subject money");
    }

    @Test
    void aLongThatBeginsWithTheIdOfASchemaStaysALong() {
        responses.put("/registry/schemas/ids/1", schemaJson(MONEY, ""));

        assertThat(reader.decodeForDisplay(Content.of(ByteBuffer.allocate(8).putLong(20_000_000).array()), Format.AUTO))
                .isEqualTo(DecodedContent.of(Format.LONG, "20000000"));
    }

    @Test
    void readsTheSchemaIdOrGuidFromAHeader() throws Exception {
        responses.put("/registry/schemas/ids/5", schemaJson("\"int\"", ""));
        // A different schema with the same id, from another schema context.
        responses.put("/registry/schemas/guids/00112233-4455-6677-8899-aabbccddeeff", schemaJson("\"string\"", ",\"id\":5"));
        StoredRecord stored = new StoredRecord(0, Instant.EPOCH, new byte[] {'A'}, 1, new byte[] {4, 'o', 'k'}, 3, List.of(
                header("__key_schema_id", "0000000005"), header("__value_schema_id", "0100112233445566778899aabbccddeeff")));

        assertThat(reader.decode(Content.ofKey(stored), Format.AUTO)).isEqualTo(new DecodedContent(Format.SCHEMA, "-33", "Avro, schema 5", null));
        assertThat(reader.decode(Content.ofValue(stored), Format.AUTO)).isEqualTo(new DecodedContent(Format.SCHEMA, "\"ok\"", "Avro", null));
        assertThat(new RecordMatcher(new Filter("33", "", "", "", "value == 'ok'"), reader, () -> false, () -> 0).matches(0, stored)).isTrue();
    }

    @Test
    void jsonStaysReadableIfTheSchemaInItsHeaderIsUnknown() {
        Content content = new Content("{\"a\":1}".getBytes(StandardCharsets.UTF_8), 7, header("", "0000000006").value(), RecordPart.VALUE);

        assertThat(reader.decode(content, Format.AUTO))
                .isEqualTo(new DecodedContent(Format.JSON, "{\"a\":1}", null, "The schema registry has no schema 6"));
        assertThat(reader.filterValue(content)).isEqualTo(Map.of("a", 1L));
    }

    @Test
    void producesDecodesAndSearchesProtobuf() throws Exception {
        responses.put("/registry/subjects/orders-value/versions/latest", schemaJson("", ",\"id\":20"));
        responses.put("/registry/schemas/ids/20", schemaJson("""
                syntax = "proto3"; package shop; message Ping { bool up = 1; } message Order { int64 id = 1; string city = 2; }""",
                ",\"schemaType\":\"PROTOBUF\""));
        RegisteredSchema schema = registry.version("orders-value", null);

        byte[] bytes = schema.encode("{\"id\": 5, \"city\": \"A\"}", "shop.Order", Map.of());

        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("0000000014" + "0202" + "0805120141");
        DecodedContent expected = new DecodedContent(Format.SCHEMA, "{\"id\":5,\"city\":\"A\"}", "Protobuf, schema 20, shop.Order", null);
        assertThat(reader.decode(Content.of(bytes), Format.AUTO)).isEqualTo(expected);
        Content bare = new Content(HexFormat.of().parseHex("0805120141"), 5, HexFormat.of().parseHex("00000000140202"), RecordPart.VALUE);
        assertThat(reader.decode(bare, Format.AUTO)).as("with the message indexes in the header").isEqualTo(expected);
        assertThat(new RecordMatcher(new Filter("", "", "", "", "value.id == 5"), reader, () -> false, () -> 0)
                .matches(0, Records.record(0, Instant.EPOCH, null, bytes))).isTrue();
        assertThatThrownBy(() -> schema.encode("{}", "Order", Map.of())).hasMessageContaining("Its messages are shop.Ping, shop.Order");
    }

    @Test
    void anIdIsReadInTheContextOfTheTopicsSubject() {
        responses.put("/registry/schemas/ids/1", schemaJson("\"int\"", ""));
        responses.put("/registry/schemas/ids/1?subject=paris-value", schemaJson("\"boolean\"", ""));
        byte[] bytes = framed(1, new byte[] {1}).bytes();
        StoredRecord stored = Records.record(0, Instant.EPOCH, bytes, bytes);

        assertThat(reader.forTopic("paris").decode(Content.ofValue(stored), Format.AUTO).text()).isEqualTo("true");
        assertThat(reader.forTopic("paris").decode(Content.ofKey(stored), Format.AUTO).text()).isEqualTo("-1");
        RegisteredSchema inContext = registry.schema(SchemaId.of(1), "paris-value");
        registry.requireReadable(inContext, "paris-value");
        assertThatThrownBy(() -> registry.requireReadable(inContext, "seoul-value")).hasMessageContaining("another context");
    }

    @Test
    void aSchemaWithAWriteRuleDecodesButDoesNotEncode() {
        responses.put("/registry/schemas/ids/1", schemaJson("\"int\"", """
                ,"ruleSet":{"domainRules":[{"name":"positive","type":"CEL","mode":"WRITE"}]}"""));

        assertThat(reader.decode(framed(1, zigzag(4)), Format.AUTO).text()).isEqualTo("4");
        assertThatThrownBy(() -> schema(1).encode("4", null, Map.of())).hasMessageContaining("write rule positive");
    }

    @Test
    void subjectLookupsDoNotRepeatARefusedLogin() {
        requiredLogin = "Bearer right";

        assertThatThrownBy(() -> registry.version("orders-key", null)).hasMessageContaining("requires a login");
        assertThatThrownBy(() -> registry.version("orders-value", null)).hasMessageContaining("requires a login");
        assertThat(requestedPaths).hasSize(1);
    }

    private RegisteredSchema schema(int id) {
        return registry.schema(SchemaId.of(id), null);
    }

    private static Header header(String name, String hex) {
        return new Header(name, HexFormat.of().parseHex(hex));
    }

    private static Content order() throws IOException {
        Schema.Parser parser = new Schema.Parser();
        Schema money = parser.parse(MONEY);
        GenericRecord price = new GenericData.Record(money);
        price.put("amount", ByteBuffer.wrap(new byte[] {4, (byte) 0xce}));
        price.put("currency", "EUR");
        GenericRecord order = new GenericData.Record(parser.parse(ORDER));
        order.put("id", 5L);
        order.put("at", 1798092000000L);
        order.put("tags", List.of("new", "=1+1"));
        order.put("price", price);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(out, null);
        new GenericDatumWriter<GenericRecord>(order.getSchema()).write(order, encoder);
        encoder.flush();
        return framed(7, out.toByteArray());
    }

    private static Content framed(int schema, byte[] payload) {
        return Content.of(ByteBuffer.allocate(5 + payload.length).put((byte) 0).putInt(schema).put(payload).array());
    }

    private static byte[] zigzag(long value) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (long remaining = value << 1; remaining != 0; remaining >>>= 7) {
            out.write((int) (remaining & 0x7f | (remaining > 0x7f ? 0x80 : 0)));
        }
        return out.toByteArray();
    }

    private static String schemaJson(String schema, String extraFields) {
        return "{\"schema\":\"" + schema.replace("\"", "\\\"").replace("\n", " ") + "\"" + extraFields + "}";
    }
}
