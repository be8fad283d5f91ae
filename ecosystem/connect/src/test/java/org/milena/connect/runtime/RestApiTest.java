package org.milena.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.monitor.ConnectStatus;
import org.milena.connect.testing.PluginJar;
import org.milena.connect.testing.TestWorker;
import org.milena.connect.testing.TestWorker.Reply;
import org.milena.service.ServiceStatus;
import org.milena.testing.Wait;
import org.slf4j.LoggerFactory;

/** Kafka's REST API, the figures and the status of one worker beside a broker. */
class RestApiTest {
    @TempDir
    static Path directory;
    private static EmbeddedBroker broker;
    private static TestWorker worker;

    @BeforeAll
    static void start() throws IOException {
        broker = EmbeddedBroker.start(directory.resolve("broker"), new InMemoryMetadataStore(), Map.of("group.initial.rebalance.delay.ms", "0"));
        PluginJar.installNumberSource(directory);
        worker = TestWorker.beside(broker, directory, Map.of("worker.offset.flush.interval.ms", "200")).awaitRunning();
    }

    @AfterAll
    static void stop() {
        worker.close();
        broker.close();
    }

    @Test
    void describesTheWorkerAndItsPlugins() {
        assertThat(await("GET", "/", null, 200).json().path("kafka_cluster_id").asText()).isNotEmpty();
        assertThat(await("GET", "/health", null, 200).json().path("status").asText()).isEqualTo("healthy");
        assertThat(await("GET", "/connector-plugins", null, 200).text())
            .contains("NumberSource", "MirrorSourceConnector", "MirrorCheckpointConnector", "MirrorHeartbeatConnector");
        assertThat(await("GET", "/connector-plugins/MirrorSourceConnector/config", null, 200).text()).contains("source.cluster.alias");
    }

    @Test
    void pausesStopsAndRewindsASource() {
        Map<String, String> config = PluginJar.numbers("counted", 1);
        config.put("count", "3");
        worker.put("counted", config);
        Wait.until("the offset", () -> worker.get("/connectors/counted/offsets").json().at("/offsets/0/offset/next").asInt() == 3);
        await("PUT", "/connectors/counted/pause", null, 202);
        worker.awaitTasks("counted", "PAUSED");
        await("PUT", "/connectors/counted/stop", null, 204);
        worker.awaitTasks("counted");
        await("DELETE", "/connectors/counted/offsets", null, 200);
        Wait.until("the reset", () -> await("GET", "/connectors/counted/offsets", null, 200).json().path("offsets").isEmpty());
        await("PUT", "/connectors/counted/resume", null, 202);
        Wait.until("the numbers again", () -> worker.get("/connectors/counted/offsets").json().at("/offsets/0/offset/next").asInt() == 3);
    }

    @Test
    void reportsThroughputDeadLettersAndLagOfASink() throws Exception {
        send("orders", "1", "not JSON", "2");
        worker.put("orders", Map.of("connector.class", "FileStreamSink", "topics", "orders", "file", directory.resolve("orders").toString(),
            "value.converter", "org.apache.kafka.connect.json.JsonConverter", "value.converter.schemas.enable", "false", "errors.tolerance", "all",
            "errors.deadletterqueue.topic.name", "orders-dead", "errors.deadletterqueue.topic.replication.factor", "1"));
        Wait.untilAsserted("the figures", () -> {
            JsonNode task = worker.get("/milena/figures").json().at("/connectors/orders/tasks/0");
            assertThat(List.of("records", "errors", "deadLetters", "lag")).map(name -> task.path(name).asInt(-1)).containsExactly(2, 1, 1, 0);
            assertThat(task.path("recordsPerSecond").isNumber()).isTrue();
        });
        assertThat(new ConnectStatus(worker.supervisor()).get().flagged()).contains(new ServiceStatus.Failure("orders", 0, "records"));
        assertThat(await("GET", "/milena/figures", null, 200).json().at("/connectors/orders/creator").asText()).isEqualTo("anna");
        assertThat(metric("milena_connect_task_dead_letters_total", Map.of("connector", "orders", "task", "0"))).isEqualTo(1);

        await("PUT", "/connectors/orders/stop", null, 204);
        worker.awaitTasks("orders");
        send("orders", "3", "4");
        Wait.until("the lag without a task", () -> worker.get("/milena/figures").json().at("/connectors/orders/lag").asInt() == 2);
    }

