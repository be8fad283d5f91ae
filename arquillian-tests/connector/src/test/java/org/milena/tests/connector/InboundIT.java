package org.milena.tests.connector;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.h2.jdbcx.JdbcDataSource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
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
import org.milena.testing.server.DeploymentException;
import org.milena.tests.server.Servers;

/** Message-driven beans of an application beside the broker's EAR: what they take, what they write and what they send on agree. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InboundIT {

    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    private static AppServer server;

    @BeforeAll
    static void acquireServer() throws IOException {
        server = Servers.SHARED.empty();
    }

    private static EnterpriseArchive inbound() throws Exception {
        return application("inbound", ShrinkWrap.create(JavaArchive.class, "inbound-ejb.jar").addClasses(org.milena.tests.connector.Order.class, OrderBean.class,
                OrderBatchBean.class, OrderQueueBean.class, OrderRows.class));
    }

    /** The same, but for a number that is none. */
    private static EnterpriseArchive misconfigured() throws Exception {
        return application("misconfigured", ShrinkWrap.create(JavaArchive.class, "misconfigured-ejb.jar").addClasses(org.milena.tests.connector.Order.class,
                OrderBatchBean.class, OrderRows.class).addAsManifestResource(new StringAsset("""
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                    <enterprise-beans>
                        <message-driven>
                            <ejb-name>OrderBatchBean</ejb-name>
                            <activation-config>
                                <activation-config-property>
                                    <activation-config-property-name>deliveryCountLimit</activation-config-property-name>
                                    <activation-config-property-value>abc</activation-config-property-value>
                                </activation-config-property>
                            </activation-config>
                        </message-driven>
                    </enterprise-beans>
                </ejb-jar>
                """), "ejb-jar.xml"));
    }

    /** It declares a topic, by a descriptor, with a setting that topics don't have. */
    private static EnterpriseArchive misdeclared() throws Exception {
        return application("misdeclared", ShrinkWrap.create(JavaArchive.class, "misdeclared-ejb.jar").addClasses(org.milena.tests.connector.Order.class,
                OrderBatchBean.class, OrderRows.class).addAsManifestResource(new StringAsset("""
                <ejb-jar xmlns="https://jakarta.ee/xml/ns/jakartaee" version="4.0">
                    <enterprise-beans>
                        <message-driven>
                            <ejb-name>OrderBatchBean</ejb-name>
                            <administered-object>
                                <name>java:app/topics/misdeclared</name>
                                <class-name>org.milena.connector.ra.DeclaredTopic</class-name>
                                <resource-adapter>#milena-connector</resource-adapter>
                                <property><name>topic</name><value>misdeclared</value></property>
                                <property><name>configs</name><value>retention=1</value></property>
                            </administered-object>
                        </message-driven>
                    </enterprise-beans>
                </ejb-jar>
                """), "ejb-jar.xml"));
    }

    private static EnterpriseArchive application(String name, JavaArchive beans) throws Exception {
        return ShrinkWrap.create(EnterpriseArchive.class, name + ".ear")
                .addAsModule(Servers.RAR.toFile(), "milena-connector.rar")
                .addAsModule(beans)
                .addAsModule(ShrinkWrap.create(WebArchive.class, name + ".war").addClass(OrderRowsServlet.class))
                .addAsLibrary(Path.of(JdbcDataSource.class.getProtectionDomain().getCodeSource().getLocation().toURI()).toFile(), "h2.jar");
    }

    private static List<String> rows() throws IOException, InterruptedException {
        HttpResponse<String> answer = server.get("/inbound/rows");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body().lines().toList();
    }

    /** Waits until so many are there, and all groups are at the end, so that none comes on top. */
    private static List<String> awaitRows(int count) throws Exception {
        server.await(count + " rows", () -> rows().size() >= count && atTheEnd("order-bean") && atTheEnd("order-batch-bean")
                && ShareGroups.hasNoLag(server.bootstrap(), OrderQueueBean.GROUP, 2));
        return rows();
    }

    private static boolean atTheEnd(String group) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap())); KafkaConsumer<String, String> consumer = consumer()) {
            Set<TopicPartition> partitions = Set.of(new TopicPartition("orders-in", 0), new TopicPartition("orders-in", 1));
            Map<TopicPartition, OffsetAndMetadata> committed = admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            return partitions.stream().allMatch(p -> committed.get(p) != null && committed.get(p).offset() == ends.get(p));
        }
    }

    private static KafkaConsumer<String, String> consumer() {
        return new KafkaConsumer<>(Map.of("bootstrap.servers", server.bootstrap(), "isolation.level", "read_committed"), new StringDeserializer(), new StringDeserializer());
    }

    private static List<ConsumerRecord<String, String>> read(String topic) {
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = consumer()) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream().map(p -> new TopicPartition(topic, p.partition())).toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            Wait.until("the end of " + topic, () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(all::add);
                return partitions.stream().allMatch(p -> consumer.position(p) >= ends.get(p));
            });
        }
        return all;
    }

    private static void send(String codec, int partition, List<String> values) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(Map.of("bootstrap.servers", server.bootstrap(), "compression.type", codec, "linger.ms", "20"),
                new StringSerializer(), new StringSerializer())) {
            values.forEach(value -> producer.send(new ProducerRecord<>("orders-in", partition, "k", value)));
        }
    }

    private static String order(String id, boolean poison) {
        return "{\"id\":\"" + id + "\",\"poison\":" + poison + "}";
    }

    /** WildFly would drop what it can't convert, and Payara would not name it. Payara's answer refers to its log. */
    @Test
    @Order(0)
    void aNumberThatIsNoneIsToldWhenTheBeanIsDeployed() throws Exception {
        assertNotDeployed(misconfigured(), "deliveryCountLimit must be a whole number from 0 to 2147483647, not ");
    }

    private static void assertNotDeployed(EnterpriseArchive application, String message) throws IOException {
        assertThatThrownBy(() -> Servers.deploy(server, application)).isInstanceOf(DeploymentException.class)
                .hasMessageContaining(AppServer.isWildFly() ? message : "server.log");
        server.awaitLog(message);
        if (AppServer.isWildFly()) {
            server.undeploy(application.getName());
        }
    }

    @Test
    @Order(1)
    void theBeansMayBeThereBeforeTheBroker() throws Exception {
        Servers.deploy(server, inbound());
        assertThat(rows()).isEmpty();
        server.deploy(AppServer.ear());
    }

    /** Before anybody sends or reads. */
    @Test
    @Order(2)
    void theTopicsAreMadeAsTheApplicationDeclaresThem() throws Exception {
        ConfigResource in = new ConfigResource(ConfigResource.Type.TOPIC, "orders-in");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.bootstrap()))) {
            server.await("the declared topics", () -> admin.listTopics().names().get().containsAll(Set.of("orders-in", "orders-out")));
            Map<String, TopicDescription> topics = admin.describeTopics(List.of("orders-in", "orders-out")).allTopicNames().get();
            assertThat(topics.get("orders-in").partitions()).hasSize(2);
            assertThat(topics.get("orders-out").partitions()).hasSize(3);
            Config config = admin.describeConfigs(List.of(in)).all().get().get(in);
            assertThat(config.get("retention.ms").value()).isEqualTo("86400000");
            assertThat(config.get("max.message.bytes").value()).isEqualTo("2000000");
        }
    }

    @Test
    @Order(3)
    void rowsAndRecordsAgreeWithWhatWasSentAndBadRecordsArePutAside() throws Exception {
        List<String> expected = new ArrayList<>();
        for (int c = 0; c < CODECS.size(); c++) {
            String codec = CODECS.get(c);
            List<String> ids = IntStream.range(0, 40).mapToObj(i -> codec + i).toList();
            send(codec, c % 2, ids.stream().map(id -> order(id, false)).toList());
            expected.addAll(ids);
        }
        send("none", 0, List.of(order("bad", true), "this is no JSON", order("after", false)));
        expected.add("after");
        List<String> rows = new ArrayList<>(awaitRows(expected.size() * 3));
        assertThat(rows).containsExactlyInAnyOrderElementsOf(
                expected.stream().flatMap(id -> Stream.of("single:" + id, "batch:" + id, "queue:" + id)).toList());
        Wait.until("the last marker", () -> read("orders-out").size() >= expected.size());
        assertThat(read("orders-out")).extracting(ConsumerRecord::value).containsExactlyInAnyOrderElementsOf(expected);
    }

    /** One prepare for both, in place of two. What a delivery that failed has sent, was rolled back before there was an offset. */
    @Test
    @Order(4)
    void whatTheBeanSentIsInTheBranchOfItsOffset() throws Exception {
        Set<String> sent = branches("orders-out", true);
        assertThat(sent).hasSizeGreaterThan(100); // each record in a transaction of its own
        assertThat(branches("__consumer_offsets", false)).containsAll(sent);
    }

    /** Producer id and epoch of transactions with records in the topic, by its files; of all, or of those that are committed. */
    private static Set<String> branches(String topic, boolean committed) throws IOException {
        Set<String> branches = new HashSet<>();
        try (Stream<Path> files = Files.walk(server.data())) {
            for (Path file : files.filter(f -> f.getParent().getFileName().toString().matches(topic + "-\\d+") && f.toString().endsWith(".log")).toList()) {
                Map<Long, String> open = new HashMap<>();
                try (FileRecords records = FileRecords.open(file.toFile(), false)) {
                    for (RecordBatch batch : records.batches()) {
                        if (batch.isControlBatch()) {
                            String ended = open.remove(batch.producerId());
                            if (ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.COMMIT && ended != null) {
                                branches.add(ended);
                            }
                        } else if (batch.isTransactional()) {
                            open.put(batch.producerId(), batch.producerId() + "/" + batch.producerEpoch());
                        }
                        branches.addAll(committed ? Set.of() : open.values());
                    }
                }
            }
        }
        return branches;
    }

    @Test
    @Order(5)
    void theDeadLettersTellTheirStory() {
        for (String topic : List.of("orders-in.DLT", "orders-in.batch.DLT", "orders-in.queue.DLT")) {
            List<ConsumerRecord<String, String>> letters = read(topic);
            assertThat(letters).extracting(ConsumerRecord::value).containsExactlyInAnyOrder(order("bad", true), "this is no JSON");
            for (ConsumerRecord<String, String> letter : letters) {
                boolean bad = letter.value().startsWith("{");
                assertThat(header(letter, "milena.dead-letter.topic")).isEqualTo("orders-in");
                assertThat(header(letter, "milena.dead-letter.partition")).isEqualTo("0");
                assertThat(header(letter, "milena.dead-letter.attempts")).isEqualTo(bad ? "3" : "0");
                if (bad) {
                    assertThat(header(letter, "milena.dead-letter.cause")).isEqualTo("java.lang.IllegalStateException");
                    assertThat(header(letter, "milena.dead-letter.cause.message")).contains("order bad is bad");
                }
            }
        }
    }

    private static String header(ConsumerRecord<String, String> record, String name) {
        return new String(record.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    @Test
    @Order(6)
    void aRedeployedApplicationGoesOnWhereItStopped() throws Exception {
        server.undeploy("inbound.ear");
        send("zstd", 1, List.of(order("later", false)));
        Servers.deploy(server, inbound());
        assertThat(awaitRows(3)).contains("single:later", "batch:later", "queue:later").doesNotHaveDuplicates();
        Wait.untilAsserted("the last marker",
                () -> assertThat(read("orders-out")).extracting(ConsumerRecord::value).contains("later").doesNotHaveDuplicates());
    }

    @Test
    @Order(7)
    @LongRun
    void theBrokerMayGoAndComeBack() throws Exception {
        int before = rows().size();
        server.undeploy(AppServer.EAR_NAME);
        server.deploy(AppServer.ear());
        send("lz4", 0, List.of(order("latest", false)));
        assertThat(awaitRows(before + 3)).hasSize(before + 3).contains("single:latest", "batch:latest", "queue:latest").doesNotHaveDuplicates();
    }

    /** Alone: Payara must be told otherwise which of two resource adapters feeds the bean. */
    @Test
    @Order(8)
    void aTopicThatTheBrokerRefusesIsToldWhenItsApplicationIsDeployed() throws Exception {
        server.undeploy("inbound.ear");
        String refusal = "Topic misdeclared cannot be created as declared: Unknown topic config name: retention";
        try {
            Servers.deploy(server, misdeclared());
            // A deployment waits five seconds for the broker. After that, only the log reports the refusal.
            server.awaitLog("The declared topic misdeclared cannot be created yet");
            server.undeploy("misdeclared.ear");
        } catch (DeploymentException e) {
            assertThat(e).hasMessageContaining(AppServer.isWildFly() ? refusal : "server.log");
            if (AppServer.isWildFly()) {
                server.undeploy("misdeclared.ear");
            }
        }
        server.awaitLog(refusal);
    }
}
