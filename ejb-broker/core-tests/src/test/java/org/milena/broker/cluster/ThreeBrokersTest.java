package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.Wait;

/** Tests three embedded brokers with Kafka's own clients: no record is lost when one broker stops. */
class ThreeBrokersTest {

    @TempDir
    Path dir;

    @Test
    void producersAndConsumersContinueWhenALeaderStops() throws Exception {
        try (Brokers brokers = new Brokers(dir)) {
            brokers.createTopic("orders");
            Set<String> acknowledged = new HashSet<>();
            try (KafkaProducer<String, String> producer =
                    new KafkaProducer<>(brokers.properties("linger.ms", "5"), new StringSerializer(), new StringSerializer())) {
                send(producer, 0, 1000, acknowledged);
                int stopped = brokers.awaitLeader("orders", 0);
                brokers.stop(stopped);
                send(producer, 1000, 2000, acknowledged);
                brokers.start(stopped);
                send(producer, 2000, 3000, acknowledged);
            }
            assertThat(consume(brokers, 3000)).containsExactlyInAnyOrderElementsOf(acknowledged);
        }
    }

    private static void send(KafkaProducer<String, String> producer, int from, int to, Set<String> acknowledged) throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = from; i < to; i++) {
            sent.add(producer.send(new ProducerRecord<>("orders", "k" + i, "v" + i)));
        }
        for (int i = from; i < to; i++) {
            sent.get(i - from).get(Brokers.TIMEOUT_S, TimeUnit.SECONDS);
            acknowledged.add("v" + i);
        }
    }

    private static List<String> consume(Brokers brokers, int count) throws InterruptedException {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(brokers.properties("group.id", "g", "auto.offset.reset", "earliest"),
                new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("orders"));
            Wait.until(count + " records", () -> {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
                return values.size() >= count;
            });
        }
        return values;
    }
}
