package org.milena.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;

/** A consumer that checks a committed offset against the log's history (KIP-320) finds it there. */
class CommittedEpochTest {

    private static final TopicPartition WRITTEN = new TopicPartition("t", 0);
    private static final TopicPartition EMPTY = new TopicPartition("t", 1);

    @TempDir
    private Path dir;

    @Test
    void theEndOfALogToWhichNothingWasWrittenSinceTheBrokerStarted() throws Exception {
        InMemoryMetadataStore store = new InMemoryMetadataStore();
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, store, Map.of());
             Admin admin = Admin.create(broker.properties());
             KafkaProducer<String, String> producer = new KafkaProducer<>(broker.properties(), new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("t", 2, (short) 1))).all().get();
            producer.send(new ProducerRecord<>("t", WRITTEN.partition(), null, "v")).get();
        }
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, store, Map.of());
             Admin admin = Admin.create(broker.properties());
             KafkaConsumer<String, String> consumer = new KafkaConsumer<>(broker.properties("group.id", "g", "auto.offset.reset", "none"),
                     new StringDeserializer(), new StringDeserializer())) {
            Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
            for (TopicPartition tp : List.of(WRITTEN, EMPTY)) {
                ListOffsetsResultInfo end = admin.listOffsets(Map.of(tp, OffsetSpec.latest())).partitionResult(tp).get();
                assertThat(end.leaderEpoch()).as("that of this start").isEqualTo(Optional.of(1));
                ends.put(tp, new OffsetAndMetadata(end.offset(), end.leaderEpoch(), ""));
            }
            admin.alterConsumerGroupOffsets("g", ends).all().get();
            consumer.assign(ends.keySet());
            assertThat(consumer.position(WRITTEN)).isEqualTo(1);
            assertThat(consumer.position(EMPTY)).isZero();
        }
    }
}
