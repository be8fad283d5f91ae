package org.milena.broker.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.config.RetentionKeys;
import org.milena.broker.config.ShareKeys;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.group.ShareGroupService;
import org.milena.broker.group.share.ShareGroupSummary;
import org.milena.broker.group.share.ShareGroupSummary.Kind;
import org.milena.broker.jms.ClientDefaults.Adopted;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.protocol.jms.SubscriptionDefinition;
import org.milena.protocol.jms.SubscriptionId;

/**
 * Creates, replaces and deletes the share groups of JMS subscriptions, at their coordinator and one operation per group at a time.
 *
 * <p>A subscription exists exactly while its group does. The group is created last, together with its start offsets, and deleted first. A crash
 * therefore leaves at most configs and a retention hold without a group, which {@link #review} removes. Thread-safe; no method blocks.
 */
public final class Subscriptions {

    private static final Logger LOG = System.getLogger(Subscriptions.class.getName());

    private final JmsEnvironment environment;
    private final DestinationTopics topics;
    private final ClientDefaults defaults;
    private final ShareGroupService groups;
    /** The end of the last operation of each group that has one in progress. */
    private final Map<String, CompletableFuture<Void>> lastOperations = new ConcurrentHashMap<>();

    public Subscriptions(JmsEnvironment environment, DestinationTopics topics) {
        this.environment = environment;
        this.topics = topics;
        this.defaults = new ClientDefaults(environment, topics);
        this.groups = environment.groups().shareGroups();
    }

    /** Completes when the member has joined the group. */
    public CompletableFuture<Destination> subscribe(JmsCaller caller, RequestInfo info, SubscriptionId id, SubscriptionDefinition wanted,
                                                    String memberId) {
        if (!wanted.shared() && (!id.durable() || id.clientId() == null)) {
            throw new InvalidRequestException("An unshared subscription must be durable, and needs a client id");
        }
        String groupId = id.groupId();
        ShareGroupHeartbeatRequestData join = new ShareGroupHeartbeatRequestData().setGroupId(groupId).setMemberId(memberId)
                .setSubscribedTopicNames(List.of(wanted.topic()));
        return exclusively(groupId, group -> {
            boolean continues = continues(id, wanted, memberId, group);
            return topics.jmsTopic(caller, wanted.topic()).thenCompose(found -> defaults.adopt(caller, found, groupId)).thenCompose(adopted -> {
                TopicImage topic = adopted.topic();
                return prepare(caller, id, adopted)
                        .thenCompose(deadLetterTopic -> clear(groupId, wanted, memberId, group, continues)
                                .thenCompose(cleared -> configure(id, wanted, adopted, deadLetterTopic)))
                        .thenCompose(configured -> continues && group.hasStarted(topic) ? completedFuture(null)
                                : environment.start(groupId, topic, continues ? Readable::start : Readable::end))
                        .thenCompose(started -> id.durable() ? environment.flushGroup().apply(groupId) : completedFuture(null))
                        .thenCompose(stored -> groups.heartbeat(info, join)).thenApply(joined -> Destination.of(environment, topic, groupId));
            });
        });
    }

    /** Whether the existing subscription keeps its messages. Otherwise a new one starts at the end of the log. */
    private boolean continues(SubscriptionId id, SubscriptionDefinition wanted, String memberId, ShareGroupSummary group) {
        if (group.kind() == Kind.OTHER) {
            throw new InvalidTopicException("A consumer group or Streams group has the id " + id.groupId() + ". Delete it, or choose another name");
        }
        if (group.kind() == Kind.NONE) {
            return false;
        }
        SubscriptionDefinition stored = stored(id.groupId());
        if (stored != null && stored.shared() != wanted.shared()) {
            throw new InvalidRequestException((stored.shared() ? "A shared" : "An unshared") + " durable subscription has this name and client id. "
                    + "Unsubscribe it first, or choose another name");
        }
        // If an operator has deleted the configs, the start offsets still identify the topic.
        TopicImage topic = environment.image().topic(wanted.topic());
        if (stored == null ? topic != null && group.started().containsKey(topic.id()) : stored.equals(wanted)) {
            return id.durable() || !group.members().isEmpty();
        }
        if (wanted.shared() && group.members().stream().anyMatch(member -> !member.equals(memberId))) {
            throw new GroupNotEmptyException("It has active consumers with another topic or selector. Close them first, or choose another name");
        }
        return false;
    }

    /** Does everything that can be refused before an existing subscription is replaced, and returns the dead-letter topic. */
    private CompletableFuture<String> prepare(JmsCaller caller, SubscriptionId id, Adopted adopted) {
        TopicImage topic = adopted.topic();
        if (id.durable()) {
            topics.refuseCompacted(topic, "a durable subscription");
            List<String> holders = RetentionKeys.groups(topic.configs());
            if (holders.size() >= RetentionKeys.MAX_GROUPS && !holders.contains(id.groupId())) {
                throw new PolicyViolationException("The retention of topic " + topic.name() + " already waits for " + holders.size() + " durable "
                        + "subscriptions and groups, which is the limit. Unsubscribe one, or use a shared subscription");
            }
        }
        SubscriptionDefinition stored = stored(id.groupId());
        String configured = adopted.deadLetterTopic(JmsGroupConfigs.deadLetterTopic(environment.groupConfigs(id.groupId())));
        return topics.deadLetterQueue(caller, topic,
                stored != null && configured.equals(topics.defaultDeadLetterTopic(stored.topic())) ? "" : configured);
    }

