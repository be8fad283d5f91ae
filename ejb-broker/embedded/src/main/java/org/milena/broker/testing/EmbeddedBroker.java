package org.milena.broker.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTransactionsOptions;
import org.apache.kafka.clients.admin.TransactionState;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.access.InMemoryAccessStore;
import org.milena.broker.cluster.MemberStore;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.Endpoint;
import org.milena.broker.log.Disk;
import org.milena.broker.log.NioDisk;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.time.BrokerClock;
import org.milena.testing.Wait;

/**
 * The whole broker in this JVM, on plain threads, a free port and metadata in memory: everything but the server around it.
 * Keep the store to start again on the same data.
 */
public final class EmbeddedBroker implements AutoCloseable {

    private final Broker broker;

    private EmbeddedBroker(Broker broker) {
        this.broker = broker;
    }

    public static EmbeddedBroker start(Path dataDir) {
        return start(dataDir, new InMemoryMetadataStore(), Map.of());
    }

    /** @param settings Kafka's keys; {@code listeners} is a free port of the loopback address unless given */
    public static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings) {
        return start(dataDir, store, settings, new NioDisk());
    }

    /** @param disk under all log directories: one that stalls, fails or is full */
    public static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, Disk disk) {
        return start(dataDir, store, settings, Thread::new, BrokerClock.SYSTEM, disk);
    }

    /** On threads and at a time of the test's choosing. */
    public static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, ThreadFactory threads, BrokerClock clock) {
        return start(dataDir, store, settings, threads, clock, new NioDisk());
    }

    /** Beside others: each with a handle of its own on one store, and a {@code node.id}. */
    public static EmbeddedBroker startMember(Path dataDir, InMemoryMetadataStore store, Map<String, String> settings) {
        return startMember(dataDir, store, settings, new NioDisk());
    }

    public static EmbeddedBroker startMember(Path dataDir, InMemoryMetadataStore store, Map<String, String> settings, Disk disk) {
        return start(dataDir, store, settings, Thread::new, BrokerClock.SYSTEM, disk, store);
    }

    private static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, ThreadFactory threads, BrokerClock clock,
                                        Disk disk) {
        return start(dataDir, store, settings, threads, clock, disk, null);
    }

    private static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, ThreadFactory threads, BrokerClock clock,
                                        Disk disk, MemberStore members) {
        return start(dataDir, store, settings, new JvmPlatform(threads, clock, disk), members, InMemoryAccessStore.withAdministrator("anna"));
    }

    /** Keeps the users and the service logins across a restart with the same {@code users}. */
    public static EmbeddedBroker startWithUsers(Path dataDir, MetadataStore store, Map<String, String> settings, InMemoryAccessStore users) {
        return start(dataDir, store, settings, new JvmPlatform(Thread::new, BrokerClock.SYSTEM, new NioDisk()), null, users);
    }

    /** The brokers that share {@code users} accept the same users and service logins. */
    public static EmbeddedBroker startMemberWithUsers(Path dataDir, InMemoryMetadataStore store, Map<String, String> settings,
                                                      InMemoryAccessStore users) {
        return start(dataDir, store, settings, new JvmPlatform(Thread::new, BrokerClock.SYSTEM, new NioDisk()), store, users);
    }

    private static EmbeddedBroker start(Path dataDir, MetadataStore store, Map<String, String> settings, JvmPlatform platform, MemberStore members,
                                        InMemoryAccessStore users) {
        Map<String, String> all = new HashMap<>(Map.of("milena.data.dir", dataDir.toString(), "listeners", "PLAINTEXT://127.0.0.1:0",
                "group.initial.rebalance.delay.ms", "0", "offsets.topic.num.partitions", "5", "transaction.state.log.num.partitions", "5"));
        all.putAll(settings);
        Broker broker = new Broker(new BrokerEnvironment(BrokerConfig.of(all), platform, () -> store,
                () -> Optional.ofNullable(members), null));
        try {
            startAllStages(broker, users);
        } catch (RuntimeException | Error e) {
            broker.close();
            throw e;
        }
        return new EmbeddedBroker(broker);
    }

    /** Does what the singleton beans do in an application server. The only user is the administrator {@code anna}. */
    public static void startAllStages(Broker broker) {
        startAllStages(broker, InMemoryAccessStore.withAdministrator("anna"));
    }

    /** @param users the brokers of a cluster may share them */
    public static void startAllStages(Broker broker, InMemoryAccessStore users) {
        broker.openLogs();
        broker.lead();
        broker.coordinate();
        broker.coordinateTransactions();
        broker.keepHouse();
        broker.admit(users, "/milena/");
        try {
            broker.listen();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        Properties properties = new Properties();
        properties.put("bootstrap.servers", bootstrap());
        for (int i = 0; i < more.length; i += 2) {
            properties.put(more[i], more[i + 1]);
        }
        return properties;
    }

    /** Waits until {@code read_committed} consumers see the outcome of every ended transaction: markers follow the response to a commit. */
    public void awaitMarkers() {
        ListTransactionsOptions ending = new ListTransactionsOptions()
                .filterStates(List.of(TransactionState.PREPARE_COMMIT, TransactionState.PREPARE_ABORT));
        try (Admin admin = Admin.create(properties())) {
            Wait.forValue("the markers of all ended transactions", () -> admin.listTransactions(ending).all().get(), Collection::isEmpty);
        }
    }

    @Override
    public void close() {
        broker.close();
    }
}
