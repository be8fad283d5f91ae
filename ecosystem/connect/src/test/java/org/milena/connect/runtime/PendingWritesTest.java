package org.milena.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.util.ConnectorTaskId;
import org.junit.jupiter.api.Test;

/** A task counts as blocked only while one topic acknowledges nothing. */
class PendingWritesTest {
    private static final ConnectorTaskId TASK = new ConnectorTaskId("pending", 1);

    private final AtomicLong nanos = new AtomicLong();
    private final PendingWrites writes = new PendingWrites(nanos::get);

    @Test
    void namesTheTopicThatMakesNoProgress() throws InterruptedException {
        try (writes) {
            writes.configure(Map.of());
            Thread task = new Thread(() -> Stream.of("busy", "busy", "missing").forEach(topic -> writes.onSend(new ProducerRecord<>(topic, null))),
                "task-thread-pending-1");
            task.start();
            task.join();
            assertThat(PendingWrites.blocked(TASK)).isEmpty();

            nanos.addAndGet(PendingWrites.BLOCKED_AFTER.toNanos());
            acknowledge("busy");
            assertThat(PendingWrites.blocked(TASK)).map(PendingWrites.Blocked::topic).contains("missing");
            assertThat(PendingWrites.blocked(new ConnectorTaskId("pending", 0))).isEmpty();
            acknowledge("missing");
            assertThat(PendingWrites.blocked(TASK)).isEmpty();

            nanos.addAndGet(PendingWrites.BLOCKED_AFTER.toNanos());
            assertThat(PendingWrites.blocked(TASK)).map(PendingWrites.Blocked::topic).contains("busy");
        }
        assertThat(PendingWrites.blocked(TASK)).isEmpty();
    }

    private void acknowledge(String topic) {
        writes.onAcknowledgement(new RecordMetadata(new TopicPartition(topic, 0), 0, 0, 0, 0, 0), null);
    }
}
