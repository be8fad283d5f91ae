package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.Broker;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.TopicAdministration;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.testing.Logged;
import org.milena.persistence.Database;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.postgresql.Driver;

/** Tests broker startup with the same steps that the EJBs perform, but without an application server. */
@SecondTier
class BrokerOpenerTest {

    private static PostgreSql postgres;

    @TempDir
    Path dir;

    @BeforeAll
    static void startDatabase() throws Exception {
        postgres = PostgreSql.startOrSkip();
    }

    @AfterAll
    static void stopDatabase() throws Exception {
        if (postgres != null) {
            postgres.close();
        }
    }

    private final class Server implements AutoCloseable {

        private final Parts parts = new Parts();
        private final Database database;
        private final BrokerOpener logs = new BrokerOpener(parts, Thread::new, null);
        private Broker broker;

        Server(String name, Map<String, String> overrides) throws IOException {
            Map<String, String> properties = new HashMap<>(Map.of("listeners", "PLAINTEXT://127.0.0.1:0", "milena.datasource.url", postgres.url(),
                    "milena.datasource.user", postgres.user(), "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1"));
            properties.putAll(overrides);
            Settings settings = parts.put(Settings.class, new Settings(new Settings.PlainSource(properties::get, variable -> null),
                    Optional.of(dir.resolve(name))));
            parts.put(BrokerConfig.class, settings.brokerConfig());
            logs.openBeforeDatabase();
            database = Database.open(settings.database());
            parts.put(MetadataStore.class, new DatabaseMetadataStore(database));
            parts.put(MemberStore.class, new DatabaseMemberStore(database));
            try {
                broker = logs.openAfterDatabase();
                logs.rejectSecondBroker();
                broker.lead();
                broker.coordinate();
                broker.coordinateTransactions();
                broker.keepHouse();
                broker.admit(new DatabaseAccessStore(database), "/milena/");
                broker.listen();
            } catch (RuntimeException e) {
                logs.close();
                database.close();
                throw e;
            }
        }

        int id() {
            return parts.get(BrokerConfig.class).nodeId();
        }

        Map<String, Object> clientConfig() {
            return Map.of("bootstrap.servers", "127.0.0.1:" + broker.server().addresses().get(0).getPort());
        }

        @Override
        public void close() {
            logs.close();
            database.close();
        }
    }

    @Test
    void aStandaloneBrokerKeepsItsIdInAClusterAndOthersGetNewIds() throws Exception {
        try (Server standalone = new Server("a", Map.of())) {
            send(standalone, "before");
        }
        simulateEarlierRelease();
        assertThatThrownBy(() -> new Server("b", Map.of()).close()).isInstanceOf(ConfigException.class)
                .hasMessageContaining("has not been started with this release yet");
        try (Server first = new Server("a", Map.of())) {
            assertThat(first.id()).isEqualTo(1);
            assertThat(read(first)).containsExactly("before");
            try (Server second = new Server("b", Map.of())) {
                assertThat(second.id()).isEqualTo(2);
                assertThat(Files.readString(dir.resolve("b/milena/logs/meta.properties"))).contains("node.id=2");
            }
            assertThatThrownBy(() -> new Server("c", Map.of("node.id", "1")).close()).isInstanceOf(ConfigException.class)
                    .hasMessageContaining("Another running server is already broker 1 of this cluster");
            assertThat(dir.resolve("c/milena/logs")).as("nothing was opened").doesNotExist();
        }
        try (Server restarted = new Server("b", Map.of())) {
            assertThat(restarted.id()).isEqualTo(2);
        }
    }

    /** Removes the state that earlier releases did not write. */
    private void simulateEarlierRelease() throws Exception {
        Files.delete(dir.resolve("a/milena/meta.properties"));
        try (Connection connection = connect(); Statement statement = connection.createStatement()) {
            statement.execute("delete from milena_member");
        }
    }

    /** Covers growing from a standalone broker to a cluster, and a cluster that has lost its database. */
    @Test
    void aNewDatabaseImportsTopicsOfAStandaloneBrokerButNotOfAFormerMember() throws Exception {
        try (Server standalone = new Server("f", Map.of("milena.datasource.url", "jdbc:h2:file:" + dir.resolve("own")))) {
            send(standalone, "before");
        }
        Map<String, String> shared = newDatabase("brought_along");
        try (Server first = new Server("f", shared); Server second = new Server("g", shared)) {
            assertThat(first.id()).isEqualTo(1);
            assertThat(second.id()).isEqualTo(2);
            assertThat(read(first)).containsExactly("before");
        }
        try (Logged log = new Logged(TopicAdministration.class.getName()); Server formerMember = new Server("f", newDatabase("lost"))) {
            assertThat(log.messages()).containsExactly("This broker was a member of a cluster that the metadata database does not know, so its "
                    + "topics are unavailable and their logs are left untouched. Restore the backup of the cluster's database. Topics: [t]");
            assertThat(formerMember.broker.metadata().image().topicsByName()).isEmpty();
        }
    }

    @Test
    void aBrokerWithItsOwnTopicsMustJoinFirst() throws Exception {
        try (Server standalone = new Server("h", Map.of("milena.datasource.url", "jdbc:h2:file:" + dir.resolve("own")))) {
            send(standalone, "before");
        }
        Map<String, String> shared = newDatabase("too_late");
        Files.createDirectories(dir.resolve("i/milena"));
        Files.copy(dir.resolve("h/milena/logs/meta.properties"), dir.resolve("i/milena/meta.properties"));
        Map<String, String> nodeTwoConfig = new HashMap<>(shared);
        nodeTwoConfig.put("node.id", "2");
        try (Server other = new Server("i", nodeTwoConfig)) {
            assertThat(other.id()).isEqualTo(2);
            assertThatThrownBy(() -> new Server("h", shared).close()).isInstanceOf(ConfigException.class).hasMessage("This broker cannot join the "
                    + "cluster, because it has topics that the cluster does not know: [t]. Stop the other brokers, and start this one first with an "
                    + "empty metadata database");
        }
    }

    private static Map<String, String> newDatabase(String name) throws SQLException {
        try (Connection connection = connect(); Statement statement = connection.createStatement()) {
            statement.execute("create database " + name);
        }
        return Map.of("milena.datasource.url", postgres.url().replace("/postgres", "/" + name));
    }

    private static Connection connect() throws SQLException {
        if (!Driver.isRegistered()) {
            Driver.register(); // Database deregisters the driver
        }
        return DriverManager.getConnection(postgres.url(), postgres.user(), "");
    }

    private static void send(Server server, String value) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(server.clientConfig(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("t", value)).get(60, TimeUnit.SECONDS);
        }
    }

    /** Returns the values of the first poll that returns records. */
    private static List<String> read(Server server) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(server.clientConfig(), new StringDeserializer(),
                new StringDeserializer())) {
            TopicPartition partition = new TopicPartition("t", 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            return Wait.forValue("a record", () -> consumer.poll(Duration.ofMillis(100)).records(partition), records -> !records.isEmpty()).stream()
                    .map(record -> record.value()).toList();
        }
    }

    @Test
    void aSecondBrokerOnADatabaseThatCantBeSharedIsRefused() throws Exception {
        String url = "jdbc:h2:file:" + dir.resolve("metadata");
        try (Server first = new Server("d", Map.of("milena.datasource.url", url))) {
            send(first, "");
        }
        assertThatThrownBy(() -> new Server("e", Map.of("milena.datasource.url", url, "node.id", "2")).close())
                .isInstanceOf(ConfigException.class).hasMessageContaining("Only a PostgreSQL database can be shared");
    }
}
