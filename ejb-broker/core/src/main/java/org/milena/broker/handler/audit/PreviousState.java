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
 * Looks up the values that a request is about to replace, as far as the broker has them in memory. It is queried when the request arrives, before the
 * handler changes anything.
 *
 * @param offsetFetcher   fetches the committed offsets of a group from its coordinator, which processes this lookup before the change
 * @param logStartOffsets returns the log start offset of a partition, or null if it is unknown
 */
public record PreviousState(Supplier<MetadataImage> metadata,
                            Function<OffsetFetchRequestGroup, CompletableFuture<OffsetFetchResponseGroup>> offsetFetcher,
                          Function<TopicPartition, Long> logStartOffsets) {

    static final CompletableFuture<Map<String, String>> NO_VALUES = CompletableFuture.completedFuture(Map.of());

    /** An instance that has no previous values. */
    public static final PreviousState UNKNOWN = new PreviousState(() -> null, group -> null, partition -> null);

    /** Returns the partition count and the configs of a topic. Like the following lookups, it returns null if the resource does not exist. */
    public String topic(String name, Uuid id) {
        TopicImage topic = name == null ? metadata.get().topic(id) : metadata.get().topic(name);
        return topic == null ? null : AuditConfigFormat.topic(topic.partitions().size(), topic.configs());
    }

    public String partitionCount(String name) {
        TopicImage topic = metadata.get().topic(name);
        return topic == null ? null : AuditConfigFormat.partitions(topic.partitions().size());
    }

    public String replicas(String name, int partition) {
        TopicImage topic = metadata.get().topic(name);
        return topic == null ? null : topic.partitions().stream().filter(each -> each.index() == partition)
                .map(each -> each.replicas().toString()).findFirst().orElse(null);
    }

    public String logStartOffset(String topic, int partition) {
        return Objects.toString(logStartOffsets.apply(new TopicPartition(topic, partition)), null);
    }

    String configs(ConfigResource.Type type, String name, Collection<String> keys) {
        MetadataImage image = metadata.get();
        Map<String, String> overrides = switch (type) {
            case TOPIC -> image.topic(name) == null ? null : image.topic(name).configs();
            case BROKER -> image.brokerConfigs().getOrDefault(name, Map.of());
            case GROUP -> image.groupConfigs().getOrDefault(name, Map.of());
            default -> null;
        };
        return overrides == null ? null : AuditConfigFormat.of(type, keys, overrides);
    }

    /** Returns the committed offsets, keyed by {@code topic-partition}. */
    CompletableFuture<Map<String, String>> committedOffsets(OffsetFetchRequestGroup request) {
        return offsetFetcher.apply(request).thenApply(response -> {
            Map<String, String> before = new HashMap<>();
            response.topics().forEach(topic -> topic.partitions().stream().filter(partition -> partition.committedOffset() >= 0).forEach(partition ->
                    before.put(topic.name() + "-" + partition.partitionIndex(), String.valueOf(partition.committedOffset()))));
            return before;
        });
    }
}
