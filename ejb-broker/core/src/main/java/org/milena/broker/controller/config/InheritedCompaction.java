package org.milena.broker.controller.config;

import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/** Keeps a broker's default of compaction from the topics that must not be compacted: tiered ones, and those whose retention waits for groups. */
final class InheritedCompaction {

    private static final String KEY = "log.cleanup.policy";

    private InheritedCompaction() {
    }

    /** Whether the topic's own or inherited {@code cleanup.policy} includes compaction, whatever its other configs are. */
    static boolean isAskedFor(Map<String, String> configs, BrokerConfig broker) {
        String own = configs.get(TopicConfig.CLEANUP_POLICY_CONFIG);
        return LogConfigs.of(broker, own == null ? Map.of() : Map.of(TopicConfig.CLEANUP_POLICY_CONFIG, own), false).cleanupCompact();
    }

    /**
     * Refuses a default of compaction that such a topic would inherit.
     *
     * @param name    the broker's id, or "" for all brokers
     * @param current its dynamic configs
     */
    static void checkBrokerDefault(String name, Map<String, String> current, Map<String, String> next, MetadataImage image, BrokerConfig broker) {
        BrokerConfig proposed = name.isEmpty() ? broker.with(next, Map.of()) : broker.with(broker.clusterWide(), next);
        if (!Objects.equals(current.get(KEY), next.get(KEY)) && isAskedFor(Map.of(), proposed)) {
            refuse(RetentionKeys.GROUPS, configs -> !RetentionKeys.groups(configs).isEmpty(), image, proposed);
            refuse("remote.storage.enable=true", configs -> RemoteStorageGuard.isEnabled(configs, proposed), image, proposed);
        }
    }

    /** The topics are not named, because the caller may not be allowed to see them. */
    private static void refuse(String config, Predicate<Map<String, String>> hasConfig, MetadataImage image, BrokerConfig proposed) {
        long inheriting = image.topicsByName().values().stream().map(TopicImage::configs)
                .filter(configs -> hasConfig.test(configs) && isAskedFor(configs, proposed)).count();
        if (inheriting > 0) {
            throw new InvalidConfigurationException(KEY + " cannot include compact: " + inheriting + " topic(s) with " + config
                    + " would inherit it. Set cleanup.policy=delete for these topics first");
        }
    }
}
