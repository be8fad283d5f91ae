package org.milena.tests.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.JavaArchive;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;

/** An application of its own beside the broker's EAR, as both are shipped: the resource adapter, which brings its API, is a module of the application's EAR. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ApplicationIT {

    private static AppServer server;

    @BeforeAll
    static void acquireServer() throws IOException {
        server = Servers.SHARED.empty();
    }

    private static EnterpriseArchive orders() {
        return ShrinkWrap.create(EnterpriseArchive.class, "orders.ear")
                .addAsModule(Servers.RAR.toFile(), "milena-connector.rar")
                .addAsModule(ShrinkWrap.create(JavaArchive.class, "orders-ejb.jar").addClass(Orders.class))
                .addAsModule(ShrinkWrap.create(WebArchive.class, "orders.war").addClass(OrdersServlet.class));
    }

    private static HttpResponse<String> send(String by, String topic, String value, String count) throws IOException, InterruptedException {
        return server.get("/orders/send?by=" + by + "&topic=" + topic + "&value=" + value + "&count=" + count);
    }

    /** The first send to a broker that has just been deployed: the application gives up after 5 s, and a busy machine may need more. */
    private static HttpResponse<String> sendFirst(String by, String topic, String value) {
        HttpResponse<String> answer = Wait.forValue("the broker", () -> send(by, topic, value, "1"), response -> response.statusCode() != 503);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer;
    }

    /** Established TCP connections to the broker's port, of whichever process. */
    private static List<String> connectionsToTheBroker() throws IOException {
        String port = String.format(":%04X", Integer.parseInt(server.bootstrap().split(":")[1]));
        List<String> found = new ArrayList<>();
        for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
            for (String line : Files.readAllLines(Path.of(table))) {
                String[] fields = line.trim().split("\\s+");
                if (fields.length > 3 && fields[2].endsWith(port) && fields[3].equals("01")) {
                    found.add(line);
                }
            }
        }
        return found;
    }

    @Test
    @Order(1)
    void theApplicationMayBeThereBeforeTheBrokerAndIsToldSo() throws Exception {
        Servers.deploy(server, orders());
        HttpResponse<String> answer = send("vm", "orders", "v", "1");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(503);
        assertThat(answer.body()).contains("No Milena runs in this server").contains("deploy milena.ear, or set bootstrapServers");
    }

    @Test
    @Order(2)
    void itSendsWithinItsTransactionsToTheBrokerInTheSameServerWithoutASocket() throws Exception {
        server.deploy(AppServer.ear());
        assertThat(sendFirst("vm", "orders", "a").body().strip()).matches("orders-0@\\d+");
        HttpResponse<String> rolledBack = send("vm", "orders", "never", "3&rollback");
        assertThat(rolledBack.body().lines()).as(rolledBack.body()).hasSize(3);
        HttpResponse<String> many = send("vm", "orders", "b", "100");
        assertThat(many.body().lines()).hasSize(100);
        assertThat(connectionsToTheBroker()).isEmpty();
    }

    @Test
    @Order(3)
    void itSendsByASocketWhereItIsConfiguredSo() throws Exception {
        HttpResponse<String> answer = send("socket", "orders", "c", "2");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(connectionsToTheBroker()).isNotEmpty();
    }

    @Test
    @Order(4)
    void whatWasCommittedIsThereInOrderForKafkasConsumer() {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", server.bootstrap(),
                "isolation.level", "read_committed"),
                new StringDeserializer(), new StringDeserializer())) {
            TopicPartition partition = new TopicPartition("orders", 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            Wait.until("the last record of " + partition, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(r -> values.add(r.key() + "=" + r.value() + new String(r.headers().lastHeader("from").value())));
                return values.contains("k=c1orders") && consumer.position(partition) >= consumer.endOffsets(List.of(partition)).get(partition);
            });
        }
        List<String> expected = new ArrayList<>(List.of("k=a0orders"));
        for (int i = 0; i < 100; i++) {
            expected.add("k=b" + i + "orders");
        }
        expected.addAll(List.of("k=c0orders", "k=c1orders"));
        assertThat(values).endsWith(expected.toArray(String[]::new));
    }

    @Test
    @Order(5)
    @LongRun
    void withoutTheBrokerSendsFailWithTheReasonAndWithANewOneTheyGoOn() throws Exception {
        server.undeploy(AppServer.EAR_NAME);
        for (String by : List.of("vm", "socket")) {
            HttpResponse<String> answer = send(by, "orders", "lost", "1");
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(503);
            assertThat(answer.body()).contains(by.equals("vm") ? "No Milena runs in this server" : "can't be reached");
        }
        server.deploy(AppServer.ear());
        for (String by : List.of("vm", "socket")) {
            sendFirst(by, "orders", "d");
        }
    }

    @Test
    @Order(6)
    void theApplicationMayGoAndComeBack() throws Exception {
        server.undeploy("orders.ear");
        Wait.forValue("the end of its connections", ApplicationIT::connectionsToTheBroker, List::isEmpty);
        Servers.deploy(server, orders());
        sendFirst("vm", "orders", "e");
    }
}
