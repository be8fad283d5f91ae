package org.milena.broker.share;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.JmsKeys;
import org.milena.broker.config.ShareGroupConfig;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.time.Timer;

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
        boolean isPermitted = target.equals(configs.getOrDefault(JmsKeys.PERMITTED_EXPIRY_TOPIC, "").trim());
        return new Expiry.Policy(isPermitted ? Expiry.Action.MOVE : Expiry.Action.LEAVE_TO_CONSUMERS, target);
    }

    /** Whether this is the group of a JMS queue or subscription, whose records expire. */
    boolean isJms() {
        return JmsKeys.topicOfGroup(groupId, environment.metadata().get().groupConfigs().getOrDefault(groupId, Map.of())) != null;
    }

    /**
     * Waits until the configs that were set before a member's first fetch apply here too. A JMS group gets its dead-letter topic from its first
     * receiver, and would drop the records that fail without one. So it delivers only with that topic or with current configs. Any other group also
     * delivers while the metadata database is unavailable.
     *
     * @return whether the member may get records; never fails
     */
    public CompletableFuture<Boolean> awaitCurrent() {
        if (isJms() && get().deadLetterTopic() != null) {
            return CompletableFuture.completedFuture(true);
        }
        CompletableFuture<Boolean> ready = new CompletableFuture<>();
        Timer.Task late = environment.timer().schedule(StateLoader.CATCH_UP_WAIT_MS, () -> ready.complete(!isJms()));
        environment.catchUp().get().whenComplete((done, error) -> {
            if (error == null || !isJms()) {
                late.cancel();
                ready.complete(true);
            }
        });
        return ready;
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
