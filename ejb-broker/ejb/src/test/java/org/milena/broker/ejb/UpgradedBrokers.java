package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.StringWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.api.Configuration.Setting;
import org.milena.broker.cluster.ClusterView;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.command.RecoveryCommands;
import org.milena.broker.log.NioDisk;
import org.milena.broker.metadata.MetadataImage.PartitionImage;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.time.BrokerClock;
import org.milena.persistence.Database;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Wait;
import org.postgresql.Driver;

/**
 * Brokers in this JVM that start on the data of an earlier release, with the settings, databases and stores that the enterprise beans use.
 * The fixtures come from {@code src/test/scripts/write-release-data}.
 *
 * <p>Their clock starts years after the data was written, so the date on which a test runs cannot change what has expired.
 */
final class UpgradedBrokers implements AutoCloseable {

    static final Instant START = Instant.parse("2040-01-01T00:00:00Z");

    private final Path dir;
    private final List<Broker> brokers = new ArrayList<>();
    private final List<Database> databases = new ArrayList<>();
    private final List<String> releasedObjects = new ArrayList<>();
    private final long shiftMs = START.toEpochMilli() - System.currentTimeMillis();
    private final BrokerClock clock = new BrokerClock() {
        @Override
        public long millis() {
            return System.currentTimeMillis() + shiftMs;
        }

        @Override
        public long nanoTime() {
            return System.nanoTime();
        }
    };

