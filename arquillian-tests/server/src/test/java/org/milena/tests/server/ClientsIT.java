package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/** From outside: a topic is made, written, and read by a group of either protocol that then goes on where it stopped. */
@Order(Servers.BEFORE_SERVICES)
class ClientsIT {

    private static final String REGISTRY_JSON = "application/vnd.schemaregistry.v1+json";

    private static AppServer server;
    private static String bootstrap;

    @BeforeAll
    static void deploy() throws Exception {
        server = Servers.SHARED.withMilena();
        bootstrap = server.bootstrap();
    }

    @Test
    void theFirstDeploymentLogsItsListenerAndItsPhasesAndNoWarning() throws Exception {
        String welcome = "Welcome to Milena.";
        server.awaitLog("Started in:");
        List<String> log = server.log();
        assertThat(log).anyMatch(line -> line.contains("Milena is ready: listening on [PLAINTEXT://" + bootstrap + "]"))
                .anyMatch(line -> line.matches(".*Starting Milena \\d\\S+ \\(commit \\S+\\).*"))
                .anyMatch(line -> line.matches(" *Started in: +\\d+ ms \\(.*configuration .*, listener .*"));
        assertThat(server.problems(log.stream().takeWhile(line -> !line.contains(welcome)).toList()))
                .as("warnings, except Netty's on a machine without a network card").allMatch(line -> line.contains("MacAddressUtil"));
    }

    @Test
    void aClassicGroupReadsAndResumes() throws Exception {
        readsAndResumes("classic", GroupType.CLASSIC);
    }

    @Test
    void aConsumerProtocolGroupReadsAndResumes() throws Exception {
        readsAndResumes("consumer", GroupType.CONSUMER);
    }

    @Test
    void theWebPartsSayHowTheBrokerIs() throws Exception {
        String topic = "counted-" + Uuid.randomUuid();
        new Topics(bootstrap).create(topic);
        new Topics(bootstrap).produce(topic, 10);
        for (String part : List.of("", "/ready", "/live", "/started")) {
            HttpResponse<String> health = server.get("/milena/health" + part);
            assertThat(health.statusCode()).as(health.body()).isEqualTo(200);
            assertThat(health.body()).startsWith("{\"status\":\"UP\"");
        }
        assertThat(server.get("/milena/health/other").statusCode()).isEqualTo(404);
        assertThat(server.get("/milena/").body()).contains("Ready.", bootstrap);
        assertThat(server.get("/milena/metrics").body()).contains("kafka_server_brokertopicmetrics_messagesin_total{topic=\"" + topic + "\"} 10.0")
                .contains("kafka_server_replicamanager_underreplicatedpartitions 0.0", "kafka_log_log_size{");
    }

    @Test
    void theSchemaRegistryRequiresALoginAndServesWhatItsClientsSend() throws Exception {
        HttpResponse<String> anonymous = server.get("/milena/registry/subjects");
        assertThat(anonymous.statusCode()).isEqualTo(401);
        assertThat(anonymous.body()).startsWith("{\"error_code\":401,");

        HttpResponse<String> unknown = registry("GET", "/subjects/shared%2F%EB%8F%88.proto/versions/1?deleted=False", "");
        assertThat(unknown.body()).isEqualTo("{\"error_code\":40401,\"message\":\"Subject 'shared/돈.proto' not found.\"}");
        assertThat(unknown.headers().firstValue("Content-Type").orElseThrow()).startsWith(REGISTRY_JSON);
        for (String schema : List.of("'schema':'\\'int\\''", "'schemaType':'JSON','schema':'{}'", "'schemaType':'PROTOBUF','schema':'message M {}'")) {
            assertThat(registry("POST", "/compatibility/subjects/unknown/versions", "{" + schema.replace('\'', '"') + "}").body())
                    .isEqualTo("{\"is_compatible\":true}");
        }
    }

    private static HttpResponse<String> registry(String method, String path, String body) throws Exception {
        String login = Base64.getEncoder().encodeToString(("admin:" + Servers.ADMIN_PASSWORD).getBytes(StandardCharsets.UTF_8));
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build().send(
                HttpRequest.newBuilder(URI.create(server.url() + "/milena/registry" + path)).method(method, HttpRequest.BodyPublishers.ofString(body))
                        .header("Authorization", "Basic " + login).header("Content-Type", REGISTRY_JSON).build(),
                HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
    }

    private static void readsAndResumes(String protocol, GroupType type) throws Exception {
        String topic = protocol + "-" + Uuid.randomUuid();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic(topic, 3, (short) 1))).all().get();
            produce(topic, 0, 100);
            assertThat(consume(topic, protocol, 100)).containsExactlyInAnyOrderElementsOf(numbers(0, 100));
            assertThat(admin.listGroups().all().get()).anySatisfy(group -> {
                assertThat(group.groupId()).isEqualTo(topic);
                assertThat(group.type()).contains(type);
            });
            Map<TopicPartition, OffsetAndMetadata> committed = admin.listConsumerGroupOffsets(topic).partitionsToOffsetAndMetadata().get();
            assertThat(committed.values().stream().mapToLong(OffsetAndMetadata::offset).sum()).isEqualTo(100);
            produce(topic, 100, 10);
            assertThat(consume(topic, protocol, 10)).containsExactlyInAnyOrderElementsOf(numbers(100, 10));
        }
    }

    private static void produce(String topic, int first, int count) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", bootstrap), new StringSerializer(), new StringSerializer())) {
            numbers(first, count).forEach(value -> producer.send(new ProducerRecord<>(topic, value, value)));
        }
    }

    private static List<String> consume(String topic, String protocol, int count) {
        Map<String, Object> config = Map.of("bootstrap.servers", bootstrap, ConsumerConfig.GROUP_ID_CONFIG, topic,
            ConsumerConfig.GROUP_PROTOCOL_CONFIG, protocol, ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest",
            ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, "false");
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            Wait.until(count + " records of " + topic, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
            consumer.commitSync();
        }
        return values;
    }

    private static List<String> numbers(int first, int count) {
        return IntStream.range(first, first + count).mapToObj(String::valueOf).toList();
    }
}