    @Test
    void aTaskThatThrowsOrExitsFailsOnlyItself() {
        for (String fault : List.of("throw", "exit")) {
            Map<String, String> config = PluginJar.numbers("faults", 1);
            config.put("fault", fault);
            worker.put(fault, config);
        }
        assertThat(worker.awaitTasks("exit", "FAILED").toString()).contains("Refused to end the application server with status 3");
        worker.awaitTasks("throw", "FAILED");
        Wait.untilAsserted("the status", () -> assertThat(new ConnectStatus(worker.supervisor()).get().failures()).contains(
            new ServiceStatus.Failure("throw", 0, "IllegalStateException"), new ServiceStatus.Failure("exit", 0, "ExitGuard$ExitRefusedException")));
        assertThat(metric("milena_connect_tasks", Map.of("connector", "throw", "state", "failed"))).isEqualTo(1);
        assertThat(worker.supervisor().failures()).isZero();
    }

    @Test
    void refusesBadRequestsInConnectsFormat() {
        assertThat(await("GET", "/connectors/none", null, 404).json().path("error_code").asInt()).isEqualTo(404);
        assertThat(await("GET", "/no-such-route", null, 404).json().path("error_code").asInt()).isEqualTo(404);
        assertThat(await("POST", "/connectors", "{\"name\": hunter2}", 400).text()).contains("error_code").doesNotContain("hunter2");
        assertThat(await("POST", "/connectors", Map.of("name", "bare"), 400).text()).contains("needs the member");
        assertThat(await("PUT", "/connector-plugins/FileStreamSink/config/validate", Map.of(), 400).text()).contains("Set connector.class");
        assertThat(await("POST", "/connectors", "", 400).text()).contains("error_code");
        assertThat(await("POST", "/connectors", " ".repeat((8 << 20) + 1), 413).text()).contains("8 MiB");
    }

    @Test
    void changesLogLevelsOfTheWorkerAndOfTheCluster() {
        org.slf4j.Logger logger = LoggerFactory.getLogger("com.example.plugin.Task");
        assertThat(await("PUT", "/admin/loggers/com.example", Map.of("level", "DEBUG"), 200).text()).contains("com.example.plugin.Task");
        assertThat(logger.isDebugEnabled()).isTrue();
        assertThat(LoggerFactory.getLogger("com.examples").isDebugEnabled()).isFalse();
        await("PUT", "/admin/loggers/com.example?scope=cluster", Map.of("level", "ERROR"), 204);
        Wait.until("the cluster's level", () -> !logger.isWarnEnabled());
        assertThat(await("GET", "/admin/loggers/com.example.plugin.Task", null, 200).json().path("level").asText()).isEqualTo("ERROR");
        await("PUT", "/admin/loggers/com.example", Map.of("level", "LOUD"), 404);
    }

    private static double metric(String name, Map<String, String> labels) {
        return Wait.forValue(name, () -> new ConnectStatus(worker.supervisor()).get().metrics().stream()
            .filter(metric -> metric.name().equals(name) && metric.labels().equals(labels)).toList(), found -> found.size() == 1).get(0).value();
    }

    private static void send(String topic, String... values) throws Exception {
        try (var producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, value)).get();
            }
        }
    }

    /** Repeats the request, because a rebalancing worker refuses some. */
    private static Reply await(String method, String path, Object body, int status) {
        return Wait.forValue(method + " " + path, () -> worker.send(method, path, body), reply -> reply.status() == status);
    }
}
