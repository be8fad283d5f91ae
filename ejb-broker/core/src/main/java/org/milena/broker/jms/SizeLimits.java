package org.milena.broker.jms;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.TopicConfig;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.LogConfig;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.jms.DestinationKind;
import org.milena.protocol.jms.ReplyTopics;

/**
 * Keeps one size limit for a destination and what follows from its messages. Its dead-letter queue and expiry queue take what it takes, and reply
 * topics take what any destination takes. A limit is only ever raised, and only that of a JMS queue or a reply topic. No method blocks.
 */
public record SizeLimits(JmsEnvironment environment) {

    /** A body of 16 MiB, and its headers. */
    private static final int DEFAULT_BYTES = (16 << 20) + (64 << 10);

    /** Returns the configs of a new destination or reply topic with its limit, unless they have one or the broker's default is higher. */
    public static Map<String, String> withDefault(BrokerConfig broker, Map<String, String> configs) {
        Map<String, String> result = new HashMap<>(configs);
        if (!configs.containsKey(TopicConfig.MAX_MESSAGE_BYTES_CONFIG)) {
            raised(LogConfigs.of(broker, Map.of(), false), DEFAULT_BYTES).forEach(result::putIfAbsent);
        }
        return result;
    }

    /** The configs to change. A batch must also fit into a segment. */
    private static Map<String, String> raised(LogConfig current, int bytes) {
        Map<String, String> changes = new HashMap<>();
        if (current.maxMessageBytes() < bytes) {
            changes.put(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, String.valueOf(bytes));
            long segmentBytes = Math.min(Integer.MAX_VALUE, 2L * bytes);
            if (current.segmentBytes() < segmentBytes) {
                changes.put(TopicConfig.SEGMENT_BYTES_CONFIG, String.valueOf(segmentBytes));
            }
        }
        return changes;
    }

    /** By topic, the limits that are too low. */
    Map<String, Integer> tooLow(MetadataImage image) {
        Map<String, Integer> needed = new HashMap<>();
        image.groupConfigs().forEach((group, configs) -> {
            String name = JmsKeys.topicOfGroup(group, configs);
            TopicImage source = name == null ? null : image.topic(name);
            if (source != null) {
                Stream.of(JmsGroupConfigs.deadLetterTopic(configs), configs.getOrDefault(JmsKeys.PERMITTED_EXPIRY_TOPIC, "").trim())
                        .filter(target -> image.topic(target) != null && DestinationTopics.isQueue(image.topic(target)))
                        .forEach(target -> needed.merge(target, limitOf(source), Math::max));
            }
        });
        int largest = image.topicsByName().values().stream().filter(topic -> !topic.configs().getOrDefault(DestinationKind.CONFIG, "").isBlank())
                .mapToInt(this::limitOf).max().orElse(0);
        image.topicsByName().keySet().stream().filter(name -> name.startsWith(ReplyTopics.PREFIX)).forEach(replies -> needed.put(replies, largest));
        needed.entrySet().removeIf(each -> limitOf(image.topic(each.getKey())) >= each.getValue());
        return needed;
    }

    private int limitOf(TopicImage topic) {
        return environment.logConfig(topic).maxMessageBytes();
    }

    CompletableFuture<Void> raise(String name, int bytes) {
        ConfigChanges changes = new ConfigChanges();
        TopicImage topic = environment.image().topic(name);
        if (topic != null) {
            raised(environment.logConfig(topic), bytes).forEach((key, value) -> changes.topic(name, key, OpType.SET, value));
        }
        return environment.apply(changes);
    }
}
