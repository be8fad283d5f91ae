package org.milena.broker.testing;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.time.BrokerClock;

/**
 * A standalone broker with tiered storage, for the tests of its readers. While downloads are held, the broker's monotonic clock stands still, so
 * a slow machine does not turn them into errors.
 */
public final class TieredFixture implements AutoCloseable {

    /** Ten such values fill a segment. */
    public static final int VALUE_BYTES = 100_000;
    /** The broker repeats a failed download after this time. */
    private static final long RETRY_MS = 1_000;

    private final PausingClock clock = new PausingClock();
    private final EmbeddedBroker broker;
    private final Admin admin;
    private final KafkaProducer<String, String> producer;

    /** @param configs of the broker, as keys and values in turn */
    public TieredFixture(Path dir, String... configs) {
        broker = EmbeddedBroker.start(dir.resolve("data"), new InMemoryMetadataStore(), Tiering.brokerConfigs(dir.resolve("bucket"), configs),
                Thread::new, clock);
        admin = Admin.create(broker.properties());
        producer = new KafkaProducer<>(broker.properties("linger.ms", "0"), new StringSerializer(), new StringSerializer());
    }

    public EmbeddedBroker broker() {
        return broker;
    }

    public Admin admin() {
        return admin;
    }

    /** Creates a tiered topic with one partition. */
    public TopicPartition create(String topic, String... configs) throws ExecutionException, InterruptedException {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(Tiering.topicConfigs(configs)))).all().get();
        return new TopicPartition(topic, 0);
    }

    /** Turns on tiered storage for a topic that exists. */
    public void tier(String topic) throws ExecutionException, InterruptedException {
        configure(new ConfigResource(ConfigResource.Type.TOPIC, topic), Tiering.topicConfigs());
    }

    public void configure(ConfigResource resource, Map<String, String> configs) throws ExecutionException, InterruptedException {
        admin.incrementalAlterConfigs(Map.of(resource, configs.entrySet().stream()
                .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET)).toList())).all().get();
    }

    /** Appends large records, one per batch, and waits until only the last few are local. Returns the local start offset. */
    public long offload(TopicPartition partition, int records) throws ExecutionException, InterruptedException {
        for (int i = 0; i < records; i++) {
            send(partition, null, value(i));
        }
        return Tiering.awaitOffloaded(broker, partition);
    }

    /** @param timestamp null for the current time */
    public long send(TopicPartition partition, Long timestamp, String value) throws ExecutionException, InterruptedException {
        return producer.send(new ProducerRecord<>(partition.topic(), partition.partition(), timestamp, null, value)).get().offset();
    }

    /** A JSON object of {@value #VALUE_BYTES} bytes whose member {@code id} is this number. */
    public static String value(int id) {
        String start = "{\"id\":" + id + ",\"fill\":\"";
        return start + "x".repeat(VALUE_BYTES - start.length() - 2) + "\"}";
    }

    public static int id(String value) {
        return Integer.parseInt(value.substring(value.indexOf(':') + 1, value.indexOf(',')));
    }

    public static int id(byte[] value) {
        return id(new String(value, StandardCharsets.UTF_8));
    }

    public void holdDownloads() {
        clock.pause();
        broker.bucket().holdDownloads();
    }

    public void failDownloads() {
        clock.resume();
        broker.bucket().failDownloads();
    }

    /** Ends either fault, and the broker's backoff. */
    public void recover() {
        broker.bucket().recover();
        clock.resume();
        clock.skip(RETRY_MS);
    }

    @Override
    public void close() {
        recover();
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        broker.close();
    }

    /** The wall clock is the system's. */
    private static final class PausingClock implements BrokerClock {

        private long aheadNanos;
        private boolean paused;
        private long pausedNanos;

        synchronized void pause() {
            pausedNanos = nanoTime();
            paused = true;
        }

        synchronized void resume() {
            aheadNanos = paused ? pausedNanos - System.nanoTime() : aheadNanos;
            paused = false;
        }

        synchronized void skip(long milliseconds) {
            aheadNanos += TimeUnit.MILLISECONDS.toNanos(milliseconds);
        }

        @Override
        public long millis() {
            return System.currentTimeMillis();
        }

        @Override
        public synchronized long nanoTime() {
            return paused ? pausedNanos : System.nanoTime() + aheadNanos;
        }
    }
}
