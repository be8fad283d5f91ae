package org.milena.tests.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.KafkaPeer;
import org.milena.testing.LongRun;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Servers;

/** Apache Kafka in Milena's place: the connector works with the transactions that Kafka has, and refuses those that it has not. The adapter stands alone. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@LongRun
class ApacheKafkaIT {

    private static final int PORT = Ports.reserve();
    private static final String BOOTSTRAP = "127.0.0.1:" + PORT;
    private static final TopicPartition TOPIC = new TopicPartition("notes", 0);

    @TempDir
    static Path directory;

    private static KafkaPeer kafka;
    private static AppServer server;

    /** Connection factories of each kind, and a message-driven bean without a transaction. */
    private static WebArchive application() {
        StringBuilder factories = new StringBuilder();
        for (String support : List.of("NoTransaction", "LocalTransaction", "XATransaction")) {
            factories.append("""
                <connection-factory>
                    <name>java:app/kafka/%1$s</name>
                    <interface-name>org.milena.connector.MilenaConnectionFactory</interface-name>
                    <resource-adapter>milena-connector</resource-adapter>
                    <min-pool-size>0</min-pool-size>
                    <transaction-support>%1$s</transaction-support>
                    <property><name>bootstrapServers</name><value>%2$s</value></property>
                    <property><name>deliveryTimeoutMs</name><value>20000</value></property>
                </connection-factory>
                """.formatted(support, BOOTSTRAP));
        }
        return archive("kafka.war", "NotSupported").setWebXML(new StringAsset("""
                <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">%s</web-app>
                """.formatted(factories)));
    }

    /** The same bean with a transaction. */
    private static WebArchive transacted() {
        return archive("refused.war", "Required");
    }

    private static WebArchive archive(String name, String transaction) {
        return ShrinkWrap.create(WebArchive.class, name).addClasses(Sender.class, SenderServlet.class, Forwarder.class, QueueForwarder.class)
                .setManifest(new StringAsset("Dependencies: deployment.milena-connector.rar\n"))
                .addAsWebInfResource(new StringAsset("""
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                    <enterprise-beans>
                        <message-driven>
                            <ejb-name>Forwarder</ejb-name>
                            <activation-config>
                                <activation-config-property>
                                    <activation-config-property-name>bootstrapServers</activation-config-property-name>
                                    <activation-config-property-value>%1$s</activation-config-property-value>
                                </activation-config-property>
                            </activation-config>
                        </message-driven>
                        <message-driven>
                            <ejb-name>QueueForwarder</ejb-name>
                            <activation-config>
                                <activation-config-property>
                                    <activation-config-property-name>bootstrapServers</activation-config-property-name>
                                    <activation-config-property-value>%1$s</activation-config-property-value>
                                </activation-config-property>
                            </activation-config>
                        </message-driven>
                    </enterprise-beans>
                    <assembly-descriptor>
                        <container-transaction>
                            <method><ejb-name>Forwarder</ejb-name><method-name>*</method-name></method>
                            <trans-attribute>%2$s</trans-attribute>
                        </container-transaction>
                    </assembly-descriptor>
                </ejb-jar>
                """.formatted(BOOTSTRAP, transaction)), "ejb-jar.xml");
    }

    @BeforeAll
    static void start() throws Exception {
        Assumptions.assumeTrue(AppServer.isWildFly(), "on WildFly only: what Kafka can do does not depend on the server");
        kafka = new KafkaPeer(directory.resolve("kafka"), PORT).configure(Map.of("share.coordinator.state.topic.num.partitions", "1",
                "group.share.record.lock.duration.ms", "15000", "group.share.min.heartbeat.interval.ms", "500",
                "group.share.heartbeat.interval.ms", "500"));
        kafka.start();
        server = Servers.SHARED.empty();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", BOOTSTRAP, "default.api.timeout.ms", 90_000))) {
            admin.createTopics(List.of(new NewTopic(TOPIC.topic(), 1, (short) 1), new NewTopic("forwarder-in", 1, (short) 1),
                    new NewTopic("forwarder-out", 1, (short) 1), new NewTopic("queue-in", 1, (short) 1), new NewTopic("queue-out", 1, (short) 1),
                    new NewTopic("queue-in.DLT", 1, (short) 1))).all().get(90, TimeUnit.SECONDS);
        }
        fillQueue();
    }

    /** Before the bean is deployed, and with an aborted record: a share group with Kafka's default configs would get both wrong. */
    private static void fillQueue() throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", BOOTSTRAP, "transactional.id", "queue"),
                new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("queue-in", "aborted")).get();
            producer.abortTransaction();
            producer.beginTransaction();
            List.of("one", "bad", "two").forEach(value -> producer.send(new ProducerRecord<>("queue-in", value)));
            producer.flush();
            producer.commitTransaction();
        }
    }

    @AfterAll
    static void stop() throws Exception {
        if (kafka != null) {
            kafka.close();
        }
    }

    private static HttpResponse<String> send(String support, String value, boolean rollback) throws IOException, InterruptedException {
        return send(support, value, rollback ? "&rollback" : "");
    }

    private static HttpResponse<String> send(String support, String value, String more) throws IOException, InterruptedException {
        return server.get("/kafka/send?topic=" + TOPIC.topic() + "&value=" + value + more
                + "&factory=" + URLEncoder.encode("java:app/kafka/" + support, StandardCharsets.UTF_8));
    }

    private static void assertSent(String support, String value, boolean rollback) throws Exception {
        HttpResponse<String> answer = send(support, value, rollback);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        assertThat(answer.body()).matches(TOPIC + "@\\d+");
    }

    /** Values of a partition from its beginning, until there are so many. */
    private static List<String> read(TopicPartition partition, String isolation, int count) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", BOOTSTRAP, "isolation.level", isolation),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            Wait.until(count + " records of " + partition, Wait.TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
                return values.size() >= count && consumer.position(partition) >= consumer.endOffsets(List.of(partition)).get(partition);
            }, () -> values);
        }
        return values;
    }

    @Test
    @Order(1)
    void withoutTransactionsASendIsDoneWhateverBecomesOfTheBeansTransaction() throws Exception {
        server.deploy(Servers.RAR);
        Servers.deploy(server, application());
        assertSent("NoTransaction", "a", false);
        assertSent("NoTransaction", "b", true);
        assertThat(read(TOPIC, "read_committed", 2)).containsExactly("a", "b");
    }

    @Test
    @Order(2)
    void inALocalTransactionASendIsCommittedAndRolledBackWithTheBeans() throws Exception {
        assertSent("LocalTransaction", "c", false);
        assertSent("LocalTransaction", "never", true);
        assertSent("LocalTransaction", "d", false);
        assertThat(read(TOPIC, "read_committed", 4)).containsExactly("a", "b", "c", "d");
        assertThat(read(TOPIC, "read_uncommitted", 5)).containsExactly("a", "b", "c", "never", "d");
    }

    /** The bean is told, when it asks for a connection; and docs/develop/connector.md tells the same. */
    @Test
    @Order(3)
    void xaIsRefusedAndTheBeanIsToldWhatToDo() throws Exception {
        HttpResponse<String> answer = send("XATransaction", "x", false);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(503);
        assertThat(answer.body()).contains(BOOTSTRAP + " " + documented("does not support XA transactions, which need Milena's durable prepare."
                + " With Apache Kafka, use LocalTransaction or NoTransaction as the connection factory's transaction support"));
        assertThat(read(TOPIC, "read_uncommitted", 5)).doesNotContain("x");
    }

    private static String documented(String message) throws IOException {
        Path docs = Path.of(System.getProperty("milena.test.sample"), "../../docs/develop/connector.md");
        assertThat(Files.readString(docs).replaceAll("\\s+", " ")).contains(message);
        return message;
    }

    @Test
    @Order(4)
    void aBeanWithoutATransactionIsFed() throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", BOOTSTRAP), new StringSerializer(), new StringSerializer())) {
            for (String value : List.of("one", "two", "three")) {
                producer.send(new ProducerRecord<>("forwarder-in", value)).get();
            }
        }
        assertThat(read(new TopicPartition("forwarder-out", 0), "read_committed", 3)).containsExactly("one", "two", "three");
    }

    @Test
    @Order(4)
    void aBeanWithoutATransactionWorksInQueueMode() {
        assertThat(read(new TopicPartition("queue-in.DLT", 0), "read_committed", 1)).containsExactly("bad");
        Wait.until("all acknowledgements", () -> ShareGroups.hasNoLag(BOOTSTRAP, "queue-forwarder", 1));
        assertThat(read(new TopicPartition("queue-out", 0), "read_committed", 2)).containsExactlyInAnyOrder("one", "two");
    }

    /** A plain RollbackException would be a lie. */
    @Test
    @Order(5)
    void whereNobodyKnowsWhetherALocalTransactionWasCommittedTheBeanIsToldSo() throws Exception {
        HttpResponse<String> answer;
        try {
            answer = send("LocalTransaction", "e", "&stop=" + kafka.pid());
        } finally {
            new ProcessBuilder("kill", "-CONT", String.valueOf(kafka.pid())).start().waitFor();
        }
        assertThat(answer.body()).contains("jakarta.transaction.HeuristicMixedException");
        assertThat(read(TOPIC, "read_committed", 5)).as("it was").containsExactly("a", "b", "c", "d", "e");
    }

    @Test
    @Order(6)
    void aBeanWithATransactionIsRefusedWhenItIsDeployed() throws Exception {
        String message = documented("A bean whose method has @TransactionAttribute(NOT_SUPPORTED) can consume from there");
        assertThatThrownBy(() -> Servers.deploy(server, transacted())).hasMessageContainingAll("Group forwarder: ", message);
        Servers.SHARED.empty(); // before Kafka stops
    }
}
