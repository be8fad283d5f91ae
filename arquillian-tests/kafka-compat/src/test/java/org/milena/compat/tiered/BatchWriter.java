package org.milena.compat.tiered;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Writes batches of {@value #RECORDS} records whose contents depend only on their timestamps. The values are random, so that three batches fill a
 * segment of 1 MiB with and without compression.
 */
final class BatchWriter implements AutoCloseable {

    static final int RECORDS = 5;
    static final int VALUE_BYTES = 60_000;

    final KafkaProducer<String, byte[]> producer;
    private final String topic;

    BatchWriter(Clients clients, String topic, String... configs) {
        this.topic = topic;
        Properties properties = clients.properties(configs);
        properties.put("linger.ms", "60000");
        properties.put("batch.size", "500000");
        producer = new KafkaProducer<>(properties, new StringSerializer(), new ByteArraySerializer());
    }

    /** Writes one batch, whose timestamps rise by 1 from this one. Returns the offset after it. */
    long write(long timestamp) throws Exception {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = 0; i < RECORDS; i++) {
            byte[] value = new byte[VALUE_BYTES];
            new Random(timestamp + i).nextBytes(value);
            ProducerRecord<String, byte[]> record = new ProducerRecord<>(topic, 0, timestamp + i, "key-" + i, value);
            record.headers().add("index", new byte[] {(byte) i});
            sent.add(producer.send(record));
        }
        producer.flush();
        return Clients.get(sent.get(RECORDS - 1)).offset() + 1;
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
