package org.milena.broker.testing;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiFunction;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.Endpoint;
import org.milena.broker.log.Disk;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.time.BrokerClock;

/**
 * The whole broker in this JVM, on plain threads, a free port and metadata in memory: everything but the server around it.
 * Keep the store to start again on the same data.
 *
 * <p>Transaction markers are written {@value #MARKER_DELAY_MS} ms late: read with {@link TopicContents}, or call {@link #awaitMarkers} first.
 */
public final class EmbeddedBroker implements AutoCloseable {

    /** Long enough that a consumer which reads right after a commit misses the records. */
    public static final long MARKER_DELAY_MS = 100;
    /** Differs from the 4096 of generated passwords, so that tests can tell the two apart. */
    public static final int PASSWORD_ITERATIONS = 4100;

    private final Broker broker;
    private final TestPlatform platform;

    private EmbeddedBroker(Broker broker, TestPlatform platform) {
        this.broker = broker;
        this.platform = platform;
    }

    public static EmbeddedBroker start(Path dataDir) {
        return start(dataDir, new InMemoryMetadataStore(), Map.of());
    }

    /** @param settings Kafka's keys; {@code listeners} is a free port of the loopback address unless given */
    public static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings) {
        return start(dataDir, store, settings, new UnsyncedDisk());
    }

    /** @param disk under all log directories: one that stalls, fails or is full */
    public static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, Disk disk) {
        return start(dataDir, store, settings, Thread::new, BrokerClock.SYSTEM, disk);
    }

    /** On threads and at a time of the test's choosing. */
    public static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, ThreadFactory threads, BrokerClock clock) {
        return start(dataDir, store, settings, threads, clock, new UnsyncedDisk());
    }

    /** Beside others: each with a handle of its own on one store, and a {@code node.id}. */
    public static EmbeddedBroker startMember(Path dataDir, InMemoryMetadataStore store, Map<String, String> settings) {
        return startMember(dataDir, store, settings, new UnsyncedDisk());
    }

    public static EmbeddedBroker startMember(Path dataDir, InMemoryMetadataStore store, Map<String, String> settings, Disk disk) {
        return startMember(dataDir, store, settings, disk, BrokerClock.SYSTEM);
    }

    public static EmbeddedBroker startMember(Path dataDir, InMemoryMetadataStore store, Map<String, String> settings, Disk disk, BrokerClock clock) {
        return start(dataDir, store, settings, Thread::new, clock, disk, store);
    }

    private static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, ThreadFactory threads, BrokerClock clock,
                                        Disk disk) {
        return start(dataDir, store, settings, threads, clock, disk, null);
    }

    private static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, ThreadFactory threads, BrokerClock clock,
                                        Disk disk, MemberStore members) {
        return start(dataDir, store, settings, new TestPlatform(threads, clock, disk), members, FaultyAccessStore.withAdministrator("anna"));
    }

    /** Keeps the users and the service logins across a restart with the same {@code users}. */
    public static EmbeddedBroker startWithUsers(Path dataDir, MetadataStore store, Map<String, String> settings, FaultyAccessStore users) {
        return start(dataDir, store, settings, new TestPlatform(Thread::new, BrokerClock.SYSTEM, new UnsyncedDisk()), null, users);
    }

    /** The brokers that share {@code users} accept the same users and service logins. */
    public static EmbeddedBroker startMemberWithUsers(Path dataDir, InMemoryMetadataStore store, Map<String, String> settings,
                                                      FaultyAccessStore users) {
        return start(dataDir, store, settings, new TestPlatform(Thread::new, BrokerClock.SYSTEM, new UnsyncedDisk()), store, users);
    }

    private static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, TestPlatform platform, MemberStore members,
                                        FaultyAccessStore users) {
        Map<String, String> all = new HashMap<>(Map.of("milena.data.dir", dataDir.toString(), "listeners", "PLAINTEXT://127.0.0.1:0",
                "group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "5", "transaction.state.log.num.partitions", "5",
                "group.consumer.assignment.interval.ms", "0"));
        all.putAll(settings);
        all.values().removeIf(Objects::isNull); // A test asks for the product's default.
        Broker broker = new Broker(new BrokerEnvironment(BrokerConfig.of(all), platform, () -> store,
                () -> Optional.ofNullable(members), null));
        try {
            startAllStages(broker, users);
        } catch (RuntimeException | Error e) {
            broker.close();
            throw e;
        }
        return new EmbeddedBroker(broker, platform);
    }

    /** Does what the singleton beans do in an application server. The only user is the administrator {@code anna}. */
    public static void startAllStages(Broker broker) {
        startAllStages(broker, FaultyAccessStore.withAdministrator("anna"));
    }

    /** @param users the brokers of a cluster may share them */
    public static void startAllStages(Broker broker, FaultyAccessStore users) {
        BrokerStages.startAll(broker, users);
    }

    public Broker broker() {
        return broker;
    }

    /** The service operations, as a service finds them in JNDI. */
    public BiFunction<String, Map<String, Object>, Map<String, Object>> services() {
        return broker.services();
    }

    public int port() {
        return broker.server().addresses().get(0).getPort();
    }

    /** The address of the listener with this name. */
    public String bootstrap(String listener) {
        int index = broker.config().get().listeners().stream().map(Endpoint::name).toList().indexOf(listener);
        return "127.0.0.1:" + broker.server().addresses().get(index).getPort();
    }

    public String bootstrap() {
        return "127.0.0.1:" + port();
    }

    /** Client properties with the bootstrap address and whatever else is given, as key, value, key, value. */
    public Properties properties(String... more) {
        return clientProperties(bootstrap(), more);
    }

    /** Shortens the waits of Kafka's clients: a consumer's close, for example, waits for its last fetch. */
    public static Properties clientProperties(String bootstrapServers, String... more) {
        Properties properties = new Properties();
        properties.putAll(Map.of("bootstrap.servers", bootstrapServers, "fetch.max.wait.ms", "50", "retry.backoff.ms", "20",
                "retry.backoff.max.ms", "200", "reconnect.backoff.max.ms", "200"));
        for (int i = 0; i < more.length; i += 2) {
            properties.put(more[i], more[i + 1]);
        }
        return properties;
    }

    /** Waits until {@code read_committed} consumers see the outcome of every ended transaction: markers follow the response to a commit. */
    public void awaitMarkers() {
        TopicContents.awaitMarkers(properties());
    }

    /** Changes the delay of later transaction markers. A test with hundreds of consecutive transactions shortens it. */
    public void delayMarkers(long delayMs) {
        platform.delayMarkers(delayMs);
    }

    /** Holds back or fails this broker's calls to the bucket of tiered storage. */
    public FaultyBucket bucket() {
        return platform.bucket();
    }

    @Override
    public void close() {
        broker.close();
    }
}
