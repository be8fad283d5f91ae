package org.milena.broker.controller.config;

import java.util.Map;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.GroupKeys;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.protocol.jms.SubscriptionDefinition;

/** The conditions for setting a group's configs that depend on the caller and the cluster rather than on the values. */
final class GroupConfigGuard {

    private GroupConfigGuard() {
    }

    /**
     * @param changes the group configs to store; null deletes a config, which is always allowed
     * @throws org.apache.kafka.common.errors.ApiException if a rolling upgrade is not finished, or the dead-letter topic is not allowed
     */
    static void check(Map<String, String> changes, Authorization sender, RegisteredBrokers brokers, BrokerConfig config) {
        ConfigLevelGuard.check(GroupKeys.KEYS, changes, brokers);
        // The retention of a durable subscription's topic waits for the group, so this needs the right of a subscriber.
        String subscribed = changes.get(SubscriptionDefinition.TOPIC);
        if (subscribed != null && !subscribed.isBlank()) {
            sender.require(Operation.READ, Resource.topic(subscribed.trim()));
        }
        // The broker writes expired records and dead letters under its own principal, so the permission is checked here.
        String expiryTopic = changes.get(JmsKeys.PERMITTED_EXPIRY_TOPIC);
        if (expiryTopic != null && !expiryTopic.isBlank()) {
            sender.require(Operation.WRITE, Resource.topic(expiryTopic.trim()));
        }
        String deadLetterTopic = changes.get(ShareKeys.DEAD_LETTER_TOPIC);
        if (deadLetterTopic != null && !deadLetterTopic.isBlank()) {
            sender.require(Operation.WRITE, Resource.topic(deadLetterTopic.trim()));
            String prefix = config.text(ShareKeys.DEAD_LETTER_TOPIC_PREFIX);
            if (!deadLetterTopic.trim().startsWith(prefix)) {
                throw new InvalidConfigurationException("The name of a dead-letter topic must start with \"" + prefix + "\", which is the broker's "
                        + ShareKeys.DEAD_LETTER_TOPIC_PREFIX);
            }
        }
    }
}
