package org.milena.connector.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Int64Value;
import com.google.protobuf.ListValue;
import com.google.protobuf.StringValue;
import com.google.protobuf.TextFormat;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import jakarta.json.JsonObject;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.annotation.JsonbSubtype;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.io.IOException;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.client.ConsumedRecord;
import org.milena.connector.MilenaConnection;
import org.milena.connector.MilenaConnectionFactory;
import org.milena.connector.MilenaException;
import org.milena.connector.OutboundRecord;
import org.milena.connector.RecordHeader;
import org.milena.connector.RecordListener;
import org.milena.registry.Registry;
import org.milena.registry.rest.LocalApi;
import org.milena.registry.rest.RegistryApi;
import org.milena.schema.JsonValues;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaFrame;
import org.milena.schema.wire.SchemaId;
import org.milena.testing.Wait;

/** Avro, Protobuf and JSON Schema in beans, against Milena's registry behind an HTTP server. */
@Timeout(120)
class SchemaFormatsTest {

    private static final Schema FIRST_ORDER = SchemaBuilder.record(AvroOrder.class.getName()).fields().requiredString("item").endRecord();
    private static final AtomicInteger REQUESTS = new AtomicInteger();

    @TempDir
    static Path dir;
    private static EmbeddedBroker broker;
    private static LocalApi registry;
    private static HttpServer http;
    private static volatile boolean unavailable;
    private static volatile String authorization;

