package org.milena.broker.jms;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.metadata.MetadataImage;
import org.milena.protocol.jms.SubscriptionDefinition;
import org.milena.protocol.jms.SubscriptionId;

/**
 * Periodically compares the configs of the queues and subscriptions that this broker coordinates with their groups. The two are stored apart, and
 * Kafka's tools delete only the group. It also applies the {@link SizeLimits}.
 * While the metadata is unchanged and names none, a tick compares one reference.
 */
public final class JmsReview {

    private static final Logger LOG = System.getLogger(JmsReview.class.getName());
    private static final int TICKS_PER_REVIEW = 5;

    private final JmsEnvironment environment;
    private final Queues queues;
    private final Subscriptions subscriptions;
    private final Set<String> busy = ConcurrentHashMap.newKeySet();
    private final SizeLimits sizes;
    private final Set<String> raising = ConcurrentHashMap.newKeySet();
    private Map<String, Integer> lowLimits = Map.of();
    private MetadataImage scanned;
    private Set<String> groups = Set.of();
    private long ticks;

    public JmsReview(JmsEnvironment environment, Queues queues, Subscriptions subscriptions) {
        this.environment = environment;
        this.sizes = new SizeLimits(environment);
        this.queues = queues;
        this.subscriptions = subscriptions;
    }

    /** Called once a second. Does not block. */
    public synchronized void tick() {
        if (++ticks % TICKS_PER_REVIEW != 0) {
            return;
        }
        MetadataImage image = environment.image();
        if (image != scanned) {
            groups = groupsOf(image);
            lowLimits = sizes.tooLow(image);
            scanned = image;
        }
        groups.stream().filter(environment.groups()::coordinates).filter(busy::add).forEach(this::review);
        lowLimits.entrySet().stream().filter(low -> environment.groups().coordinates(low.getKey()) && raising.add(low.getKey()))
                .forEach(low -> raiseLimit(low.getKey(), low.getValue()));
    }

    /** The broker that would coordinate a group of the topic's name does it, so that only one does. */
    private void raiseLimit(String topic, int bytes) {
        sizes.raise(topic, bytes).whenComplete((done, error) -> {
            raising.remove(topic);
            if (error != null) {
                LOG.log(Level.DEBUG, () -> "The size limit of topic " + topic + " was not raised, which will be tried again", error);
            }
        });
    }

    private static Set<String> groupsOf(MetadataImage image) {
        Stream<String> configured = image.groupConfigs().entrySet().stream().filter(group -> group.getValue().containsKey(JmsKeys.QUEUE_TOPIC_ID)
                || group.getValue().containsKey(SubscriptionDefinition.TOPIC) && SubscriptionId.ofGroup(group.getKey()) != null)
                .map(Map.Entry::getKey);
        Stream<String> holding = image.topicsByName().values().stream().flatMap(topic -> RetentionKeys.groups(topic.configs()).stream())
                .filter(group -> SubscriptionId.ofGroup(group) != null);
        return Stream.concat(configured, holding).collect(Collectors.toSet());
    }

    private void review(String group) {
        SubscriptionId id = SubscriptionId.ofGroup(group);
        (id == null ? queues.review(group) : subscriptions.review(id)).whenComplete((done, error) -> {
            busy.remove(group);
            if (error != null) {
                LOG.log(Level.DEBUG, () -> "The review of JMS group " + group + " failed and will be repeated", error);
            }
        });
    }
}
