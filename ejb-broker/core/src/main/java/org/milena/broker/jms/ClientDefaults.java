package org.milena.broker.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.milena.broker.authorizer.Operation;
import org.milena.broker.authorizer.Resource;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.jms.DestinationDefaults;

/**
 * Decides which of a client's {@link DestinationDefaults} become configs. They apply until a group has a dead-letter topic, which its first receiver
 * gives it, and they replace no value that an operator has set. The client needs the rights with which it could set the configs itself. Without
 * them a receiver is refused, because its dead letters would otherwise go where its application does not look. No method blocks.
 */
public final class ClientDefaults {

    private static final String MIN_LIMIT = "group.share.min.delivery.count.limit";
    private static final String MAX_LIMIT = "group.share.max.delivery.count.limit";

    /**
     * A destination after the defaults of its first receiver.
     *
     * @param groupConfigs what remains to be stored for the group
     */
    record Adopted(TopicImage topic, Map<String, String> groupConfigs) {

        String deadLetterTopic(String configured) {
            return groupConfigs.getOrDefault(ShareKeys.DEAD_LETTER_TOPIC, configured);
        }
    }

    private final JmsEnvironment environment;
    private final DestinationTopics topics;

    ClientDefaults(JmsEnvironment environment, DestinationTopics topics) {
        this.environment = environment;
        this.topics = topics;
    }

    /** @throws InvalidConfigurationException if this broker's configs exclude a value */
    public static void check(BrokerConfig broker, DestinationDefaults defaults) {
        int limit = defaults.deliveryLimit();
        if (limit != 0 && (limit < broker.intValue(MIN_LIMIT) || limit > broker.intValue(MAX_LIMIT))) {
            throw new InvalidConfigurationException("The client's address settings have " + limit + " delivery attempts, but the broker allows "
                    + broker.intValue(MIN_LIMIT) + " to " + broker.intValue(MAX_LIMIT) + ". Change them, or the broker's "
                    + (limit < broker.intValue(MIN_LIMIT) ? MIN_LIMIT : MAX_LIMIT));
        }
        String prefix = broker.text(ShareKeys.DEAD_LETTER_TOPIC_PREFIX);
        if (!defaults.deadLetterTopic().isEmpty() && !defaults.deadLetterTopic().startsWith(prefix)) {
            throw new InvalidConfigurationException("The client's address settings have the dead-letter queue " + defaults.deadLetterTopic()
                    + ", but the broker's " + ShareKeys.DEAD_LETTER_TOPIC_PREFIX + " is " + prefix + ". Change one of them");
        }
    }

    /** The expiry topic for a topic that the caller creates; empty if there is none, or if the caller may not write to it. */
    static String expiryTopicOfNew(JmsCaller caller, String name) {
        String expiryTopic = other(caller.defaults().expiryTopic(), name);
        return !expiryTopic.isEmpty() && caller.authorization().allows(Operation.WRITE, Resource.topic(expiryTopic)) ? expiryTopic : "";
    }

    /** Sets the topic's expiry topic, and returns the configs for the group. Nothing changes if the caller lacks a right. */
    CompletableFuture<Adopted> adopt(JmsCaller caller, TopicImage topic, String group) {
        Adopted unchanged = new Adopted(topic, Map.of());
        if (caller.defaults().equals(DestinationDefaults.NONE) || hasHadReceiver(group)) {
            return completedFuture(unchanged);
        }
        return environment.catchUp().get().thenCompose(current -> {
            TopicImage latest = environment.image().topic(topic.name());
            return latest == null || hasHadReceiver(group) ? completedFuture(unchanged) : adoptNow(caller, latest, group);
        });
    }

    private CompletableFuture<Adopted> adoptNow(JmsCaller caller, TopicImage topic, String group) {
        check(environment.config().get(), caller.defaults());
        Map<String, String> configs = groupConfigs(caller.defaults(), topic.name(), environment.groupConfigs(group));
        if (!configs.isEmpty()) {
            require(caller, Operation.ALTER_CONFIGS, Resource.group(group));
        }
        if (configs.containsKey(ShareKeys.DEAD_LETTER_TOPIC)) {
            require(caller, Operation.WRITE, Resource.topic(configs.get(ShareKeys.DEAD_LETTER_TOPIC)));
        }
        String expiryTopic = other(caller.defaults().expiryTopic(), topic.name());
        if (expiryTopic.isEmpty() || topic.configs().containsKey(JmsKeys.EXPIRY_TOPIC)) {
            return completedFuture(new Adopted(topic, configs));
        }
        require(caller, Operation.ALTER_CONFIGS, Resource.topic(topic.name()));
        require(caller, Operation.WRITE, Resource.topic(expiryTopic));
        return topics.alter(caller, topic.name(), JmsKeys.EXPIRY_TOPIC, expiryTopic).thenApply(altered -> new Adopted(altered, configs));
    }

    private Map<String, String> groupConfigs(DestinationDefaults defaults, String topic, Map<String, String> current) {
        Map<String, String> configs = new HashMap<>();
        String deadLetterTopic = other(defaults.deadLetterTopic(), topic);
        if (!deadLetterTopic.isEmpty()) {
            configs.put(ShareKeys.DEAD_LETTER_TOPIC, deadLetterTopic);
        }
        // The first sender has stored the standard limit, so only another value is an operator's.
        String standard = String.valueOf(JmsGroupConfigs.standardDeliveryLimit(environment.config().get()));
        String wanted = String.valueOf(defaults.deliveryLimit());
        boolean hasStandardLimit = current.getOrDefault(ShareKeys.DELIVERY_COUNT_LIMIT, standard).trim().equals(standard);
        if (defaults.deliveryLimit() > 0 && hasStandardLimit && !wanted.equals(standard)) {
            configs.put(ShareKeys.DELIVERY_COUNT_LIMIT, wanted);
        }
        if (defaults.backoffMs() > 0 && !current.containsKey(QueueOptions.BACKOFF_MS) && !current.containsKey(QueueOptions.MAX_BACKOFF_MS)) {
            configs.put(QueueOptions.BACKOFF_MS, String.valueOf(defaults.backoffMs()));
            configs.put(QueueOptions.MAX_BACKOFF_MS, String.valueOf(Math.max(defaults.backoffMs(), defaults.maxBackoffMs())));
        }
        return configs;
    }

    private boolean hasHadReceiver(String group) {
        return !JmsGroupConfigs.deadLetterTopic(environment.groupConfigs(group)).isEmpty();
    }

    /** A wildcard also matches the dead-letter and expiry queues, which cannot be their own targets. */
    private static String other(String target, String topic) {
        return target.equals(topic) ? "" : target;
    }

    private static void require(JmsCaller caller, Operation operation, Resource resource) {
        if (!caller.authorization().allows(operation, resource)) {
            throw new InvalidConfigurationException("The client's address settings need " + operation + " on the "
                    + resource.type().name().toLowerCase(Locale.ROOT) + " " + resource.name() + ". Grant that, or set the group's "
                    + ShareKeys.DEAD_LETTER_TOPIC + " and the other configs yourself");
        }
    }
}
