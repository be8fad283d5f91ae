package org.milena.test;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.milena.cdi.ReceivedRecord;
import org.milena.cdi.RecordPosition;
import org.milena.cdi.Sender;
import org.milena.test.bridge.RunningBroker;

/**
 * A real broker and schema registry in this JVM, on free loopback ports and in a temporary directory. Any Kafka client can connect to it.
 * {@link MilenaTest} injects one; without JUnit, use {@link #start} or {@link #shared}. Thread-safe.
 *
 * <p>Its methods convert keys and values as a {@link Sender} does, except that they refuse Avro and Protobuf classes; {@link #with} changes
 * that. If the broker refuses a request, they throw an unchecked exception with its message.
 */
public final class TestBroker implements AutoCloseable {

    private static TestBroker shared;

    private final DataDirectory directory;
    private final RunningBroker running;
    private final boolean closeable;
    private final AtomicBoolean closed;
    private final Formats formats;

    private TestBroker(Map<String, String> configs, boolean closeable) {
        this.closeable = closeable;
        closed = new AtomicBoolean();
        formats = Formats.DEFAULT;
        directory = new DataDirectory();
        try {
            running = BrokerLauncher.start(directory.path(), configs);
        } catch (RuntimeException | Error e) {
            directory.close();
            throw e;
        }
    }

    private TestBroker(TestBroker same, Formats formats) {
        this.directory = same.directory;
        this.running = same.running;
        this.closeable = same.closeable;
        this.closed = same.closed;
        this.formats = formats;
    }

    /** Starts a broker, which the caller closes. */
    public static TestBroker start() {
        return start(Map.of());
    }

    /**
     * Starts a broker with Kafka's broker configs, such as {@code num.partitions}. The caller closes it.
     *
     * @throws IllegalArgumentException if a config is unknown or invalid
     */
    public static TestBroker start(Map<String, String> configs) {
        return new TestBroker(Map.copyOf(configs), true);
    }

    /** Returns the broker that all tests of this JVM share. The first call starts it, and it runs until the JVM ends. */
    public static synchronized TestBroker shared() {
        if (shared == null) {
            shared = new TestBroker(Map.of(), false);
        }
        return shared;
    }

    /** Returns the same broker, whose methods convert keys and values in other formats. Closing either closes both. */
    public TestBroker with(Formats otherFormats) {
        return new TestBroker(this, Objects.requireNonNull(otherFormats, "formats"));
    }

    Formats formats() {
        return formats;
    }

    RunningBroker running() {
        if (closed.get()) {
            throw new IllegalStateException("The test broker is closed");
        }
        return running;
    }

    /** The address of the first listener, as {@code host:port}. */
    public String bootstrapServers() {
        return running().bootstrapServers();
    }

    /** The URL of the schema registry's REST API, which needs no login. */
    public String schemaRegistryUrl() {
        return running().schemaRegistryUrl();
    }

    /**
     * Returns new properties for a producer, a consumer or an admin client. Besides the two addresses, they shorten the clients' backoffs and
     * fetch waits.
     */
    public Properties clientProperties() {
        Properties properties = new Properties();
        properties.putAll(Map.of("bootstrap.servers", bootstrapServers(), "schema.registry.url", schemaRegistryUrl(), "fetch.max.wait.ms", "50",
                "retry.backoff.ms", "20"));
        return properties;
    }

    /** Returns the addresses under the names that Spring Boot and Milena's connector read. The JUnit extensions set them as system properties. */
    public Map<String, String> applicationProperties() {
        return Map.of("spring.kafka.bootstrap-servers", bootstrapServers(), "spring.kafka.properties.schema.registry.url", schemaRegistryUrl(),
                "milena.connector.bootstrap.servers", bootstrapServers(), "milena.connector.schema.registry.url", schemaRegistryUrl());
    }

    /** Creates a topic, which must not exist. */
    public void createTopic(String topic, int partitions) {
        createTopic(topic, partitions, Map.of());
    }

    /** Creates a topic with topic configs, such as {@code cleanup.policy}. */
    public void createTopic(String topic, int partitions, Map<String, String> configs) {
        running().createTopic(Objects.requireNonNull(topic, "topic"), partitions, configs);
    }

    /** Deletes a topic with its records. */
    public void deleteTopic(String topic) {
        running().deleteTopic(Objects.requireNonNull(topic, "topic"));
    }

    /** Sets configs of a share group, which need not exist. Without {@code share.auto.offset.reset=earliest}, a new group skips earlier records. */
    public void configureShareGroup(String group, Map<String, String> configs) {
        running().configureShareGroup(Objects.requireNonNull(group, "group"), configs);
    }

    /** Returns a sender for a bean under test, or for records with headers. It takes no part in transactions. */
    public <V> Sender<V> sender(String topic) {
        return new BrokerSender<>(this, Objects.requireNonNull(topic, "topic"));
    }

    /** Sends a record, and creates the topic if the broker does that automatically. Key and value may be null. */
    public RecordPosition send(String topic, Object key, Object value) {
        return sender(topic).send(key, value);
    }

    /** Returns a reader that starts at the beginning of a topic. */
    public <K, V> TopicReader<K, V> reader(String topic, Class<K> keyType, Class<V> valueType) {
        return new TopicReader<>(this, Objects.requireNonNull(topic, "topic"), keyType, valueType);
    }

    /**
     * Waits up to 30 seconds for the first {@code count} committed records of a topic. A {@link #reader} offers more.
     *
     * @throws AssertionError if fewer arrive in time. Its message lists those that did
     */
    public <V> List<ReceivedRecord<String, V>> awaitRecords(String topic, int count, Class<V> valueType) {
        return reader(topic, String.class, valueType).await(count);
    }

    /** As {@link #awaitRecords}, but returns only the values, with null for a tombstone. */
    public <V> List<V> awaitValues(String topic, int count, Class<V> valueType) {
        return awaitRecords(topic, count, valueType).stream().map(ReceivedRecord::value).toList();
    }

    /** Stops the broker, waits for its threads and deletes its directory. Has no effect on the {@link #shared} broker, or a second time. */
    @Override
    public void close() {
        if (closeable && closed.compareAndSet(false, true)) {
            try (directory) {
                running.close();
            }
        }
    }
}
