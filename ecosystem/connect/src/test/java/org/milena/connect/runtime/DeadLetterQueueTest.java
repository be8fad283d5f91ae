package org.milena.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.connect.testing.TestWorker;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** A sink passes a failed record only after its dead letter is written. */
@SecondTier
class DeadLetterQueueTest {
    private final long began = System.currentTimeMillis();
    private final long produced = began - Duration.ofDays(1).toMillis();

    @Test
    void aRefusedDeadLetterFailsTheTaskAndLargeOnesArriveAfterItsRestart(@TempDir Path directory) throws Exception {
        byte[] largest = new byte[1_048_588 - 72];
        new Random(1).nextBytes(largest);
        try (EmbeddedBroker broker = EmbeddedBroker.start(directory.resolve("broker")); Admin admin = Admin.create(broker.properties());
             TestWorker worker = TestWorker.beside(broker, directory, Map.of()).awaitRunning()) {
            admin.createTopics(List.of(new NewTopic("dead", 1, (short) 1).configs(Map.of("max.message.bytes", "1000")))).all().get();
            send(broker, "none", largest);
            send(broker, "zstd", new byte[2_000_000]);
            worker.put("orders", Map.of("connector.class", "FileStreamSink", "topics", "orders", "file", directory.resolve("orders").toString(),
                "errors.tolerance", "all", "errors.deadletterqueue.topic.name", "dead", "errors.deadletterqueue.context.headers.enable", "true"));
            assertThat(worker.awaitTasks("orders", "FAILED").toString()).contains("offset 0 of orders-0 cannot be written to the dead-letter topic");

            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "dead"),
                List.of(new AlterConfigOp(new ConfigEntry("max.message.bytes", null), AlterConfigOp.OpType.DELETE)))).all().get();
            Wait.until("the restart", () -> worker.send("POST", "/connectors/orders/tasks/0/restart", null).status() == 204);
            assertThat(letters(broker)).allSatisfy(letter -> {
                assertThat(letter.timestamp()).isGreaterThanOrEqualTo(began);
                assertThat(letter.headers().lastHeader("milena.dead-letter.timestamp").value()).asString().isEqualTo(Long.toString(produced));
                assertThat(letter.headers().lastHeader("__connect.errors.stage").value()).asString().isEqualTo("VALUE_CONVERTER");
            }).map(letter -> letter.value().length).startsWith(largest.length, 2_000_000);
        }
    }

    private void send(EmbeddedBroker broker, String codec, byte[] value) throws Exception {
        try (var producer = new KafkaProducer<>(broker.properties("compression.type", codec, "max.request.size", "3000000"),
            new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("orders", 0, produced, null, value)).get();
        }
    }

    private static List<ConsumerRecord<byte[], byte[]>> letters(EmbeddedBroker broker) {
        List<ConsumerRecord<byte[], byte[]>> letters = new ArrayList<>();
        try (var consumer = new KafkaConsumer<>(broker.properties("auto.offset.reset", "earliest", "fetch.max.wait.ms", "10"),
            new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition("dead", 0)));
            Wait.until("two dead letters", () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(letters::add);
                return letters.size() >= 2;
            });
        }
        return letters;
    }
}
