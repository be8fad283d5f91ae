package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.contract.ContractTools;
import org.milena.tests.contract.Reports;
import org.milena.tests.contract.SerializedOrder;
import org.milena.tests.contract.ShopOrder;
import org.milena.tests.contract.WritingBean;

/**
 * The five readers of the wire format return what Confluent's serializers were given, and the four writers refuse a schema with a write rule.
 * The records cover each format with a prefix, an id header and a GUID header, in the default context and in another one. Each test deploys its
 * own reader, so that one run shows the faults of all.
 */
@SecondTier
@Order(Servers.AFTER_SERVICES)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SchemaContractIT {

    /** The order of a test that adds records to the topics. */
    private static final int AFTER_READERS = Order.DEFAULT + 1;
    private static final List<String> FORMATS = List.of("avro", "protobuf", "json");
    private static final String IN_CONTEXT = "_eu";
    private static final List<String> TOPICS = FORMATS.stream().flatMap(format -> Stream.of(topic(format), topic(format) + IN_CONTEXT)).toList();
    private static final String ENCRYPTED = "contract_encrypted";
    private static final String REFUSAL = "write rule encrypt-cards";
    private static final Map<String, String> CONVERTERS = Map.of(
            "contract_avro", "org.milena.connect.converter.AvroConverter",
            "contract_protobuf", "org.milena.connect.converter.ProtobufConverter",
            "contract_json", "org.milena.connect.converter.JsonSchemaConverter",
            "contract_avro_eu", "io.confluent.connect.avro.AvroConverter",
            "contract_protobuf_eu", "io.confluent.connect.protobuf.ProtobufConverter",
            "contract_json_eu", "io.confluent.connect.json.JsonSchemaConverter");
    private static final Gson GSON = new Gson();

    @TempDir
    static Path directory;
    private static ContractTools tools;
    private static AppServer server;
    private static SqlOnServer sql;
    private static Admin admin;
    private static KafkaProducer<byte[], byte[]> producer;
    private static List<SerializedOrder> records;

    @BeforeAll
    static void produce() throws Exception {
        tools = new ContractTools(directory);
        server = Servers.SHARED.withMilena();
        sql = new SqlOnServer(server);
        Map<String, Object> client = Map.of("bootstrap.servers", server.bootstrap());
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer());
        admin.createTopics(Stream.concat(TOPICS.stream(),
                        Stream.of(ENCRYPTED, WritingBean.REQUESTS, Reports.ORDERS, Reports.PRICES, Reports.REFUSALS))
                .map(name -> new NewTopic(name, 1, (short) 1)).toList()).all().get();
        Map<String, String> rule = Map.of("name", "encrypt-cards", "kind", "TRANSFORM", "type", "ENCRYPT", "mode", "WRITEREAD");
        Wait.untilAsserted("the registry", () -> call("POST", "/registry/subjects/" + ENCRYPTED + "-value/versions",
                Map.of("schema", "\"string\"", "ruleSet", Map.of("domainRules", List.of(rule)))));
        records = tools.serialize(server.url() + "/milena/registry", "admin:" + Servers.ADMIN_PASSWORD);
        assertThat(records).as("two orders in three framings for each topic").hasSize(TOPICS.size() * 2 * 3);
        for (SerializedOrder each : records) {
            producer.send(each.record()).get();
        }
    }

    @AfterAll
    static void deleteTopics() throws Exception {
        if (producer != null) {
            producer.close();
            try (Admin closing = admin) {
                closing.deleteTopics(closing.listTopics().names().get().stream().filter(name -> name.startsWith("contract_")).toList()).all().get();
            }
        }
    }

    @Test
    void restReadsEveryRecordAndRefusesTheRule() {
        assertAll(() -> assertAll(TOPICS.stream().map(topic -> () -> assertThat(fetch(topic, "schema")).map(SchemaContractIT::fromRest)
                        .as(topic).isEqualTo(ordersIn(topic)))),
                () -> assertThatThrownBy(() -> post(ENCRYPTED, "schema", Map.of("value", "secret"))).hasMessageContaining(REFUSAL),
                SchemaContractIT::assertNothingUnencrypted);
    }

    @Test
    void beansReadEveryRecordAndRefuseTheRule() throws Exception {
        post(WritingBean.REQUESTS, "text", Map.of("value", ENCRYPTED));
        Path application = tools.application();
        server.deploy(application);
        try {
            Wait.untilAsserted("the beans' reports", () -> assertAll(
                    () -> assertThat(texts(Reports.ORDERS)).hasSameElementsAs(records.stream().map(each -> each.order().toString()).toList()),
                    () -> assertThat(texts(Reports.PRICES)).hasSizeGreaterThanOrEqualTo(ordersOf("avro").size())
                            .hasSameElementsAs(ordersOf("avro").stream().map(order -> order.price().toString()).toList()),
                    () -> assertThat(texts(Reports.REFUSALS)).anyMatch(text -> text.contains(REFUSAL))));
            assertNothingUnencrypted();
        } finally {
            server.undeploy(application.getFileName().toString());
        }
    }

    @Test
    void connectReadsEveryRecordAndRefusesTheRule() throws Exception {
        ConnectOnServer connect = new ConnectOnServer(server, Servers.ADMIN_PASSWORD);
        Path plugins = server.data().resolve("connect/plugins");
        Map<String, Map<String, String>> connectors = new HashMap<>();
        TOPICS.forEach(topic -> connectors.put(topic, Map.of("connector.class", "FileStreamSink", "topics", topic,
                "file", directory.resolve(topic).toString(), "value.converter", CONVERTERS.get(topic))));
        connectors.put(ENCRYPTED, Map.of("connector.class", "FileStreamSource", "topic", ENCRYPTED,
                "file", Files.writeString(directory.resolve(ENCRYPTED), "secret\n").toString(), "value.converter", CONVERTERS.get(topic("avro"))));
        connect.installPlugins(plugins);
        connect.deploy();
        try {
            connect.awaitRunning();
            connectors.forEach((name, config) -> connect.await("PUT", "/connectors/" + name + "/config", config, 200, 201));
            assertAll(() -> assertAll(TOPICS.stream().map(topic -> () -> assertSinkWrites(connect, topic))),
                    () -> assertThat(Wait.forValue("the source's failure", () -> status(connect, ENCRYPTED), status -> status.contains("FAILED")))
                            .contains(REFUSAL),
                    SchemaContractIT::assertNothingUnencrypted);
        } finally {
            connectors.keySet().forEach(name -> connect.await("DELETE", "/connectors/" + name, null, 204, 404));
            server.undeploy(ConnectOnServer.WAR_NAME);
            connect.removePlugins(plugins);
        }
    }

    @Test
    @LongRun
    void sqlReadsEveryRecordAndRefusesTheRule() throws Exception {
        sql.deploy();
        try {
            assertAll(() -> assertSelects("avro", "_value_branches['/event']"),
                    () -> assertSelects("protobuf", "CASE WHEN paid IS NULL THEN 'refunded' WHEN refunded IS NULL THEN 'paid' END"),
                    () -> assertSelects("json", "event"),
                    () -> assertThat(sql.run(400, "INSERT INTO " + ENCRYPTED + " (_value) VALUES ('secret')").toString()).contains(REFUSAL),
                    SchemaContractIT::assertNothingUnencrypted);
        } finally {
            server.undeploy(SqlOnServer.WAR_NAME);
        }
    }

    @Test
    @Order(AFTER_READERS)
    void restProducesAFetchedRecordWithTheSameMeaning() {
        assertAll(TOPICS.stream().map(topic -> () -> {
            List<JsonObject> fetched = fetch(topic, "schema");
            fetched.forEach(record -> record.keySet().retainAll(List.of("value", "valueSchema", "headers")));
            post(topic, "schema", fetched.toArray());
            assertThat(fetch(topic, "schema").stream().skip(fetched.size())).map(SchemaContractIT::fromRest).as(topic).isEqualTo(ordersIn(topic));
        }));
    }

    @Test
    @Order(AFTER_READERS + 1)
    void validationAcceptsEveryRecordUnlessItIsTruncated() throws Exception {
        for (String topic : TOPICS) {
            if (topic.endsWith(IN_CONTEXT)) { // readers search the contexts for the subject, but validation does not
                configure(topic, "confluent.schema.validation.context.name", ".eu");
            }
            configure(topic, "milena.value.schema.validation", "payload");
            Wait.untilAsserted("validation of " + topic, () -> assertThatThrownBy(() -> producer.send(new ProducerRecord<>(topic, new byte[1])).get())
                    .hasCauseInstanceOf(InvalidRecordException.class));
        }
        assertAll(records.stream().map(each -> () -> {
            assertThat(producer.send(each.record())).as("%s", each).succeedsWithin(Wait.TIMEOUT);
            assertThatThrownBy(() -> producer.send(each.truncated()).get(), "%s", each).hasCauseInstanceOf(InvalidRecordException.class)
                    .hasMessageContaining("does not match schema");
        }));
    }

    private static void configure(String topic, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)))).all().get();
    }

    private static ShopOrder fromRest(JsonObject record) {
        assertThat(record.get("valueError")).isNull();
        JsonObject value = record.getAsJsonObject("value");
        JsonObject branches = record.getAsJsonObject("valueSchema").getAsJsonObject("branches");
        String event = branches != null ? branches.get("/event").getAsString()
                : value.has("event") ? value.get("event").getAsString() : String.join(",", Stream.of("paid", "refunded").filter(value::has).toList());
        return ShopOrder.of(value.get("id"), value.get("item").getAsString(), value.getAsJsonObject("address").get("city").getAsString(),
                value.get("price"), event);
    }

    private static void assertSinkWrites(ConnectOnServer connect, String topic) throws Exception {
        Path file = directory.resolve(topic);
        Wait.until("the sink of " + topic, () -> status(connect, topic).contains("FAILED")
                || Files.exists(file) && structsIn(file).size() >= ordersIn(topic).size());
        assertThat(status(connect, topic)).doesNotContain("FAILED");
        assertThat(structsIn(file)).map(struct -> ShopOrder.of(field(struct, "id"), field(struct, "item"), field(struct, "city"),
                field(struct, "price"), field(struct, "event(?:_0)?"))).as(topic).isEqualTo(ordersIn(topic));
    }

    /** The complete lines of a sink, which delivers at least once. */
    private static List<String> structsIn(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().distinct().toList();
    }

    /** A field's value in the text of a struct. For a union, which is a struct with one field set, it is that field's name. */
    private static String field(String struct, String namePattern) {
        Matcher field = Pattern.compile("[{,]" + namePattern + "=(?:Struct\\{)?([^,=}]*)").matcher(struct);
        assertThat(field.find()).as("%s in %s", namePattern, struct).isTrue();
        return field.group(1);
    }

    private static String status(ConnectOnServer connect, String connector) {
        return connect.await("GET", "/connectors/" + connector + "/status", null, 200).body();
    }

    private static void assertSelects(String format, String event) throws Exception {
        String select = "SELECT id, item, address.city, price, " + event + " FROM " + topic(format);
        assertThat(sql.select(select + " UNION ALL " + select + IN_CONTEXT)).map(row -> GSON.fromJson(row, String[].class))
                .map(row -> ShopOrder.of(row[0], row[1], row[2], row[3], row[4])).containsExactlyInAnyOrderElementsOf(ordersOf(format));
    }

    private static void assertNothingUnencrypted() throws Exception {
        assertThat(fetch(ENCRYPTED, "base64")).isEmpty();
    }

    private static String topic(String format) {
        return "contract_" + format;
    }

    private static List<ShopOrder> ordersIn(String... topics) {
        return records.stream().filter(each -> List.of(topics).contains(each.topic())).map(SerializedOrder::order).toList();
    }

    private static List<ShopOrder> ordersOf(String format) {
        return ordersIn(topic(format), topic(format) + IN_CONTEXT);
    }

    private static List<String> texts(String topic) throws Exception {
        return fetch(topic, "text").stream().map(record -> record.get("value").getAsString()).toList();
    }

    private static List<JsonObject> fetch(String topic, String format) throws Exception {
        return call("GET", recordsPath(topic, format) + "&limit=1000", null).getAsJsonArray("items").asList().stream()
                .map(JsonElement::getAsJsonObject).toList();
    }

    private static void post(String topic, String format, Object... newRecords) throws Exception {
        call("POST", recordsPath(topic, format), Map.of("records", newRecords));
    }

    private static String recordsPath(String topic, String format) {
        return "/api/v1/topics/" + topic + "/records?format=" + format;
    }

    /** Sends a request to the EAR, and fails with the response's body unless it succeeds. */
    private static JsonObject call(String method, String path, Object body) throws Exception {
        return sql.administer(method, "/milena" + path, body == null ? "" : GSON.toJson(body));
    }
}
