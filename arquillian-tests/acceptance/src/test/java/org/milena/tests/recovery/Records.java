package org.milena.tests.recovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.User;

/** Reads and writes records whose keys and values are text. */
final class Records {

    private Records() {
    }

    static KafkaProducer<String, String> producer(User user, Map<String, Object> further) {
        Map<String, Object> config = user.clientConfig(further);
        config.putAll(Map.of("delivery.timeout.ms", Cluster.TIMEOUT_MS, "max.block.ms", Cluster.TIMEOUT_MS));
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private static KafkaConsumer<String, String> consumer(Site site, String isolation) {
        return new KafkaConsumer<>(site.administrator().user().clientConfig(Map.of("isolation.level", isolation, "auto.offset.reset", "none",
                "default.api.timeout.ms", Cluster.TIMEOUT_MS)), new StringDeserializer(), new StringDeserializer());
    }

    /** Reads from offset 0 to the high watermarks, so it waits for every transaction that is still open. */
    static List<ConsumerRecord<String, String>> committed(Site site, String topic) throws ExecutionException, InterruptedException {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        KafkaConsumer<String, String> consumer = consumer(site, "read_committed");
        try {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream().map(each -> new TopicPartition(topic, each.partition()))
                    .toList();
            var ends = site.administrator().kafka()
                    .listOffsets(partitions.stream().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()))).all().get();
            consumer.assign(partitions);
            partitions.forEach(partition -> consumer.seek(partition, 0));
            Wait.until("the end of " + topic, Cluster.TIMEOUT, () -> {
                consumer.poll(Duration.ofMillis(100)).forEach(records::add);
                return partitions.stream().allMatch(partition -> consumer.position(partition) >= ends.get(partition).offset());
            });
        } finally {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
        return records;
    }

    static List<String> committedValues(Site site, String topic) throws ExecutionException, InterruptedException {
        return committed(site, topic).stream().map(ConsumerRecord::value).toList();
    }

    /** The value at an offset, even if it is not committed. */
    static String valueAt(Site site, TopicPartition partition, long offset) {
        try (KafkaConsumer<String, String> consumer = consumer(site, "read_uncommitted")) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, offset);
            return Wait.forValue("a record of " + partition, () -> consumer.poll(Duration.ofMillis(100)), polled -> !polled.isEmpty()).iterator()
                    .next().value();
        }
    }
}
