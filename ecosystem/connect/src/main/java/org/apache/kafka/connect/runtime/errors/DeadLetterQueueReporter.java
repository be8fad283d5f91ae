package org.apache.kafka.connect.runtime.errors;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.SinkConnectorConfig;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.milena.common.DeadLetterHeaders;

/**
 * Writes a sink task's dead letters, in place of Kafka's class of this name, which only logs a failed write and lets the task commit the record's
 * offset. Here the task waits for each dead letter, and fails if the topic refuses it. A dead letter is compressed, and has the current time as its
 * timestamp (decision 54).
 */
public final class DeadLetterQueueReporter implements ErrorReporter<ConsumerRecord<byte[], byte[]>> {
    private static final String CONTEXT_PREFIX = DeadLetterHeaders.CONNECT_PREFIX;
    /** The producer's default {@code buffer.memory}. It applies {@code max.request.size} to a record before compressing it. */
    private static final String MAX_RECORD_BYTES = Integer.toString(32 << 20);
    /** An exception may quote the record. Its message and stack trace together must stay within the broker's allowance of 32 KiB. */
    private static final int MAX_HEADER_BYTES = 15_000;

    private final String topic;
    private final boolean withContext;
    private final ConnectorTaskId task;
    private final ErrorHandlingMetrics metrics;
    private final Producer<byte[], byte[]> producer;

    private DeadLetterQueueReporter(SinkConnectorConfig sink, ConnectorTaskId task, Map<String, Object> overrides, ErrorHandlingMetrics metrics) {
        this.topic = sink.dlqTopicName();
        this.withContext = sink.isDlqContextHeadersEnabled();
        this.task = task;
        this.metrics = metrics;
        Map<String, Object> config = new HashMap<>(overrides);
        config.putIfAbsent(ProducerConfig.COMPRESSION_TYPE_CONFIG, "gzip");
        config.putIfAbsent(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MAX_RECORD_BYTES);
        config.put(ProducerConfig.LINGER_MS_CONFIG, "0");
        this.producer = new KafkaProducer<>(config);
    }

    /** Kafka's {@code Worker} calls this method when it starts a sink task that has a dead-letter topic. */
    public static DeadLetterQueueReporter createAndSetup(Map<String, Object> adminConfig, ConnectorTaskId task, SinkConnectorConfig sink,
                                                         Map<String, Object> producerConfig, ErrorHandlingMetrics metrics) {
        createIfMissing(adminConfig, new NewTopic(sink.dlqTopicName(), 1, sink.dlqTopicReplicationFactor())
            .configs(Map.of(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, MAX_RECORD_BYTES)));
        return new DeadLetterQueueReporter(sink, task, producerConfig, metrics);
    }

    /** An existing topic must not require the right to create it. */
    private static void createIfMissing(Map<String, Object> adminConfig, NewTopic topic) {
        try (Admin admin = Admin.create(adminConfig)) {
            if (!await(admin.listTopics().names()).contains(topic.name())) {
                await(admin.createTopics(List.of(topic)).all());
            }
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof TopicExistsException)) {
                throw new ConnectException("Cannot create the dead-letter topic " + topic.name() + ": " + e.getCause().getMessage(), e.getCause());
            }
        }
    }

    @Override
    public Future<RecordMetadata> report(ProcessingContext<ConsumerRecord<byte[], byte[]>> failure) {
        ConsumerRecord<byte[], byte[]> record = failure.original();
        metrics.recordDeadLetterQueueProduceRequest();
        Future<RecordMetadata> written = producer.send(new ProducerRecord<>(topic, null, record.key(), record.value(), headers(failure)));
        try {
            await(written);
            return written;
        } catch (ExecutionException e) {
            metrics.recordDeadLetterQueueProduceFailed();
            throw new ConnectException("The task stops because offset " + record.offset() + " of " + record.topic() + "-" + record.partition()
                + " cannot be written to the dead-letter topic " + topic + ". Correct that topic's configs or ACLs, and restart the task. Cause: "
                + e.getCause().getMessage(), e.getCause());
        }
    }

    private Headers headers(ProcessingContext<ConsumerRecord<byte[], byte[]>> failure) {
        ConsumerRecord<byte[], byte[]> record = failure.original();
        Headers headers = new RecordHeaders(record.headers().toArray());
        headers.add(DeadLetterHeaders.TIMESTAMP, text(record.timestamp()));
        if (withContext) {
            headers.add(CONTEXT_PREFIX + "topic", text(record.topic()))
                .add(CONTEXT_PREFIX + "partition", text(record.partition()))
                .add(CONTEXT_PREFIX + "offset", text(record.offset()))
                .add(CONTEXT_PREFIX + "connector.name", text(task.connector()))
                .add(CONTEXT_PREFIX + "task.id", text(task.task()))
                .add(CONTEXT_PREFIX + "stage", text(failure.stage().name()))
                .add(CONTEXT_PREFIX + "class.name", text(failure.executingClass().getName()));
        }
        if (withContext && failure.error() != null) {
            headers.add(CONTEXT_PREFIX + "exception.class.name", text(failure.error().getClass().getName()))
                .add(CONTEXT_PREFIX + "exception.message", text(failure.error().getMessage()))
                .add(CONTEXT_PREFIX + "exception.stacktrace", text(Utils.stackTrace(failure.error())));
        }
        return headers;
    }

    /** A character that the limit splits becomes a replacement character, so that the result is valid UTF-8. */
    private static byte[] text(Object value) {
        byte[] utf8 = value == null ? null : Utils.utf8(value.toString());
        return utf8 == null || utf8.length <= MAX_HEADER_BYTES ? utf8 : Utils.utf8(new String(utf8, 0, MAX_HEADER_BYTES, StandardCharsets.UTF_8));
    }

    private static <T> T await(Future<T> result) throws ExecutionException {
        try {
            return result.get();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** A dead letter that is still unsent belongs to a record whose offset is not committed. */
    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
