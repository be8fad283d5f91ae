package org.milena.broker.jms;

import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * What a JMS client needs to know of a topic and its share group.
 *
 * @param group       null if there is none
 * @param expiryTopic null if there is none
 * @param delivery    null without a group
 */
public record Destination(String topic, String group, boolean foreignText, int maxMessageBytes, String expiryTopic, ShareGroupConfig delivery) {

    static Destination of(JmsEnvironment environment, TopicImage topic, String group) {
        return new Destination(topic.name(), group, topic.configs().getOrDefault(JmsKeys.BODY_TYPE, "").trim().equals("text"),
                environment.logConfig(topic).maxMessageBytes(), JmsKeys.expiryTopic(topic.configs()),
                group == null ? null : ShareGroupConfig.of(environment.config().get(), environment.groupConfigs(group)));
    }
}
