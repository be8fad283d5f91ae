package org.milena.broker.ejb.writers;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Leaves a share group whose records wait for a time, a backoff, a key or an operator, and one that has skipped records. */
public final class WaitingRecordsWriter {

    /** Each becomes a range of the stored state, which needs pages for more than 256. */
    private static final int REMINDERS = 450;
    /** The tests run in 2040, between these times. */
    private static final Instant EARLY = Instant.parse("2039-01-01T00:00:00Z");
    private static final Instant LATE = Instant.parse("2400-01-01T00:00:00Z");
    private static final long RELEASED_OFFSET = 3;

    private final Clients clients;

    private WaitingRecordsWriter(Clients clients) {
        this.clients = clients;
    }

    public static void main(String[] arguments) throws Exception {
        try (Clients clients = new Clients(arguments[0])) {
            WaitingRecordsWriter writer = new WaitingRecordsWriter(clients);
            writer.writeReminders();
            writer.skipRecords();
        }
    }

    /** Of every three records, the first is due at once, the second early and the third late. */
    private void writeReminders() throws Exception {
        clients.create("reminders", Map.of("milena.retention.groups", "reminding"));
        clients.alter(ConfigResource.Type.GROUP, "reminding", Map.of("milena.share.delayed.delivery.enable", "true",
                "milena.share.key.order.enable", "true", "milena.share.redelivery.backoff.ms", "3600000"));
        try (KafkaProducer<String, String> producer = clients.producer(Map.of("compression.type", "gzip", "linger.ms", 1000))) {
            for (int i = 0; i < REMINDERS; i++) {
                Instant due = (i % 3 == 1 ? EARLY : LATE).plusSeconds(i);
                producer.send(reminder("k" + i, i % 3 == 0 ? "0" : due.toString()));
            }
            producer.send(reminder("k2", "0"));
            producer.send(reminder("invalid", "soon"));
            producer.send(reminder("last", "0"));
        }
        startAtZero("reminding", "reminders");
        consume("reminding", "reminders", REMINDERS / 3 + 1, Set.of(RELEASED_OFFSET));
    }

    private static ProducerRecord<String, String> reminder(String key, String due) {
        ProducerRecord<String, String> record = new ProducerRecord<>("reminders", key, "");
        record.headers().add("milena.deliver-at", due.getBytes(StandardCharsets.UTF_8));
        return record;
    }

    private void skipRecords() throws Exception {
        clients.create("overtaken", Map.of());
        try (KafkaProducer<String, String> producer = clients.producer(Map.of())) {
            for (int i = 0; i < 5; i++) {
                producer.send(new ProducerRecord<>("overtaken", "o" + i)).get();
            }
        }
        startAtZero("slow", "overtaken");
        clients.deleteRecordsBefore("overtaken", 3);
        consume("slow", "overtaken", 2, Set.of());
    }

    private void startAtZero(String group, String topic) throws Exception {
        clients.admin().alterShareGroupOffsets(group, Map.of(new TopicPartition(topic, 0), 0L)).all().get();
    }

    private void consume(String group, String topic, int count, Set<Long> released) throws Exception {
        Set<Long> received = new HashSet<>();
        try (KafkaShareConsumer<String, String> member = new KafkaShareConsumer<>(clients.config(Map.of("group.id", group,
                "share.acknowledgement.mode", "explicit")), new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of(topic));
            Clients.await(count + " records of " + topic, () -> {
                for (ConsumerRecord<String, String> record : member.poll(Duration.ofSeconds(1))) {
                    received.add(record.offset());
                    member.acknowledge(record, released.contains(record.offset()) ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                }
                member.commitSync().values().forEach(result -> result.ifPresent(failure -> {
                    throw failure;
                }));
                return received.size() >= count;
            });
        }
    }
}
