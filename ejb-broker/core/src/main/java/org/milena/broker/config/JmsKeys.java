package org.milena.broker.config;

import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.broker.cluster.Feature;
import org.milena.common.config.ConfigKey.Scope;
import org.milena.common.config.ConfigKeys;
import org.milena.protocol.jms.DestinationKind;
import org.milena.protocol.jms.SubscriptionDefinition;
import org.milena.protocol.jms.SubscriptionId;

/** The broker, topic and group configs of JMS destinations and subscriptions. */
public final class JmsKeys {

    public static final String PREFIX = "milena.jms.";
    /** A broker key. */
    public static final String AUTO_CREATE = PREFIX + "auto.create.destinations.enable";
    public static final String BODY_TYPE = PREFIX + "body.type";
    public static final String EXPIRY_TOPIC = PREFIX + "expiry.topic";
    /** A group key. */
    public static final String QUEUE_TOPIC_ID = PREFIX + "queue.topic.id";
    /** A group key. */
    public static final String PERMITTED_EXPIRY_TOPIC = PREFIX + "permitted.expiry.topic";

    private JmsKeys() {
    }

    /** Returns the topic of a queue's or a subscription's group, and null for any other group. */
    public static String topicOfGroup(String group, Map<String, String> groupConfigs) {
        String subscribed = groupConfigs.getOrDefault(SubscriptionDefinition.TOPIC, "").trim();
        if (!subscribed.isEmpty() && SubscriptionId.ofGroup(group) != null) {
            return subscribed;
        }
        return groupConfigs.getOrDefault(QUEUE_TOPIC_ID, "").isBlank() ? null : group;
    }

    /** Null if the topic has none. */
    public static String expiryTopic(Map<String, String> topicConfigs) {
        String name = topicConfigs.getOrDefault(EXPIRY_TOPIC, "").trim();
        return name.isEmpty() ? null : name;
    }

    static void defineBrokerKeys(ConfigKeys keys) {
        keys.key(AUTO_CREATE, Type.BOOLEAN, "true", Scope.BROKER).clusterWide().sinceLevel(Feature.JMS.level())
                .add("Whether the broker creates a JMS queue or topic on its first use by a client that has CREATE on the topic. It does not "
                        + "depend on auto.create.topics.enable. Dead-letter queues and reply topics are always created.");
    }

    static void defineTopicKeys(ConfigKeys keys) {
        keys.key(DestinationKind.CONFIG, Type.STRING, "", Scope.TOPIC).oneOf("", "queue", "topic").sinceLevel(Feature.JMS.level())
                .add("Whether JMS clients use this topic as a queue or as a topic. If it is empty, they can use it as a topic. The retention of a "
                        + "queue always waits for the share group with the topic's name, and a queue cannot be compacted.");
        keys.key(BODY_TYPE, Type.STRING, "bytes", Scope.TOPIC).oneOf("bytes", "text").sinceLevel(Feature.JMS.level())
                .add("Whether JMS consumers receive the record of a Kafka producer as a BytesMessage or as a TextMessage.");
        keys.key(EXPIRY_TOPIC, Type.STRING, "", Scope.TOPIC).sinceLevel(Feature.JMS.level())
                .check(ConfigDef.LambdaValidator.with((name, value) -> ShareKeys.checkTargetTopic(name, (String) value),
                        () -> "a topic name, or empty"))
                .add("The topic to which the expired messages of a queue or subscription are moved. If it is empty, they are discarded.");
    }

    static void defineGroupKeys(ConfigKeys keys) {
        groupKey(keys, SubscriptionDefinition.TOPIC, Type.STRING, "", "The topic of the JMS subscription that this share group is.");
        groupKey(keys, SubscriptionDefinition.SELECTOR, Type.STRING, "", "The message selector of a JMS subscription.");
        groupKey(keys, SubscriptionDefinition.NO_LOCAL, Type.BOOLEAN, "false", "Whether a JMS subscription omits the messages of its client id.");
        groupKey(keys, SubscriptionDefinition.SHARED, Type.BOOLEAN, "false", "Whether a JMS subscription may have several consumers.");
        groupKey(keys, SubscriptionDefinition.DURABLE, Type.BOOLEAN, "false", "Whether a JMS subscription also exists without consumers.");
        groupKey(keys, QUEUE_TOPIC_ID, Type.STRING, "", "The id of the topic for which this share group was set up as a JMS queue.");
        keys.key(PERMITTED_EXPIRY_TOPIC, Type.STRING, "", Scope.GROUP).low().sinceLevel(Feature.PRIORITY_AND_EXPIRY.level())
                .add("The broker moves expired messages itself while this equals the topic's " + EXPIRY_TOPIC + ". Setting it needs WRITE on that "
                        + "topic. The broker sets it for the first sender or receiver that has this right.");
    }

    private static void groupKey(ConfigKeys keys, String name, Type type, String defaultValue, String documentation) {
        keys.key(name, type, defaultValue, Scope.GROUP).low().sinceLevel(Feature.JMS.level()).add(documentation + " The broker sets it.");
    }
}