    /** The caller of an unshared subscription holds the exclusive client id, so all other members are left over from an earlier owner. */
    private CompletableFuture<Void> clear(String groupId, SubscriptionDefinition wanted, String memberId, ShareGroupSummary group,
                                          boolean continues) {
        Predicate<String> evicted = member -> member.equals(memberId) ? !continues : !wanted.shared();
        CompletableFuture<Void> done = group.members().stream().anyMatch(evicted) ? groups.evict(groupId, evicted) : completedFuture(null);
        return continues || group.kind() == Kind.NONE ? done : done.thenCompose(empty -> deleteGroup(groupId));
    }

    private CompletableFuture<Void> configure(SubscriptionId id, SubscriptionDefinition wanted, Adopted adopted, String deadLetterTopic) {
        String groupId = id.groupId();
        Map<String, String> own = new HashMap<>(wanted.configs(id.durable()));
        own.putAll(adopted.groupConfigs());
        own.put(ShareKeys.DEAD_LETTER_TOPIC, deadLetterTopic);
        ConfigChanges changes = new ConfigChanges()
                .group(groupId, JmsGroupConfigs.missing(environment.config().get(), environment.groupConfigs(groupId), own));
        return environment.apply(id.durable() ? holdOnly(changes, groupId, wanted.topic()) : changes);
    }

    /** @param held the one topic whose retention is to wait for the group; null for none */
    private ConfigChanges holdOnly(ConfigChanges changes, String groupId, String held) {
        for (TopicImage topic : environment.image().topicsByName().values()) {
            boolean wanted = topic.name().equals(held);
            if (wanted != RetentionKeys.groups(topic.configs()).contains(groupId)) {
                changes.topic(topic.name(), RetentionKeys.GROUPS, wanted ? OpType.APPEND : OpType.SUBTRACT, groupId);
            }
        }
        return changes;
    }

    public CompletableFuture<Void> unsubscribe(SubscriptionId id) {
        String groupId = id.groupId();
        return exclusively(groupId, group -> group.kind() == Kind.SHARE ? deleteGroup(groupId).thenCompose(deleted -> deleteConfigs(groupId))
                : deleteConfigs(groupId).thenRun(() -> {
                    throw new GroupIdNotFoundException("There is no such subscription. Check its name and the client id");
                }));
    }

    /** Removes an abandoned non-durable subscription and the remains of a deleted one, and restores the hold of a topic that was created again. */
    CompletableFuture<Void> review(SubscriptionId id) {
        String groupId = id.groupId();
        return groups.summary(groupId).thenCompose(seen -> !isGone(id, seen) && !lacksHold(id) ? completedFuture(null)
                : exclusively(groupId, group -> {
                    if (!isGone(id, group)) {
                        return lacksHold(id) ? environment.apply(holdOnly(new ConfigChanges(), groupId, stored(groupId).topic()))
                                : completedFuture(null);
                    }
                    return group.kind() == Kind.SHARE ? deleteGroup(groupId).thenCompose(deleted -> deleteConfigs(groupId)) : deleteConfigs(groupId);
                }));
    }

    private static boolean isGone(SubscriptionId id, ShareGroupSummary group) {
        return group.kind() != Kind.SHARE || !id.durable() && group.members().isEmpty();
    }

    private boolean lacksHold(SubscriptionId id) {
        SubscriptionDefinition stored = stored(id.groupId());
        return id.durable() && stored != null && environment.image().topic(stored.topic()) != null
                && !RetentionKeys.waitsFor(environment.image(), stored.topic(), id.groupId());
    }

    private SubscriptionDefinition stored(String groupId) {
        return SubscriptionDefinition.of(environment.groupConfigs(groupId));
    }

    private CompletableFuture<Void> deleteGroup(String groupId) {
        return environment.groups().deleteGroups(List.of(groupId)).thenAccept(results -> {
            Errors error = Errors.forCode(results.get(0).errorCode());
            if (error == Errors.NON_EMPTY_GROUP) {
                throw new GroupNotEmptyException("It has active consumers. Close them first. A consumer that has crashed counts until its session "
                        + "expires, by default after 45 seconds");
            }
            if (error == Errors.UNSTABLE_OFFSET_COMMIT) {
                throw error.exception("An unfinished transaction has received messages from it. Commit or roll back that transaction");
            }
            if (error != Errors.GROUP_ID_NOT_FOUND) {
                error.maybeThrow();
            }
            LOG.log(Level.INFO, "Deleted share group {0} of a JMS subscription", groupId);
        });
    }

    private CompletableFuture<Void> deleteConfigs(String groupId) {
        Map<String, String> deleted = new HashMap<>();
        environment.groupConfigs(groupId).keySet().forEach(key -> deleted.put(key, null));
        return environment.apply(holdOnly(new ConfigChanges().group(groupId, deleted), groupId, null));
    }

    /** Runs the operation after the group's earlier ones, with current metadata, and only if this broker is the group's coordinator. */
    private <T> CompletableFuture<T> exclusively(String groupId, Function<ShareGroupSummary, CompletableFuture<T>> operation) {
        CompletableFuture<Void> end = new CompletableFuture<>();
        CompletableFuture<Void> previous = Objects.requireNonNullElse(lastOperations.put(groupId, end), completedFuture(null));
        return previous.thenCompose(turn -> environment.catchUp().get()).thenCompose(current -> groups.summary(groupId)).thenCompose(operation)
                .whenComplete((result, error) -> {
                    lastOperations.remove(groupId, end);
                    end.complete(null);
                });
    }
}
