package org.milena.sql.engine.drop;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Properties;
import org.apache.flink.kafka.shaded.org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.milena.common.DeadLetterHeaders;
import org.milena.sql.engine.catalog.Connection;
import org.milena.sql.engine.catalog.TableProblem;

/**
 * Copies rejected records to a topic, with headers that name their origin and the problem. The reader flushes them before each checkpoint, so a
 * record is written at least once. The producer is created for the first record.
 *
 * <p>Dead letters are compressed, because a record may have fitted into its own topic only in compressed form.
 */
public final class DeadLetters implements AutoCloseable {

    private static final int BUFFER_BYTES = 16 << 20;
    /** A problem may quote the record, and the broker allows only so much for the added headers. */
    private static final int MAX_PROBLEM_CHARS = 4_000;
    /** A larger record is sent in a batch of its own, which is the condition for that allowance. */
    private static final int MAX_BATCHED_BYTES = 16 << 10;

    private final Connection connection;
    private final String topic;
    private Producer<byte[], byte[]> producer;
    private volatile Exception failure;

    public DeadLetters(Connection connection, String topic) {
        this.connection = connection;
        this.topic = topic;
    }

    void add(ConsumerRecord<byte[], byte[]> record, String problem) {
        ProducerRecord<byte[], byte[]> letter = new ProducerRecord<>(topic, record.key(), record.value());
        record.headers().forEach(header -> letter.headers().add(header.key(), header.value()));
        addProblem(letter, problem);
        addHeader(letter, "topic", record.topic());
        addHeader(letter, "partition", record.partition());
        addHeader(letter, "offset", record.offset());
        addHeader(letter, "timestamp", record.timestamp());
        letter.headers().add(DeadLetterHeaders.TIMESTAMP, Long.toString(record.timestamp()).getBytes(StandardCharsets.UTF_8));
        send(letter);
        if (record.serializedKeySize() + record.serializedValueSize() > MAX_BATCHED_BYTES) {
            producer.flush();
        }
        checkFailure();
    }

    /** Writes a row whose source record is not known, and waits until it is written. */
    void writeRow(String json, String problem) {
        ProducerRecord<byte[], byte[]> letter = new ProducerRecord<>(topic, json.getBytes(StandardCharsets.UTF_8));
        addProblem(letter, problem);
        send(letter);
        flush();
    }

    private void send(ProducerRecord<byte[], byte[]> letter) {
        if (producer == null) {
            Properties properties = connection.properties();
            properties.put("buffer.memory", BUFFER_BYTES);
            properties.put("max.request.size", BUFFER_BYTES); // The topic's own limit decides.
            properties.put("compression.type", "gzip");
            properties.put("enable.metrics.push", "false");
            producer = new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer());
        }
        producer.send(letter, (metadata, exception) -> {
            if (exception != null) {
                failure = exception;
            }
        });
    }

    private static void addProblem(ProducerRecord<byte[], byte[]> letter, String problem) {
        addHeader(letter, "error", problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_CHARS)));
    }

    private static void addHeader(ProducerRecord<byte[], byte[]> letter, String name, Object value) {
        letter.headers().add(DeadLetterHeaders.SQL_PREFIX + name, value.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Waits until all records are written, and fails if one was not. */
    public void flush() {
        if (producer != null) {
            producer.flush();
            checkFailure();
        }
    }

    private void checkFailure() {
        if (failure != null) {
            String message = "A record cannot be written to the dead-letter topic " + topic + ": " + failure.getMessage();
            throw failure instanceof RetriableException ? new KafkaException(message, failure) : new TableProblem(message);
        }
    }

    @Override
    public void close() {
        if (producer != null) {
            producer.close(Duration.ZERO);
        }
    }
}
