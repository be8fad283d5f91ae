package org.milena.broker.share;

import java.util.Map;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.metadata.MetadataImage;
import org.milena.protocol.jms.SubscriptionDefinition;

/** The current config of one share group, parsed again only after a change. Thread-safe. */
public final class GroupConfigCache {

    private record Parsed(BrokerConfig broker, Map<String, String> overrides, ShareGroupConfig config) {
    }

    private final ShareEnvironment environment;
    private final String groupId;
    private volatile Parsed parsed;

    GroupConfigCache(ShareEnvironment environment, String groupId) {
        this.environment = environment;
        this.groupId = groupId;
    }

    /** The broker moves a subscription's expired records only if all are meant for it, because its consumers apply its selector. */
    Expiry.Policy expiryPolicy(String topic) {
        MetadataImage image = environment.metadata().get();
        Map<String, String> configs = image.groupConfigs().getOrDefault(groupId, Map.of());
        if (image.topic(topic) == null || !topic.equals(JmsKeys.topicOfGroup(groupId, configs))) {
            return new Expiry.Policy(Expiry.Action.LEAVE_TO_CONSUMERS, null);
        }
        String target = JmsKeys.expiryTopic(image.topic(topic).configs());
        if (target == null) {
            return new Expiry.Policy(Expiry.Action.DISCARD, null);
        }
        boolean isFiltered = !configs.getOrDefault(SubscriptionDefinition.SELECTOR, "").isBlank()
                || Boolean.parseBoolean(configs.getOrDefault(SubscriptionDefinition.NO_LOCAL, "").trim());
        boolean isPermitted = target.equals(configs.getOrDefault(JmsKeys.PERMITTED_EXPIRY_TOPIC, "").trim());
        Expiry.Action move = isFiltered ? Expiry.Action.MOVE_IF_REPORTED : Expiry.Action.MOVE;
        return new Expiry.Policy(isPermitted ? move : Expiry.Action.LEAVE_TO_CONSUMERS, target);
    }

    /** Whether this is the group of a JMS queue or subscription, whose records expire. */
    boolean isJms() {
        return JmsKeys.topicOfGroup(groupId, environment.metadata().get().groupConfigs().getOrDefault(groupId, Map.of())) != null;
    }

    public ShareGroupConfig get() {
        BrokerConfig broker = environment.config().get();
        Map<String, String> overrides = environment.metadata().get().groupConfigs().getOrDefault(groupId, Map.of());
        Parsed current = parsed;
        if (current == null || current.broker() != broker || current.overrides() != overrides) {
            current = new Parsed(broker, overrides, ShareGroupConfig.of(broker, overrides));
            parsed = current;
        }
        return current.config();
    }
}
