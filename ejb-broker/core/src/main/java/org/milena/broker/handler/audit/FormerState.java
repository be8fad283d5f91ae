package org.milena.broker.handler.audit;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * What held before a change, as far as the broker has it in memory. Asked when the request comes, so before its handler changes anything.
 *
 * @param offsets     of a group; asks its coordinator, which serves the change after that
 * @param firstOffset of a partition; null when it can't be told
 */
public record FormerState(Supplier<MetadataImage> metadata, Function<OffsetFetchRequestGroup, CompletableFuture<OffsetFetchResponseGroup>> offsets,
                          Function<TopicPartition, Long> firstOffset) {

    static final CompletableFuture<Map<String, String>> NOTHING = CompletableFuture.completedFuture(Map.of());

    /** Knows nothing. */
    public static final FormerState UNKNOWN = new FormerState(() -> null, group -> null, partition -> null);

    /** The partition count and the configs. Like the following lookups, it returns null for what does not exist. */
    public String topic(String name, Uuid id) {
        TopicImage topic = name == null ? metadata.get().topic(id) : metadata.get().topic(name);
        return topic == null ? null : SettingsInWords.topic(topic.partitions().size(), topic.configs());
    }

    public String partitionCount(String name) {
        TopicImage topic = metadata.get().topic(name);
        return topic == null ? null : SettingsInWords.partitions(topic.partitions().size());
    }

    public String replicas(String name, int partition) {
        TopicImage topic = metadata.get().topic(name);
        return topic == null ? null : topic.partitions().stream().filter(each -> each.index() == partition)
                .map(each -> each.replicas().toString()).findFirst().orElse(null);
    }

    public String logStartOffset(String topic, int partition) {
        return Objects.toString(firstOffset.apply(new TopicPartition(topic, partition)), null);
    }

    String configs(ConfigResource.Type type, String name, Collection<String> keys) {
        MetadataImage image = metadata.get();
        Map<String, String> own = switch (type) {
            case TOPIC -> image.topic(name) == null ? null : image.topic(name).configs();
            case BROKER -> image.brokerConfigs().getOrDefault(name, Map.of());
            case GROUP -> image.groupConfigs().getOrDefault(name, Map.of());
            default -> null;
        };
        return own == null ? null : SettingsInWords.of(type, keys, own);
    }

    /** By the names of the partitions. */
    CompletableFuture<Map<String, String>> committedOffsets(OffsetFetchRequestGroup request) {
        return offsets.apply(request).thenApply(response -> {
            Map<String, String> before = new HashMap<>();
            response.topics().forEach(topic -> topic.partitions().stream().filter(partition -> partition.committedOffset() >= 0).forEach(partition ->
                    before.put(topic.name() + "-" + partition.partitionIndex(), String.valueOf(partition.committedOffset()))));
            return before;
        });
    }
}
