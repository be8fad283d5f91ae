package org.milena.connect.security;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.storage.KafkaConfigBackingStore;

/**
 * What the config topic still holds after compaction. Kafka's store forgets a deleted connector, but leaves its task configs in the topic.
 *
 * @param connectors every connector that the topic names, including deleted ones
 * @param taskCounts by connector, one more than the highest number of a task whose last config is not empty
 */
record ConfigTopicContents(Set<String> connectors, Map<String, Integer> taskCounts) {

    private static final Pattern TASK = Pattern.compile("(?s)" + KafkaConfigBackingStore.TASK_PREFIX + "(.*)-(\\d{1,9})");
    private static final String EMPTY_TASK = "{\"properties\":{}}";
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Reads the whole topic with the worker's login. */
    static ConfigTopicContents read(DistributedConfig worker) throws TimeoutException {
        Map<String, Object> config = new HashMap<>(worker.originals());
        config.keySet().removeIf(key -> key.startsWith("group."));
        config.putAll(Map.of("client.id", "connect-config-cleaner", "isolation.level", "read_committed", "auto.offset.reset", "earliest",
                "enable.auto.commit", "false", "allow.auto.create.topics", "false", "fetch.max.wait.ms", "50"));
        TopicPartition partition = new TopicPartition(worker.getString(DistributedConfig.CONFIG_TOPIC_CONFIG), 0);
        Map<String, Boolean> hasContent = new HashMap<>();
        long start = System.nanoTime();
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            while (consumer.position(partition) < end) {
                if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                    throw new TimeoutException("The topic " + partition.topic() + " was not read within a minute");
                }
                consumer.poll(POLL).forEach(record -> hasContent.put(record.key(), record.value() != null && !record.value().equals(EMPTY_TASK)));
            }
        }
        ConfigTopicContents contents = new ConfigTopicContents(new HashSet<>(), new HashMap<>());
        hasContent.forEach(contents::add);
        return contents;
    }

    private void add(String key, boolean hasContent) {
        Matcher task = TASK.matcher(key);
        if (task.matches()) {
            connectors.add(task.group(1));
            if (hasContent) {
                taskCounts.merge(task.group(1), Integer.parseInt(task.group(2)) + 1, Math::max);
            }
        } else if (key.startsWith(KafkaConfigBackingStore.CONNECTOR_PREFIX)) {
            connectors.add(key.substring(KafkaConfigBackingStore.CONNECTOR_PREFIX.length()));
        }
    }
}
