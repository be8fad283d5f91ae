package org.milena.broker.controller.config;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.milena.broker.cluster.FeatureLevel;
import org.milena.broker.cluster.LevelGate;
import org.milena.broker.config.InactiveTopicKeys;
import org.milena.broker.config.SchemaValidationKeys;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.log.LogConfig;

/**
 * Holds back the configs that brokers of an earlier cluster level do not know. As the controller, such a broker would ignore them, and would
 * refuse every other config change of a topic or broker that has one stored.
 */
public final class NewTopicConfigs {

    private static final int SINCE_LEVEL = 2;

    private NewTopicConfigs() {
    }

    /**
     * @param changes the values to store; null deletes a config, which is always allowed
     * @throws InvalidConfigurationException a rolling upgrade is not finished
     */
    public static void check(Map<String, String> changes, RegisteredBrokers brokers) {
        changes.forEach((name, value) -> {
            List<Integer> older = value == null ? List.of() : brokers.olderThan(levelOf(name, value));
            if (!older.isEmpty()) {
                throw new InvalidConfigurationException(name + " cannot be set yet: brokers " + older
                        + " run an earlier release that does not know it. Finish the rolling upgrade first");
            }
        });
    }

    /** The first level at which brokers honour the value; 0 if all do. */
    private static int levelOf(String name, String value) {
        if (name.equals(TopicConfig.MAX_DECOMPRESSED_MESSAGE_BYTES_CONFIG)) {
            // Earlier releases store this config, but only with a value that limits nothing.
            return value.strip().equals(String.valueOf(LogConfig.UNLIMITED_RECORD_BYTES)) ? SINCE_LEVEL : LevelGate.RELEASE_0_4;
        }
        if (name.equals(TopicConfig.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE_CONFIG)) {
            return Boolean.parseBoolean(value.strip()) ? LevelGate.RELEASE_0_4 : SINCE_LEVEL; // Earlier releases accept only false.
        }
        if (SchemaValidationKeys.SUBJECT_NAMES.contains(name) || name.equals(ShareKeys.AUTO_CREATE_DEAD_LETTER_TOPICS)
                || name.equals(ShareKeys.DEAD_LETTER_TOPIC_PREFIX)) {
            return LevelGate.RELEASE_0_4;
        }
        if (SchemaValidationKeys.NAMES.contains(name)) {
            return FeatureLevel.LEVEL;
        }
        return name.equals(TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG) || InactiveTopicKeys.NAMES.contains(name) ? SINCE_LEVEL : 0;
    }
}
