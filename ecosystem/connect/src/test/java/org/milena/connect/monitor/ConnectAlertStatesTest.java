package org.milena.connect.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.testing.PluginJar;
import org.milena.connect.testing.TestWorker;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.alerts.Alert;
import org.milena.testing.alerts.ServiceAlerts;

/** Puts a worker into each state that has a rule in {@code connect-alerts.yaml}. */
@SecondTier
class ConnectAlertStatesTest {

    private static final Path RULES = Path.of("../../deploy/monitoring/connect-alerts.yaml");

    @TempDir
    private Path directory;

    @Test
    void theAlertAndTheReportHaveEachStateUntilItEnds() throws Exception {
        PluginJar.installNumberSource(directory);
        try (EmbeddedBroker broker = EmbeddedBroker.start(directory.resolve("broker"));
             TestWorker worker = TestWorker.beside(broker, directory, Map.of()).awaitRunning()) {
            ServiceAlerts alerts = new ServiceAlerts(RULES,
                () -> broker.broker().services().registration("connect").orElseThrow().status().get(), directory);

            alerts.verify(alert("MilenaConnectorFailed"), "numbers\",\"task\":-1", () -> put(worker, "start"), () -> put(worker, ""));
            alerts.verify(alert("MilenaConnectTaskFailed"), "numbers\",\"task\":0,\"cause\":\"IllegalState",
                () -> put(worker, "throw"), () -> put(worker, ""));
            alerts.verify(alert("MilenaConnectTaskUnassigned"), "unassigned", () -> stopTask(worker), () -> delete(worker, "numbers"));
            alerts.verify(new Alert("MilenaConnectRecordsFailing", "", "milena_connect_task_errors_total"), "\"records\"",
                () -> startSinkOfBadJson(broker, worker), () -> delete(worker, "sink"));
            Path plugin = directory.resolve("connect/plugins/truncated.jar");
            alerts.verify(alert("MilenaConnectPluginBroken"), "plugins", () -> {
                Files.writeString(plugin, "PK");
                restart(worker);
            }, () -> {
                Files.delete(plugin);
                restart(worker);
            });
            alerts.verify(alert("MilenaConnectWorkerDown"), "WAITING|FAILED",
                () -> worker.awaitRunning().supervisor().suspend(), worker.supervisor()::resume);

            alerts.assertEveryRuleWasVerified();
        }
    }

    private static Alert alert(String rule) {
        return new Alert(rule, "", null);
    }

    private static void put(TestWorker worker, String fault) {
        Map<String, String> config = PluginJar.numbers("numbers", 1);
        config.putAll(Map.of("fault", fault, "count", "0"));
        worker.put("numbers", config);
    }

    /** As a worker does before it leaves. Connect would keep the status of a running task until the next rebalance. */
    private static void stopTask(TestWorker worker) {
        worker.awaitTasks("numbers", "RUNNING");
        Wait.until("the pause", () -> worker.send("PUT", "/connectors/numbers/pause", null).status() == 202);
        worker.awaitTasks("numbers", "PAUSED");
        worker.supervisor().running().orElseThrow().worker().stopAndAwaitTasks(List.of(new ConnectorTaskId("numbers", 0)));
    }

    private void startSinkOfBadJson(EmbeddedBroker broker, TestWorker worker) throws Exception {
        try (var producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", "{")).get();
        }
        worker.put("sink", Map.of("connector.class", "FileStreamSink", "topics", "orders", "file", directory.resolve("orders").toString(),
            "value.converter", JsonConverter.class.getName(), "errors.tolerance", "all"));
    }

    private static void delete(TestWorker worker, String connector) {
        assertThat(worker.send("DELETE", "/connectors/" + connector, null).status()).isEqualTo(204);
    }

    private static void restart(TestWorker worker) {
        Wait.until("the restart", () -> worker.awaitRunning().send("POST", "/milena/worker/restart", null).status() == 202);
    }
}
