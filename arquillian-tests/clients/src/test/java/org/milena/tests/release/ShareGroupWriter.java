package org.milena.tests.release;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Leaves a share group with accepted, rejected and released records, after {@link ReleaseWriter} has run. Argument: the address of a broker. */
public final class ShareGroupWriter {

    private static final long START_OFFSET = 2490;
    private static final Map<Long, AcknowledgeType> COMPLETED = Map.of(2490L, AcknowledgeType.ACCEPT, 2491L, AcknowledgeType.ACCEPT,
            2493L, AcknowledgeType.REJECT, 2495L, AcknowledgeType.ACCEPT);

    private ShareGroupWriter() {
    }

    public static void main(String[] arguments) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", arguments[0]))) {
            admin.alterShareGroupOffsets("queue", Map.of(new TopicPartition("segmented", 0), START_OFFSET)).all().get();
        }
        try (KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(Map.of("bootstrap.servers", arguments[0], "group.id", "queue",
                "share.acknowledgement.mode", "explicit"), new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of("segmented"));
            ConsumerRecords<String, String> records = member.poll(Duration.ofMinutes(2));
            if (records.count() != Released.SEGMENTED_RECORDS - START_OFFSET) {
                throw new IllegalStateException("The first poll returned " + records.count() + " records");
            }
            records.forEach(record -> member.acknowledge(record, COMPLETED.getOrDefault(record.offset(), AcknowledgeType.RELEASE)));
            member.commitSync().values().forEach(result -> result.ifPresent(failure -> {
                throw failure;
            }));
        }
    }
}
