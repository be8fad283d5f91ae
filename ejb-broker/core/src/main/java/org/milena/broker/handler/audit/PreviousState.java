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
 * Looks up the values that a request is about to replace, for the "before" column of the audit trail. It is queried when the request arrives, before
 * the handler changes anything, and uses only what this broker has in memory. All values are returned as display text.
 *
 * @param metadata        returns the current metadata image; null in {@link #UNKNOWN}
 * @param offsetFetcher   fetches the committed offsets of a group. The result is asynchronous but precedes the change, because the coordinator runs
 *                        the operations on a group in order, and this lookup is submitted first
 * @param logStartOffsets returns the log start offset of a partition, or null if it is unknown
 */
public record PreviousState(Supplier<MetadataImage> metadata,
                            Function<OffsetFetchRequestGroup, CompletableFuture<OffsetFetchResponseGroup>> offsetFetcher,
                            Function<TopicPartition, Long> logStartOffsets) {

    /** The result of a lookup that found no previous values. */
    static final CompletableFuture<Map<String, String>> NO_VALUES = CompletableFuture.completedFuture(Map.of());

    /** A placeholder for an audit log without previous values. Its lookups must not be called; callers detect it by its null metadata image. */
    public static final PreviousState UNKNOWN = new PreviousState(() -> null, group -> null, partition -> null);

    /** Returns the partition count and the configs of a topic, or null if it does not exist. The id is used only if the name is null. */
    public String topic(String name, Uuid id) {
        TopicImage topic = name == null ? metadata.get().topic(id) : metadata.get().topic(name);
        return topic == null ? null : AuditConfigFormat.topic(topic.partitions().size(), topic.configs());
    }

    /** Returns text such as {@code partitions=3}, or null if the topic does not exist. */
    public String partitionCount(String name) {
        TopicImage topic = metadata.get().topic(name);
        return topic == null ? null : AuditConfigFormat.partitions(topic.partitions().size());
    }

    /** Returns the replica assignment, such as {@code [1, 2]}, or null if the partition does not exist. */
    public String replicas(String name, int partition) {
        TopicImage topic = metadata.get().topic(name);
        return topic == null ? null : topic.partitions().stream().filter(each -> each.index() == partition)
                .map(each -> each.replicas().toString()).findFirst().orElse(null);
    }

    /** Returns null if this broker does not know the offset. */
    public String logStartOffset(String topic, int partition) {
        return Objects.toString(logStartOffsets.apply(new TopicPartition(topic, partition)), null);
    }

    /** Returns the values of the given config keys; null if the topic does not exist, or the resource is not a topic, broker or group. */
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

    /** Returns the committed offsets, keyed by {@code topic-partition}. Partitions without a committed offset are left out. */
    CompletableFuture<Map<String, String>> committedOffsets(OffsetFetchRequestGroup request) {
        return offsetFetcher.apply(request).thenApply(response -> {
            Map<String, String> before = new HashMap<>();
            response.topics().forEach(topic -> topic.partitions().stream().filter(partition -> partition.committedOffset() >= 0).forEach(partition ->
                    before.put(topic.name() + "-" + partition.partitionIndex(), String.valueOf(partition.committedOffset()))));
            return before;
        });
    }
}
