package org.milena.broker.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.Wait;

/** The lag that the alert rules use, on a transactional topic with one partition at the groups' coordinator and one at another broker. */
class ReadableLagTest {

    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    @TempDir
    Path dir;

    private final InMemoryMetadataStore store = new InMemoryMetadataStore();

    @Test
    void markersAndAbortedRecordsAloneAreNoLag() throws Exception {
        try (EmbeddedBroker one = member(1); EmbeddedBroker two = member(2); Admin admin = Admin.create(one.properties());
             var producer = new KafkaProducer<>(one.properties("transactional.id", "shop"), new StringSerializer(), new StringSerializer())) {
            List<EmbeddedBroker> brokers = List.of(one, two);
            Wait.until("both brokers are active", () -> brokers.stream().allMatch(each -> each.broker().metadata().image().brokers().size() == 2));
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1), 1, List.of(2))))).all().get();
            producer.initTransactions();
            begin(producer);
            producer.commitTransaction();
            admin.alterConsumerGroupOffsets("billing", Map.of(FIRST, new OffsetAndMetadata(1), SECOND, new OffsetAndMetadata(1))).all().get();
            admin.alterShareGroupOffsets("workers", Map.of(FIRST, 1L, SECOND, 1L)).all().get();
            awaitLag(brokers, 2, 0);

            begin(producer);
            awaitLag(brokers, 3, 2);
            producer.abortTransaction();
            awaitLag(brokers, 4, 0);

            begin(producer);
            producer.commitTransaction();
            for (int scrape = 0; scrape < 3; scrape++) {
                awaitLag(brokers, 6, 5);
            }
        }
    }

    private static void begin(KafkaProducer<String, String> producer) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", 0, null, "a"));
        producer.send(new ProducerRecord<>("orders", 1, null, "b"));
        producer.flush();
    }

    private static void awaitLag(List<EmbeddedBroker> brokers, long highWatermark, double lag) {
        brokers.forEach(each -> Wait.until("the high watermark",
                () -> each.broker().replicas().led("orders", brokers.indexOf(each)).highWatermark() == highWatermark));
        Wait.forValue("a lag of " + lag, () -> {
            ByteArrayOutputStream text = new ByteArrayOutputStream();
            for (EmbeddedBroker each : brokers) {
                each.broker().metrics().scrape(text, null);
            }
            return text.toString(UTF_8).lines().filter(line -> line.matches("(kafka_consumergroup|milena_share_group)_lag\\{.*"))
                    .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ')))).toList();
        }, List.of(lag, lag, lag, lag)::equals);
    }

    private EmbeddedBroker member(int id) {
        return EmbeddedBroker.startMember(dir.resolve("broker-" + id), store.forAnother(), Map.of("node.id", Integer.toString(id),
                "offsets.topic.replication.factor", "1", "transaction.state.log.replication.factor", "1", "transaction.state.log.min.isr", "1"));
    }
}
