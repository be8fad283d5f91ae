package org.milena.broker.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.share.ShareGroupSummary;
import org.milena.broker.group.share.ShareGroupSummary.Kind;
import org.milena.broker.jms.ClientDefaults.Adopted;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Sets up a queue: its topic, the share group with the topic's name, and for a receiver the dead-letter queue. The first sender already creates the
 * group, so that no consumer group can take the name. {@link JmsKeys#QUEUE_TOPIC_ID} records that for the other brokers. All steps are idempotent,
 * so concurrent requests need no lock. Thread-safe; no method blocks.
 */
public final class Queues {

    /** They would change the order of an existing queue. */
    private static final Map<String, Feature> OPTIONS_OF_NEW_QUEUES = Map.of(QueueOptions.PRIORITY, Feature.PRIORITY_AND_EXPIRY,
            QueueOptions.PASS_DELAYED, Feature.PASSING_DELAYED_RECORDS);

    private final JmsEnvironment environment;
    private final DestinationTopics topics;
    private final ClientDefaults defaults;

    public Queues(JmsEnvironment environment, DestinationTopics topics) {
        this.environment = environment;
        this.topics = topics;
        this.defaults = new ClientDefaults(environment, topics);
    }

    /** The queue if the image shows that it is ready for senders; otherwise null. Works on any broker. */
    public Destination readyForSending(String name) {
        TopicImage topic = environment.image().topic(name);
        boolean ready = topic != null && DestinationTopics.isQueue(topic)
                && topic.id().toString().equals(environment.groupConfigs(name).get(JmsKeys.QUEUE_TOPIC_ID));
        return ready ? Destination.of(environment, topic, name) : null;
    }

    /** Fails with NOT_COORDINATOR, before any change, unless this broker coordinates the queue's group. */
    public CompletableFuture<Destination> resolve(JmsCaller caller, String name, boolean receives) {
        return environment.groups().shareGroups().summary(name).thenCompose(group -> {
            refuseForeignGroup(name, group);
            return topics.queue(caller, name)
                    .thenCompose(topic -> receives ? defaults.adopt(caller, topic, name) : completedFuture(new Adopted(topic, Map.of())))
                    .thenCompose(adopted -> configure(caller, adopted, group, receives)
                            .thenApply(ready -> Destination.of(environment, adopted.topic(), name)));
        });
    }

    /** A sender has no right on the group, so it must not be able to reconfigure the share group of another application. */
    private void refuseForeignGroup(String name, ShareGroupSummary group) {
        Stream<String> used = Stream.concat(group.topics().stream(),
                group.started().keySet().stream().map(environment.image()::topic).filter(Objects::nonNull).map(TopicImage::name));
        if (group.kind() == Kind.OTHER
                || !environment.groupConfigs(name).containsKey(JmsKeys.QUEUE_TOPIC_ID) && used.anyMatch(topic -> !topic.equals(name))) {
            throw new InvalidTopicException("A queue needs the share group " + name + ", but " + (group.kind() == Kind.OTHER
                    ? "a consumer group or Streams group" : "a share group of other topics") + " has that id. Choose another name for the queue, or "
                    + "delete that group");
        }
    }

    private CompletableFuture<Void> configure(JmsCaller caller, Adopted adopted, ShareGroupSummary group, boolean receives) {
        TopicImage topic = adopted.topic();
        String name = topic.name();
        Map<String, String> own = new HashMap<>(adopted.groupConfigs());
        own.put(JmsKeys.QUEUE_TOPIC_ID, topic.id().toString());
        CompletableFuture<Void> deadLetters = !receives ? completedFuture(null)
                : topics.deadLetterQueue(caller, topic, adopted.deadLetterTopic(JmsGroupConfigs.deadLetterTopic(environment.groupConfigs(name))))
                        .thenAccept(deadLetterTopic -> own.put(ShareKeys.DEAD_LETTER_TOPIC, deadLetterTopic));
        return deadLetters.thenCompose(ready -> group.hasStarted(topic) ? completedFuture(null) : environment.start(name, topic, Readable::start))
                .thenCompose(started -> missing(name, own).isEmpty() ? completedFuture(null) : environment.catchUp().get()
                        .thenCompose(current -> environment.apply(new ConfigChanges().group(name, missing(name, own)))));
    }

    /** An outdated image may have hidden the dead-letter topic that an operator has just set. */
    private Map<String, String> missing(String group, Map<String, String> own) {
        Map<String, String> current = environment.groupConfigs(group);
        Map<String, String> values = JmsGroupConfigs.missing(environment.config().get(), current, own);
        if (!JmsGroupConfigs.deadLetterTopic(current).isEmpty()) {
            values.remove(ShareKeys.DEAD_LETTER_TOPIC);
        }
        boolean isNew = !current.containsKey(JmsKeys.QUEUE_TOPIC_ID);
        OPTIONS_OF_NEW_QUEUES.forEach((option, feature) -> {
            if (isNew && !current.containsKey(option) && environment.topics().features().isFinal(feature)) {
                values.put(option, "true");
            }
        });
        return values;
    }

    /** Makes the next sender set up the group again if an operator has deleted it. */
    CompletableFuture<Void> review(String name) {
        return environment.groups().shareGroups().summary(name).thenCompose(group -> group.kind() == Kind.SHARE ? completedFuture(null)
                : environment.apply(new ConfigChanges().group(name, Collections.singletonMap(JmsKeys.QUEUE_TOPIC_ID, null))));
    }
}