    /** Unpacks the fixture into {@code dir}, and starts no broker yet. */
    UpgradedBrokers(String fixture, Path dir) throws IOException {
        this.dir = dir;
        try (InputStream resource = UpgradedBrokers.class.getResourceAsStream("/release/" + fixture);
             ZipInputStream zip = new ZipInputStream(resource)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = dir.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
                if (file.startsWith(bucket())) {
                    releasedObjects.add(entry.getName().substring(entry.getName().indexOf('/') + 1));
                }
            }
        }
    }

    private Settings settings(int node, Map<String, String> serverSettings) {
        Map<String, String> all = new HashMap<>(serverSettings);
        all.put("milena.data.dir", dir.resolve("node-" + node).toString());
        all.put("milena.listeners", "PLAINTEXT://127.0.0.1:0");
        if (!releasedObjects.isEmpty()) {
            all.put("milena.remote.url", "file:" + bucket());
        }
        return new Settings(key -> Optional.ofNullable(all.get(key)).map(value -> new Setting(value, "test")), Optional.empty());
    }

    /** Runs a command of {@code bin/milena} for recovery points on {@code node-1}, checks that it succeeds, and returns its output. */
    String recover(String... line) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        int exitCode = new RecoveryCommands(new JvmPlatform(Thread::new, clock, new NioDisk()), Thread::sleep, writer, writer)
                .run(List.of(line), () -> RecoveryTool.installation(settings(1, Map.of())));
        assertThat(exitCode).as("%s", output).isZero();
        return output.toString();
    }

    /** Starts the broker of the data directory {@code node-N}, which finds its ID there. */
    void start(int node, Map<String, String> serverSettings) throws IOException {
        Settings settings = settings(node, serverSettings);
        Database database = Database.open(settings.database());
        databases.add(database);
        DatabaseMetadataStore metadata = new DatabaseMetadataStore(database);
        DatabaseMemberStore members = new DatabaseMemberStore(database);
        int id = new NodeIdResolver(metadata, members, database.toString(), new NioDisk(), settings.dataDirectory(),
                settings.brokerConfig().logDirs())
                .choose(settings.nodeId());
        Broker broker = new Broker(new BrokerEnvironment(settings.brokerConfig(id), new JvmPlatform(Thread::new, clock, new NioDisk()),
                () -> metadata, () -> Optional.of(withFixtureTime(members)).filter(MemberStore::shared), null));
        brokers.add(broker);
        broker.openLogs();
        assertThat(broker.importRestore(() -> new DatabaseAccessStore(database))).isEmpty();
        broker.lead();
        broker.coordinate();
        broker.coordinateTransactions();
        broker.keepHouse();
        broker.admit(new DatabaseAccessStore(database), settings.consolePath());
        broker.listen();
    }

    /** The database's clock is shifted too, because nothing expires until both clocks say so. */
    private MemberStore withFixtureTime(MemberStore store) {
        InvocationHandler shifting = (proxy, method, arguments) -> {
            try {
                Object result = method.invoke(store, arguments);
                return result instanceof ClusterView view && view.storeTimeMs().isPresent() ? shifted(view) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (MemberStore) Proxy.newProxyInstance(MemberStore.class.getClassLoader(), new Class<?>[] {MemberStore.class}, shifting);
    }

    private ClusterView shifted(ClusterView view) {
        return new ClusterView(view.controller(), view.controllerEpoch(), view.changeNumber(), view.level(), view.members(),
                OptionalLong.of(view.storeTimeMs().getAsLong() + shiftMs));
    }

    /** Restores the database of a cluster's fixture, starts its three brokers and waits until they are in sync. */
    void startCluster(PostgreSql server) throws IOException, SQLException {
        restore(server, dir.resolve("postgresql.sql"));
        for (int node : List.of(3, 2, 1)) { // the killed broker first, so that it replaces its old address before the others connect to it
            start(node, Map.of("milena.datasource.url", server.url(), "milena.datasource.user", server.user()));
        }
        Wait.until("all replicas are in sync", () -> partitions().stream().allMatch(each -> each.leader() >= 0 && each.isr().size() == 3));
    }

    private static void restore(PostgreSql server, Path dump) throws IOException, SQLException {
        Properties login = new Properties();
        login.put("user", server.user());
        try (Connection connection = new Driver().connect(server.url(), login); Statement statement = connection.createStatement()) {
            statement.execute(Files.readString(dump));
        }
    }

    /** As each broker sees them. */
    private List<PartitionImage> partitions() {
        return brokers.stream().flatMap(broker -> broker.metadata().image().topicsByName().values().stream())
                .flatMap(topic -> topic.partitions().stream()).toList();
    }

    /** Checks that the brokers have these IDs, and that each has its replicas. */
    void assertBrokersAre(List<Integer> ids) {
        assertThat(brokers).extracting(broker -> broker.config().get().nodeId()).isEqualTo(ids);
        assertThat(partitions()).isNotEmpty().allSatisfy(partition -> assertThat(partition.replicas()).containsExactlyInAnyOrderElementsOf(ids));
        assertThat(brokers).extracting(broker -> broker.logs().log(new TopicPartition("segmented", 0)).orElseThrow().logEndOffset())
                .containsOnly(2500L);
    }

    Path bucket() {
        return dir.resolve("bucket");
    }

    /** The keys that the bucket had before the first start. */
    List<String> releasedObjects() {
        return List.copyOf(releasedObjects);
    }

    List<Broker> all() {
        return List.copyOf(brokers);
    }

    Broker first() {
        return brokers.get(0);
    }

    String bootstrap() {
        return brokers.stream().map(broker -> "127.0.0.1:" + broker.server().addresses().get(0).getPort()).collect(Collectors.joining(","));
    }

    /** Returns the committed records up to the current last stable offset. */
    List<ConsumerRecord<String, String>> read(String topic) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", bootstrap(),
                "isolation.level", "read_committed", "fetch.max.wait.ms", 10), new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition())).toList();
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            List<ConsumerRecord<String, String>> all = new ArrayList<>();
            Wait.until("the end offsets " + ends, () -> {
                // A fetch returns one remote segment, so there is no pause while records arrive.
                while (partitions.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                    ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
                    if (records.isEmpty()) {
                        return false;
                    }
                    records.forEach(all::add);
                }
                return true;
            });
            return all;
        }
    }

    /** Returns the secret of a token that the release created: permanent, expiring, expired, revoked or single-sign-on. */
    String token(String purpose) throws IOException {
        return property("tokens.properties", purpose);
    }

    /** Returns the id of a recovery point that the release wrote: early or late. */
    String point(String name) throws IOException {
        return property("points.properties", name);
    }

    private String property(String file, String key) throws IOException {
        try (Reader reader = Files.newBufferedReader(dir.resolve(file))) {
            Properties properties = new Properties();
            properties.load(reader);
            return Optional.ofNullable(properties.getProperty(key)).orElseThrow();
        }
    }

    @Override
    public void close() {
        brokers.forEach(Broker::close);
        databases.forEach(Database::close);
    }
}
