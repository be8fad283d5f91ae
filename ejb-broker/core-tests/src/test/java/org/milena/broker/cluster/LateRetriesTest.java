package org.milena.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/** Tests Kafka's producer when it writes to a new leader while five of its requests to the old leader are still in flight. */
class LateRetriesTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final String UNANSWERED = "an order that is not answered";

    @Test
    void batchesRetriedAfterLaterBatchesAreAcknowledgedWithTheirOriginalOffsets(@TempDir Path dir) throws Exception {
        int port = Ports.reserve();
        try (ResponseDroppingProxy proxy = new ResponseDroppingProxy(port, UNANSWERED);
                Brokers brokers = new Brokers(dir, id -> id != 1 ? Map.of()
                        : Map.of("listeners", "PLAINTEXT://127.0.0.1:" + port, "advertised.listeners", "PLAINTEXT://127.0.0.1:" + proxy.port()));
                KafkaProducer<String, String> producer = new KafkaProducer<>(brokers.properties("batch.size", "1", "metadata.max.age.ms", "100",
                        "enable.metrics.push", "false", "request.timeout.ms", "100000"), new StringSerializer(), new StringSerializer())) {
            brokers.createTopic(PARTITION.topic());
            brokers.awaitInSync();
            assertThat(offsets(send(producer, 1, "first"))).containsExactly(0L);
            producer.send(new ProducerRecord<>(PARTITION.topic(), 1, null, "opens another connection to ask for metadata")).get();

            List<Future<RecordMetadata>> inFlight = send(producer, 5, UNANSWERED);
            Wait.until("the next leader has all five", () -> endOffsetOnBrokerTwo(brokers) == 6);
            electBrokerTwo(brokers);
            assertThat(offsets(send(producer, 10, "later"))).endsWith(15L);
            assertThat(inFlight.get(0)).isNotDone();

            proxy.hangUp();
            assertThat(offsets(inFlight)).containsExactly(1L, 2L, 3L, 4L, 5L);
            assertThat(endOffsetOnBrokerTwo(brokers)).isEqualTo(16);
        }
    }

    private static void electBrokerTwo(Brokers brokers) throws Exception {
        try (Admin admin = Admin.create(brokers.properties())) {
            admin.alterPartitionReassignments(Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(2, 1, 3))))).all().get();
            admin.electLeaders(ElectionType.PREFERRED, Set.of(PARTITION)).partitions().get();
            assertThat(brokers.awaitLeader(PARTITION.topic(), PARTITION.partition())).isEqualTo(2);
        }
        // Waits until the new leader serves requests: after an error, the producer would hold back new batches until the earlier ones complete.
        try (Admin admin = Admin.create(brokers.properties())) {
            admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest())).all().get();
        }
    }

    private static long endOffsetOnBrokerTwo(Brokers brokers) {
        return brokers.broker(2).broker().logs().log(PARTITION).orElseThrow().logEndOffset();
    }

    private static List<Future<RecordMetadata>> send(KafkaProducer<String, String> producer, int batches, String value) {
        return IntStream.range(0, batches)
                .mapToObj(i -> producer.send(new ProducerRecord<>(PARTITION.topic(), PARTITION.partition(), null, value))).toList();
    }

    private static long[] offsets(List<Future<RecordMetadata>> sent) throws Exception {
        long[] offsets = new long[sent.size()];
        for (int i = 0; i < offsets.length; i++) {
            offsets[i] = sent.get(i).get(Brokers.TIMEOUT_S, TimeUnit.SECONDS).offset();
        }
        return offsets;
    }
}