    @BeforeAll
    static void start() throws IOException {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), InboundFixture.BROKER);
        registry = new LocalApi(new RegistryApi(new Registry(broker.broker().schemaStorage())));
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", SchemaFormatsTest::serve);
        http.start();
    }

    private static void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            authorization = exchange.getRequestHeaders().getFirst("Authorization");
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String path = exchange.getRequestURI().toString();
            Map.Entry<Integer, String> response = unavailable || path.startsWith("/broken") ? Map.entry(503, "Service Unavailable")
                    : registry.apply(path, body.isEmpty() ? null : body);
            REQUESTS.incrementAndGet();
            byte[] bytes = response.getValue().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(response.getKey(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @AfterAll
    static void stop() {
        http.stop(0);
        broker.close();
    }

    private static <T extends SchemaProperties> T with(T properties, String format) {
        properties.setValueFormat(format);
        properties.setSchemaRegistryUrl("http://127.0.0.1:" + http.getAddress().getPort() + "/");
        return properties;
    }

    private static byte[] write(SchemaProperties properties, boolean autoRegister, String topic, Object value) {
        return new Serialization(properties, null, autoRegister).serialize(List.of(OutboundRecord.to(topic).valueObject(value))).get(0).value();
    }

    private static byte[] write(String format, String topic, Object value) {
        return write(with(new SchemaProperties(), format), true, topic, value);
    }

    private static Object read(RecordActivationSpec spec, byte[] value, RecordHeader... headers) {
        return new Deserialization(SchemaFormatsTest.class, spec, Runnable::run).begin()
                .read(new ConsumedRecord("t", 0, 0, 0, 0, null, value, List.of(headers), null), 1).value();
    }

    private static Object read(String format, Class<?> type, byte[] value) {
        RecordActivationSpec spec = with(new RecordActivationSpec(), format);
        spec.setValueType(type == null ? null : type.getName());
        return read(spec, value);
    }

    private static GenericRecord order(String item) {
        return new GenericRecordBuilder(FIRST_ORDER).set("item", item).build();
    }

    /** A class for JSON-B. */
    public record Paid(BigDecimal amount, long id) {
    }

    /** Another type with the same properties. */
    public record Refunded(BigDecimal amount, long id) {
    }

    /** A supertype whose subtypes JSON-B selects. */
    @JsonbTypeInfo(key = "kind", value = @JsonbSubtype(alias = "shipped", type = Shipped.class))
    public interface Event {
    }

    /** Its subtype. */
    public record Shipped(int parcels) implements Event {
    }

    private static int registerJson(String subject, String schema) {
        String body = JsonValues.object().add("schemaType", "JSON").add("schema", schema.replace('\'', '"')).build().toString();
        return JsonValues.parse(registry.apply("/subjects/" + subject + "/versions", body).getValue()).asJsonObject().getInt("id");
    }

    private static byte[] json(int id, String text) {
        return SchemaFrame.prefixed(id, text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aConvertersDecimalIsBase64EvenIfItLooksLikeANumber() {
        int id = registerJson("converted-value", "{'type':'object','properties':{'amount':{'type':'number',"
                + "'title':'org.apache.kafka.connect.data.Decimal','connect.parameters':{'scale':'4'}}}}");

        assertThat(read("json-schema", Paid.class, json(id, "{\"amount\":\"1e10\",\"id\":1}"))).isEqualTo(new Paid(new BigDecimal("-275.7260"), 1L));
    }

    @Test
    void jsonSchemaKeepsNumbersExact() {
        int id = registerJson("paid-value", "{'type':'object','title':'A payment'}");
        String text = "{\"amount\":12345678901234567890.10,\"id\":9007199254740993}";
        Paid paid = new Paid(new BigDecimal("12345678901234567890.10"), 9007199254740993L);

        Map.of(Paid.class, paid, String.class, text, JsonObject.class, JsonValues.parse(text)).forEach((type, value) -> {
            assertThat(write("json-schema", "paid", value)).isEqualTo(json(id, text));
            assertThat(read("json-schema", type, json(id, text))).isEqualTo(value);
        });
        assertThat(write("json-schema", "paid", List.of(paid))).isEqualTo(json(id, "[" + text + "]"));
        assertThat(read("json-schema", null, json(id, "7"))).isEqualTo("7");
        for (String inexact : List.of("1.5", "99999999999999999999")) {
            assertThatThrownBy(() -> read("json-schema", Paid.class, json(id, "{\"id\":" + inexact + "}"))).hasMessageContaining("id is " + inexact);
            for (Class<?> type : List.of(int[].class, Short[].class)) {
                assertThatThrownBy(() -> read("json-schema", type, json(id, "[" + inexact + "]"))).isInstanceOf(JsonbException.class);
            }
        }
        assertThatThrownBy(() -> read("json-schema", Paid.class, json(id, "[" + text + "]"))).hasMessageContaining("the value is an array");
        for (String damaged : List.of("", "tea", "{} {}", "1,2", "1]", "{")) {
            assertThatThrownBy(() -> write("json-schema", "paid", damaged)).hasMessageContaining("not JSON");
            assertThatThrownBy(() -> read("json-schema", null, json(id, damaged))).hasMessageContaining("not JSON");
        }
        assertThatThrownBy(() -> write("json-schema", "absent", paid)).hasMessageContaining("absent-value has no schema");
    }

    @Test
    void listedClassesReceiveTheirOwnRecords() {
        RecordActivationSpec spec = with(new RecordActivationSpec(), null);
        spec.setValueType(StringValue.class.getName() + ", " + Int64Value.class.getName());
        for (Object message : List.of(StringValue.of("a"), Int64Value.of(1))) {
            assertThat(read(spec, write("protobuf", "wrappers", message))).isEqualTo(message);
        }
        byte[] refunded = json(registerJson("t-shop.Refunded", "{'title':'shop.Refunded'}"), "{\"id\":1}");
        with(spec, "json-schema").setValueType(Paid.class.getName() + "," + Refunded.class.getName());
        assertThat(read(spec, refunded)).isEqualTo(new Refunded(null, 1));
        assertThatThrownBy(() -> read("json-schema", Paid.class, refunded)).hasMessageContaining("shop.Refunded");
        byte[] either = json(registerJson("either-value", "{'oneOf':[{'properties':{'a':{}}},{'properties':{'b':{}}}]}"), "{}");
        assertThatThrownBy(() -> read("json-schema", Paid.class, either)).hasMessageContaining("several record types");
        assertThat(read("json-schema", Event.class, write("json-schema", "either", new Shipped(3)))).isEqualTo(new Shipped(3));
    }

    @Test
    void theLastHeaderNamesTheSchemaByIdOrGuid() {
        byte[] written = write("avro", "headers", order("a"));
        String guid = JsonValues.parse(registry.apply("/subjects/headers-value/versions/1", null).getValue()).asJsonObject().getString("guid");
        String name = RecordPart.VALUE.headerName();

        for (byte[] header : List.of(Arrays.copyOf(written, 5), SchemaFrame.header(SchemaId.of(UUID.fromString(guid)), new byte[0]))) {
            assertThat(read(with(new RecordActivationSpec(), "avro"), Arrays.copyOfRange(written, 5, written.length),
                    new RecordHeader(name, new byte[5]), new RecordHeader(name, header))).isEqualTo(order("a"));
        }
    }

    @Test
    void aCopiedSchemaHeaderIsDroppedForAnObject() {
        OutboundRecord record = OutboundRecord.to("strings").key("k").valueObject("a")
                .header("__value_schema_id", "x").header("__key_schema_id", "x");

        assertThat(new Serialization(with(new SchemaProperties(), "avro"), null, true).serialize(List.of(record)).get(0).headers())
                .extracting(RecordHeader::key).containsExactly("__key_schema_id");
    }

    @Test
    void aSchemaWithWriteRulesIsRefused() {
        for (String subject : List.of("secret-value", "secret-json-value")) {
            assertThat(registry.apply("/subjects/" + subject + "/versions", """
                    {"schemaType":"%s","schema":"{\\"type\\":\\"string\\"}",
                    "ruleSet":{"domainRules":[{"name":"hide","kind":"TRANSFORM","mode":"WRITEREAD","type":"ENCRYPT","tags":["PII"]}]}}"""
                    .formatted(subject.contains("json") ? "JSON" : "AVRO")).getKey()).isEqualTo(200);
        }
        assertThatThrownBy(() -> write("avro", "secret", "a")).hasMessageContaining("write rule hide");
        assertThatThrownBy(() -> write(with(new SchemaProperties(), "avro"), false, "secret", "a")).hasMessageContaining("write rule hide");
        assertThatThrownBy(() -> write("json-schema", "secret-json", "\"a\"")).hasMessageContaining("write rule hide");
    }

    @Test
    void generatedAvroClassReadsAnEarlierVersion() {
        AvroOrder order = (AvroOrder) read("avro", AvroOrder.class, write("Avro", "evolving", order("Käse 치즈")));

        assertThat(order.get("item")).hasToString("Käse 치즈");
        assertThat(order.get("count")).isEqualTo(1);
        assertThat(((GenericRecord) read("avro", null, write("avro", "evolving", order))).get("count")).isEqualTo(1);
        assertThat(registry.apply("/subjects/evolving-value/versions", null).getValue()).isEqualTo("[1,2]");
    }

    @Test
    void formatsAndTypesAreInferredAndAvrosTrustEndsWithTheBean() throws Exception {
        Method trust = Class.forName("org.apache.avro.util.ClassSecurityValidator").getMethod("getGlobal");
        Object before = trust.invoke(null);
        Class<?> bean = new DeclaredTypeTest.Ignoring<StringValue, AvroOrder>() { }.getClass();
        ConsumedRecord record = new ConsumedRecord("t", 0, 0, 0, 0, write("protobuf", "inferred-keys", StringValue.of("k")),
                write("avro", "inferred", order("tea")), List.of(), null);

        for (String format : Arrays.asList("avro", null)) {
            try (Deserialization all = new Deserialization(bean, with(new RecordActivationSpec(), format), Runnable::run);
                 RecordReader reader = all.begin()) {
                assertThat(reader.read(record, 1).key()).isEqualTo(StringValue.of("k"));
                assertThat(reader.read(record, 1).value()).isInstanceOf(AvroOrder.class);
            }
        }
        assertThat(trust.invoke(null)).isSameAs(before);
    }

    @Test
    void avroPrimitivesHaveConfluentsWireFormat() {
        assertThat(write("avro", "strings", "ab")).startsWith(0).endsWith(4, 'a', 'b').hasSize(8);
        assertThat(write("avro", "bytes", new byte[] {7, 8})).endsWith(7, 8).hasSize(7);
        assertThat(read("avro", String.class, write("avro", "strings", "ab"))).isEqualTo("ab");
        assertThat(read("avro", null, write("avro", "bytes", new byte[] {7, 8}))).isEqualTo(new byte[] {7, 8});
        assertThat(read("avro", null, write("avro", "longs", 5L))).isEqualTo(5L);
        assertThat(read("avro", null, null)).isNull();
    }

    @Test
    void avroReferencesAreResolved() {
        write("avro", "referenced", order("a"));
        String created = registry.apply("/subjects/wrapped-value/versions", """
                {"schema": "[\\"null\\", \\"%s\\"]", "references": [{"name": "%1$s", "subject": "referenced-value", "version": 1}]}"""
                .formatted(FIRST_ORDER.getFullName())).getValue();
        int id = JsonValues.parse(created).asJsonObject().getInt("id");

        assertThat(read("avro", null, ByteBuffer.allocate(8).put((byte) 0).putInt(id).put(new byte[] {2, 2, 'a'}).array())).isEqualTo(order("a"));
    }

    @Test
    void protobufIsReadOnlyAsTheMessageThatWasWritten() {
        byte[] written = write("protobuf", "wrappers", StringValue.of("치즈"));

        assertThat(Arrays.copyOfRange(written, 5, 7)).as("one index, in zigzag").containsExactly(2, 2 * StringValue.getDescriptor().getIndex());
        assertThat(read("protobuf", StringValue.class, written)).isEqualTo(StringValue.of("치즈"));
        assertThatThrownBy(() -> read("protobuf", Int64Value.class, written))
                .hasMessage("The Protobuf message is a google.protobuf.StringValue, not a google.protobuf.Int64Value");
        assertThatThrownBy(() -> read("avro", null, written)).hasMessageEndingWith("has the type PROTOBUF, not AVRO");
    }

    @Test
    void aRenumberedProtobufFieldIsUnreadable() throws Exception {
        FileDescriptor item = FileDescriptor.buildFrom(TextFormat.parse("""
                name: "item.proto" syntax: "proto3"
                message_type { name: "Item" field { name: "bool_value" number: 1 label: LABEL_OPTIONAL type: TYPE_BOOL } }
                """, FileDescriptorProto.class), new FileDescriptor[0]);
        FileDescriptor file = FileDescriptor.buildFrom(TextFormat.parse("""
                name: "renumbered.proto" package: "google.protobuf" syntax: "proto3" dependency: "item.proto"
                message_type {
                  name: "ListValue"
                  field { name: "values" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: "Item" }
                }""", FileDescriptorProto.class), new FileDescriptor[] {item});
        byte[] written = write("protobuf", "renumbered", DynamicMessage.getDefaultInstance(file.getMessageTypes().get(0)));

        assertThatThrownBy(() -> read("protobuf", ListValue.class, written))
                .hasMessageContaining("Value.bool_value has the number 1 in the record's schema, but 4 in the class");
    }

    @Test
    void protobufImportsAreRegisteredAsReferences() throws Exception {
        FileDescriptor money = FileDescriptor.buildFrom(FileDescriptorProto.newBuilder().setName("shop/money.proto").setSyntax("proto3")
                .addMessageType(DescriptorProto.newBuilder().setName("Money")).build(), new FileDescriptor[0]);
        FileDescriptor invoice = FileDescriptor.buildFrom(FileDescriptorProto.newBuilder().setName("invoice.proto").setSyntax("proto3")
                .addDependency("shop/money.proto").addMessageType(DescriptorProto.newBuilder().setName("Invoice").addField(
                        FieldDescriptorProto.newBuilder().setName("total").setNumber(1).setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
                                .setType(FieldDescriptorProto.Type.TYPE_MESSAGE).setTypeName(".Money"))).build(), new FileDescriptor[] {money});

        assertThat(write("protobuf", "invoices", DynamicMessage.getDefaultInstance(invoice.getMessageTypes().get(0)))).hasSize(6).endsWith(0);
        assertThat(registry.apply("/subjects/invoices-value/versions/1", null).getValue()).contains("\"subject\":\"shop/money.proto\"");
    }

    @Test
    void registryReadsANestedMessageThatFollowsAMapAsTheOneThatWasWritten() throws Exception {
        FileDescriptor file = FileDescriptor.buildFrom(TextFormat.parse("""
                name: "cart.proto" syntax: "proto3"
                message_type {
                  name: "Cart"
                  field { name: "tags" number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: ".Cart.TagsEntry" }
                  nested_type {
                    name: "TagsEntry" options { map_entry: true }
                    field { name: "key" number: 1 label: LABEL_OPTIONAL type: TYPE_STRING }
                    field { name: "value" number: 2 label: LABEL_OPTIONAL type: TYPE_STRING }
                  }
                  nested_type { name: "Added" }
                  nested_type { name: "Removed" }
                }""", FileDescriptorProto.class), new FileDescriptor[0]);
        byte[] written = write("protobuf", "carts", DynamicMessage.getDefaultInstance(file.getMessageTypes().get(0).findNestedTypeByName("Removed")));

        Registry reader = new Registry(broker.broker().schemaStorage());
        reader.catchUp(Duration.ofMinutes(1));
        assertThat(reader.parsed(reader.schema(ByteBuffer.wrap(written).getInt(1)).orElseThrow()).messageName(written, 5)).isEqualTo("Cart.Removed");
    }

    @Test
    void unreadableDataIsRefusedWithItsCause() {
        byte[] written = write("avro", "damaged", order("a"));

        assertThatThrownBy(() -> read("avro", null, "{}".getBytes(StandardCharsets.UTF_8))).hasMessageContaining("zero byte and a schema id");
        assertThatThrownBy(() -> read("avro", null, Arrays.copyOf(written, written.length + 1))).hasMessageContaining("bytes remain");
        assertThatThrownBy(() -> read("avro", Long.class, written)).hasMessageEndingWith("not a java.lang.Long");
        assertThatThrownBy(() -> read("avro", null, new byte[] {0, 0, 1, 0, 0, 0})).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("has no schema 65536");
    }

    @Test
    void registryRefusalsFailTheSend() {
        write("avro", "strict", "text");

        assertThatThrownBy(() -> write("avro", "strict", 5L)).hasMessageContaining("HTTP 409 for /subjects/strict-value");
        assertThatThrownBy(() -> write(with(new SchemaProperties(), "avro"), false, "unregistered", "text")).hasMessageContaining("not registered");
        assertThat(write(with(new SchemaProperties(), "avro"), false, "strict", "text")).isEqualTo(write("avro", "strict", "text"));
        assertThatThrownBy(() -> write("avro", "strict", new Object())).hasMessageContaining("neither an Avro record nor a primitive");
        assertThatThrownBy(() -> write(null, "strict", "text")).hasMessage("valueObject needs a connection factory with the property valueFormat");
    }

    @Test
    void nextUrlIsTriedWithTheSameLogin() {
        SchemaProperties properties = with(new SchemaProperties(), "avro");
        properties.setSchemaRegistryUrl(properties.getSchemaRegistryUrl() + "broken , " + properties.getSchemaRegistryUrl());
        properties.setSchemaRegistryUserInfo("shop:pä55");

        assertThat(write(properties, true, "failover", "a")).hasSize(7);
        assertThat(authorization).isEqualTo("Basic c2hvcDpww6Q1NQ==");
    }

    @Test
    void wrongPropertiesAreNamed() {
        assertThatThrownBy(() -> read("xml", null, null)).hasMessage("valueFormat must be avro, protobuf or json-schema, not \"xml\"");
        assertThatThrownBy(() -> read("protobuf", null, null)).hasMessageStartingWith("valueFormat=protobuf needs valueType");
        assertThatThrownBy(() -> read("avro", Thread.class, null)).hasMessageStartingWith("valueType: java.lang.Thread is not a class that Avro");
        RecordActivationSpec spec = with(new RecordActivationSpec(), "avro");
        spec.setSchemaRegistryUrl("http://shop:secret@registry");
        assertThatThrownBy(() -> read(spec, null)).hasMessageStartingWith("schemaRegistryUrl must").hasMessageNotContaining("secret");
        spec.setSchemaRegistryUrl(null);
        spec.setBootstrapServers("127.0.0.1:9");
        assertThatThrownBy(() -> read(spec, null)).hasMessageContaining("need schemaRegistryUrl when bootstrapServers is set");
    }

    @Test
    void kafkaDeserializerReceivesItsConfig() {
        RecordActivationSpec spec = new RecordActivationSpec();
        spec.setValueDeserializer(StringDeserializer.class.getName());
        spec.setValueDeserializerConfig(" other = a\\;b ; value.deserializer.encoding = UTF-16BE ;");

        assertThat(read(spec, "치즈".getBytes(StandardCharsets.UTF_16BE))).isEqualTo("치즈");
        assertThat(DeserializerProperties.parse("p", "a = x=y\\;z\nb=")).isEqualTo(Map.of("a", "x=y;z", "b", ""));
        assertThatThrownBy(() -> DeserializerProperties.parse("p", "a=1;secret")).hasMessage("p: entry 2 must have the form name=value");
    }

    /** Release 0.3 delivered such a record, and release 0.4 relies on the name where a topic has several types. */
    @Test
    void anAvroRecordOfAnotherNameIsReadUnlessItsTopicTellsTypesApartByName() {
        Schema row = SchemaBuilder.record("db.orders.Value").fields().requiredString("item").endRecord();
        GenericRecord written = new GenericRecordBuilder(row).set("item", "tea").build();
        byte[] uniform = write("avro", "rows", written);
        registry.apply("/subjects/mixed-value/versions", JsonValues.object().add("schema", Schema.createUnion(row, FIRST_ORDER).toString()).build()
                .toString());

        assertThat(readOrder("rows", uniform, null, false).get("item")).hasToString("tea");
        assertThatThrownBy(() -> readOrder("rows", uniform, "true", false)).hasMessageContaining("db.orders.Value, not a");
        assertThatThrownBy(() -> readOrder("rows", uniform, null, true)).hasMessageContaining("matchAvroName=false");
        assertThat(readOrder("rows", uniform, "false", true).get("count")).isEqualTo(1);
        for (String topic : List.of("mixed", "without-subject")) {
            assertThatThrownBy(() -> readOrder(topic, uniform, null, false)).hasMessageContaining("db.orders.Value, not a");
            assertThat(readOrder(topic, uniform, "false", false).get("item")).hasToString("tea");
        }
        Schema unrelated = SchemaBuilder.record("Other").fields().requiredString("text").endRecord();
        byte[] other = write("avro", "others", new GenericRecordBuilder(unrelated).set("text", "x").build());
        assertThatThrownBy(() -> readOrder("others", other, "false", false)).hasMessageContaining("Other, not a");
    }

    private static AvroOrder readOrder(String topic, byte[] value, String matchAvroName, boolean listenerMethod) {
        RecordActivationSpec spec = with(new RecordActivationSpec(), "avro");
        spec.setValueType(AvroOrder.class.getName());
        spec.setMatchAvroName(matchAvroName);
        try (Deserialization all = listenerMethod ? Deserialization.ofMethod(AvroOrder.class, new ListenerTypes(byte[].class, AvroOrder.class), spec)
                : new Deserialization(SchemaFormatsTest.class, spec, Runnable::run)) {
            return (AvroOrder) all.begin().read(new ConsumedRecord(topic, 0, 0, 0, 0, null, value, List.of(), null), 1).value();
        }
    }

    @Test
    void jsonWithASchemaIsNotWrittenAgainstJacksonsAnnotations() {
        registry.apply("/subjects/customers-value/versions", "{\"schemaType\":\"JSON\",\"schema\":\"{}\"}");
        Object customer = new JacksonAnnotationsTest.Customer("Ada", "1234");
        String[] sender = {"valueFormat=json-schema", "schemaRegistryUrl=" + with(new SchemaProperties(), null).getSchemaRegistryUrl(),
            "jsonMapper=builtin"};

        assertThatThrownBy(() -> write("json-schema", "customers", customer)).hasMessageContainingAll("publish card", "pass the JSON as a String");
        try (ObjectWriter writer = Payloads.writer(Object.class, sender)) {
            assertThat(read("json-schema", String.class, writer.write("customers", null, customer, List.of()).value()))
                    .isEqualTo("{\"card\":\"1234\",\"name\":\"Ada\"}");
        }
    }

    @Test
    void deliveryWaitsForTheRegistryWithoutCountingAnAttempt() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        RecordListener<String, GenericRecord> bean = record -> seen.add(record.value().get("item") + "#" + record.deliveryCount());
        try (InboundFixture server = new InboundFixture(broker, with(new RecordActivationSpec(), "avro"), "waiting")) {
            MilenaManagedConnectionFactory factory = with(new MilenaManagedConnectionFactory(), "avro");
            factory.setResourceAdapter(server.adapter);
            factory.setBootstrapServers(broker.bootstrap());
            MilenaConnectionFactory injected = (MilenaConnectionFactory) factory.createConnectionFactory(new OneConnectionPool());
            try (MilenaConnection connection = injected.getConnection()) {
                connection.send(OutboundRecord.to("waiting").valueObject(order("a")));
                unavailable = true;
                connection.send(OutboundRecord.to("waiting").valueObject(order("b")));
                assertThatThrownBy(() -> connection.send(OutboundRecord.to("other").valueObject(order("c")))).isInstanceOf(MilenaException.class)
                        .hasMessageContaining("HTTP 503");
            }
            int before = REQUESTS.get();
            server.spec.setDeliveryCountLimit("1");
            server.deploy(bean, false);
            Wait.until("three attempts to fetch the schema", () -> REQUESTS.get() >= before + 3);
            unavailable = false;
            Wait.until("both deliveries", () -> seen.size() == 2);
        } finally {
            unavailable = false;
        }
        assertThat(seen).containsExactly("a#1", "b#1");
    }
}
