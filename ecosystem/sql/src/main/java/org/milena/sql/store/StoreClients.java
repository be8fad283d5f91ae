package org.milena.sql.store;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.service.ClientAccess;
import org.milena.service.ServiceKind;

/** The store's topic, and the Kafka clients for it with the service's own login. Thread-safe. Failures are {@link KafkaException}s. */
final class StoreClients implements AutoCloseable {

    static final String TOPIC = ServiceKind.SQL.internalPrefix() + "-queries";
    static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    static final int TIMEOUT_MS = 30_000;
    static final int MAX_RECORD_BYTES = 4 << 20;

    private static final String ACTIVE = ServiceKind.SQL.internalPrefix() + "-active";
    private static final int REQUEST_TIMEOUT_MS = 15_000;

    private final ClientAccess access;
    private final Admin admin;
    private KafkaProducer<String, byte[]> producer;
    private boolean closed;

    StoreClients(ClientAccess access) {
        this.access = access;
        admin = Admin.create(config("admin", Map.of("default.api.timeout.ms", REQUEST_TIMEOUT_MS)));
    }

    boolean uses(ClientAccess other) {
        return access.properties().equals(other.properties()) && access.restoredPoint().equals(other.restoredPoint());
    }

    /** Null if the cluster was never restored. */
    String restoredPoint() {
        return access.restoredPoint().orElse(null);
    }

    Future<TopicDescription> describe() {
        return admin.describeTopics(List.of(TOPIC)).topicNameValues().get(TOPIC);
    }

    /** Waits for the result of {@link #describe}, and returns the topic's id if it exists. */
    static Optional<Uuid> topicId(Future<TopicDescription> description) {
        try {
            return Optional.of(await(description).topicId());
        } catch (UnknownTopicOrPartitionException e) {
            return Optional.empty();
        }
    }

    /** Segments are small because the active server writes figures every few seconds, and every start reads what is not compacted yet. */
    void createTopic(short replicationFactor) {
        NewTopic topic = new NewTopic(TOPIC, Optional.of(1), Optional.of(replicationFactor).filter(factor -> factor > 0))
                .configs(Map.of("cleanup.policy", "compact", "segment.bytes", String.valueOf(2 * MAX_RECORD_BYTES),
                        "max.message.bytes", String.valueOf(MAX_RECORD_BYTES)));
        try {
            await(admin.createTopics(List.of(topic)).all());
        } catch (TopicExistsException e) {
            return; // another server was faster
        }
    }

    void requireCompacted() {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        String policy = await(admin.describeConfigs(List.of(topic)).all()).get(topic).get("cleanup.policy").value();
        if (!"compact".equals(policy)) {
            throw new KafkaException("The topic " + TOPIC + " has cleanup.policy=" + policy + ", which would delete queries. Set it to compact.");
        }
    }

    Set<String> topicNames() {
        return await(admin.listTopics().names());
    }

    Map<String, String> topicIds(Collection<String> topics) {
        Map<String, String> ids = new HashMap<>();
        admin.describeTopics(Set.copyOf(topics)).topicNameValues()
                .forEach((name, description) -> topicId(description).ifPresent(id -> ids.put(name, id.toString())));
        return ids;
    }

    long endOffset(IsolationLevel isolation) {
        return await(admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()), new ListOffsetsOptions(isolation)).partitionResult(PARTITION))
                .offset();
    }

    KafkaConsumer<String, byte[]> newReader() {
        return consumer("reader", Map.of("isolation.level", "read_committed"));
    }

    /** The member is static, so that a server that restarts after a crash need not wait for its former session to expire. */
    KafkaConsumer<String, byte[]> newMember(String serverId) {
        return consumer("election", Map.of("group.id", ACTIVE, "group.instance.id", serverId, "group.protocol", "classic",
                "partition.assignment.strategy", CooperativeStickyAssignor.class.getName(), "session.timeout.ms", TIMEOUT_MS,
                "heartbeat.interval.ms", 1000));
    }

    /** Transactions time out soon, because an open one hides all later records from the readers. */
    KafkaProducer<String, byte[]> newFencedProducer() {
        return producer("active", Map.of("transactional.id", ACTIVE, "transaction.timeout.ms", TIMEOUT_MS));
    }

    /** The producer for users' requests. */
    synchronized KafkaProducer<String, byte[]> producer() {
        if (closed) {
            throw new KafkaException("The connection to the broker is being replaced.");
        }
        if (producer == null) {
            producer = producer("requests", Map.of());
        }
        return producer;
    }

    private KafkaConsumer<String, byte[]> consumer(String role, Map<String, Object> own) {
        Map<String, Object> config = config(role, own);
        config.putAll(Map.of("enable.auto.commit", false, "allow.auto.create.topics", false, "auto.offset.reset", "earliest"));
        return new KafkaConsumer<>(config, new StringDeserializer(), new ByteArrayDeserializer());
    }

    private KafkaProducer<String, byte[]> producer(String role, Map<String, Object> own) {
        Map<String, Object> config = config(role, own);
        config.putAll(Map.of("linger.ms", 0, "max.block.ms", TIMEOUT_MS, "delivery.timeout.ms", TIMEOUT_MS, "compression.type", "gzip",
                "max.request.size", MAX_RECORD_BYTES, "buffer.memory", 2L * MAX_RECORD_BYTES));
        return new KafkaProducer<>(config, new StringSerializer(), new ByteArraySerializer());
    }

    private Map<String, Object> config(String role, Map<String, Object> own) {
        Map<String, Object> config = new HashMap<>(access.properties());
        config.putAll(Map.of("client.id", "milena-sql-" + role, "metric.reporters", "", "enable.metrics.push", false,
                "request.timeout.ms", REQUEST_TIMEOUT_MS, "reconnect.backoff.max.ms", 3000));
        config.putAll(own);
        return config;
    }

    /** Every future of the clients completes within their own timeouts. */
    static <T> T await(Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e.getCause());
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (producer != null) {
                producer.close(Duration.ofSeconds(1));
            }
        } finally {
            admin.close(Duration.ofMillis(100));
        }
    }
}
