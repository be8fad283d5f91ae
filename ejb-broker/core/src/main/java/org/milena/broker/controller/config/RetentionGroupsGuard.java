package org.milena.broker.controller.config;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.internals.Topic;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.RetentionKeys;

/** The conditions for {@code milena.retention.groups} that depend on the topic, the broker's defaults and the caller. */
public final class RetentionGroupsGuard {

    private RetentionGroupsGuard() {
    }

    /** Checks the valid configs that a topic is about to have. */
    public static void checkConfigs(String topic, Map<String, String> configs, BrokerConfig broker) {
        if (RetentionKeys.groups(configs).isEmpty()) {
            return;
        }
        if (Topic.isInternal(topic)) {
            throw new InvalidConfigurationException(RetentionKeys.GROUPS + " cannot be set for the internal topic " + topic);
        }
        if (InheritedCompaction.isAskedFor(configs, broker)) {
            throw new InvalidConfigurationException("Topic " + topic + " cannot have both " + RetentionKeys.GROUPS + " and a cleanup.policy with "
                    + "compact, because compaction would remove unconsumed records. Set cleanup.policy=delete for the topic");
        }
    }

    /** The log start offset and the refusal of producers reveal a named group's progress, so naming it needs the right to describe it. */
    static void checkAlteration(String topic, Map<String, String> current, Map<String, String> next, Authorization sender, BrokerConfig broker) {
        List<String> before = RetentionKeys.groups(current);
        RetentionKeys.groups(next).stream().filter(group -> !before.contains(group))
                .forEach(group -> sender.require(Operation.DESCRIBE, Resource.group(group)));
        checkConfigs(topic, next, broker);
    }
}
