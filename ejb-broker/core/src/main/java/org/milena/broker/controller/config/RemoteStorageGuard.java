package org.milena.broker.controller.config;

import static org.apache.kafka.common.config.TopicConfig.REMOTE_LOG_DELETE_ON_DISABLE_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG;

import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.internals.Topic;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.config.RemoteStorageRules;

/**
 * The conditions for turning a topic's tiered storage on and off, with Kafka's messages. The other configs of tiered storage may have any values
 * while it is off. {@link ConfigLevelGuard} checks the feature level, and {@link InheritedCompaction} later changes of the broker's defaults.
 */
public final class RemoteStorageGuard {

    private RemoteStorageGuard() {
    }

    /**
     * @param current the topic's configs so far, empty for a new topic
     * @param next    the valid configs that it is about to have
     */
    public static void checkConfigs(String topic, Map<String, String> current, Map<String, String> next, BrokerConfig broker) {
        if (isEnabled(next, broker)) {
            checkTiered(topic, next, broker);
        } else if (isEnabled(current, broker) && !LogConfigs.flag(broker, next, REMOTE_LOG_DELETE_ON_DISABLE_CONFIG)) {
            throw new InvalidConfigurationException("It is invalid to disable remote storage without deleting remote data. If you want to keep the "
                    + "remote data and turn to read only, please set `remote.storage.enable=true,remote.log.copy.disable=true`. If you want to "
                    + "disable remote storage and delete all remote data, please set "
                    + "`remote.storage.enable=false,remote.log.delete.on.disable=true`.");
        }
    }

    static boolean isEnabled(Map<String, String> configs, BrokerConfig broker) {
        return LogConfigs.flag(broker, configs, REMOTE_LOG_STORAGE_ENABLE_CONFIG);
    }

    private static void checkTiered(String topic, Map<String, String> configs, BrokerConfig broker) {
        if (!broker.flag(RemoteStorageKeys.SYSTEM_ENABLE)) {
            throw new InvalidConfigurationException(
                    "Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log storage.");
        }
        if (InheritedCompaction.isAskedFor(configs, broker)) {
            throw new InvalidConfigurationException(
                    "Remote log storage only supports topics with cleanup.policy=delete or cleanup.policy being an empty list.");
        }
        if (Topic.isInternal(topic)) {
            throw new InvalidConfigurationException(REMOTE_LOG_STORAGE_ENABLE_CONFIG + " cannot be true for the internal topic " + topic);
        }
        try {
            RemoteStorageRules.checkTopic(configs, broker);
        } catch (ConfigException e) {
            throw new InvalidConfigurationException(e.getMessage());
        }
    }
}
