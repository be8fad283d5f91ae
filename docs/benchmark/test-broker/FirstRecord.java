import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The client code of both sides of test-broker.sh: it produces a record and consumes it in a group, with the clients' default configs. */
final class FirstRecord {

    static final String TOPIC = "first";

    private FirstRecord() {
    }

    /** Prints the milliseconds from {@code launchedAt} until the broker ran, and until the record was consumed. */
    static void measure(long launchedAt, String bootstrapServers) throws Exception {
        long started = System.currentTimeMillis();
        Map<String, Object> producerConfigs = Map.of("bootstrap.servers", bootstrapServers);
        Map<String, Object> consumerConfigs = Map.of("bootstrap.servers", bootstrapServers, "group.id", "first", "auto.offset.reset", "earliest");
        try (var producer = new KafkaProducer<>(producerConfigs, new StringSerializer(), new StringSerializer());
             var consumer = new KafkaConsumer<>(consumerConfigs, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>(TOPIC, "hello")).get();
            consumer.subscribe(List.of(TOPIC));
            if (!consumer.poll(Duration.ofMinutes(1)).iterator().next().value().equals("hello")) {
                throw new IllegalStateException("Another record was consumed");
            }
            System.out.println("result " + (started - launchedAt) + " " + (System.currentTimeMillis() - launchedAt));
        }
    }
}
