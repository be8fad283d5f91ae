package org.milena.broker.ejb;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.api.Configuration.Setting;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.log.NioDisk;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.time.BrokerClock;
import org.milena.persistence.Database;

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
            }
        }
    }

    /** Starts the broker of the data directory {@code node-N}, which finds its ID there. */
    void start(int node, Map<String, String> serverSettings) throws IOException {
        Map<String, String> all = new HashMap<>(serverSettings);
        all.put("milena.data.dir", dir.resolve("node-" + node).toString());
        all.put("milena.listeners", "PLAINTEXT://127.0.0.1:0");
        Settings settings = new Settings(key -> Optional.ofNullable(all.get(key)).map(value -> new Setting(value, "test")), Optional.empty());
        Database database = Database.open(settings.database());
        databases.add(database);
        DatabaseMetadataStore metadata = new DatabaseMetadataStore(database);
        DatabaseMemberStore members = new DatabaseMemberStore(database);
        int id = new NodeIds(metadata, members, database.toString(), settings.dataDirectory(), settings.brokerConfig().logDirs())
                .choose(settings.nodeId());
        Broker broker = new Broker(new BrokerEnvironment(settings.brokerConfig(id), new JvmPlatform(Thread::new, clock, new NioDisk()),
                () -> metadata, () -> Optional.<MemberStore>of(members).filter(MemberStore::shared), null));
        brokers.add(broker);
        broker.openLogs();
        broker.lead();
        broker.coordinate();
        broker.coordinateTransactions();
        broker.keepHouse();
        broker.admit(new DatabaseAccessStore(database), settings.consolePath());
        broker.listen();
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

    /** Returns the secret of a token that the release created: permanent, expiring, expired or revoked. */
    String token(String purpose) throws IOException {
        try (Reader reader = Files.newBufferedReader(dir.resolve("tokens.properties"))) {
            Properties tokens = new Properties();
            tokens.load(reader);
            return Optional.ofNullable(tokens.getProperty(purpose)).orElseThrow();
        }
    }

    @Override
    public void close() {
        brokers.forEach(Broker::close);
        databases.forEach(Database::close);
    }
}
