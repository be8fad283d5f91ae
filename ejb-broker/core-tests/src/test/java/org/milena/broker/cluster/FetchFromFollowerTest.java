package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.config.Proves;
import org.milena.broker.replication.TopicCounters;
import org.milena.testing.Wait;

/** Tests that Kafka's consumer reads from the replica in its own rack (KIP-392). */
class FetchFromFollowerTest {

    private static final TopicPartition LED_BY_BROKER_1 = new TopicPartition("orders", 0);

    private Brokers brokers;

    @Test
    @Proves("replica.selector.class")
    void aConsumerReadsCommittedRecordsInItsRackAndFallsBackToTheLeader(@TempDir Path dir) throws Exception {
        try (Brokers cluster = new Brokers(dir, id -> Map.of("broker.rack", "rack-" + id,
                "replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector"));
                KafkaProducer<String, String> producer = new KafkaProducer<>(cluster.properties("transactional.id", "shop"), new StringSerializer(),
                        new StringSerializer())) {
            brokers = cluster;
            brokers.createTopic("orders");
            brokers.awaitInSync();
            producer.initTransactions();
            write(producer, "aborted").abortTransaction();
            write(producer, "first").commitTransaction();
            try (KafkaConsumer<String, String> inRack = consumer("rack-2"); KafkaConsumer<String, String> noRack = consumer("nowhere")) {
                assertThat(poll(inRack)).containsExactly("first");
                write(producer, "second").commitTransaction();
                assertThat(poll(inRack)).containsExactly("second");
                assertThat(bytesOut(2)).isPositive();
                assertThat(bytesOut(3)).isZero();

                long sent = bytesOut(2);
                assertThat(poll(noRack)).startsWith("first");
                assertThat(bytesOut(2)).as("no replica is in that rack").isEqualTo(sent);

                brokers.stop(2);
                write(producer, "third").commitTransaction();
                assertThat(poll(inRack)).containsExactly("third");
            }
        }
    }

    private static KafkaProducer<String, String> write(KafkaProducer<String, String> producer, String value) throws Exception {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(LED_BY_BROKER_1.topic(), LED_BY_BROKER_1.partition(), null, value)).get();
        return producer;
    }

    private KafkaConsumer<String, String> consumer(String rack) {
        KafkaConsumer<String, String> consumer = new KafkaConsumer<>(brokers.properties("client.rack", rack, "isolation.level", "read_committed",
                "auto.offset.reset", "none"), new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(LED_BY_BROKER_1));
        consumer.seek(LED_BY_BROKER_1, 0);
        return consumer;
    }

    private static List<String> poll(KafkaConsumer<String, String> consumer) throws InterruptedException {
        List<String> values = new ArrayList<>();
        Wait.until("a record comes", () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            return !values.isEmpty();
        });
        return values;
    }

    /** Brokers 2 and 3 lead other partitions of the topic, which are empty. */
    private long bytesOut(int id) {
        return brokers.broker(id).broker().replicas().traffic().topics().getOrDefault("orders", TopicCounters.Sums.ZERO).bytesOut();
    }
}
