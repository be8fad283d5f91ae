package org.milena.broker.controller.config;

import static java.lang.System.Logger.Level.INFO;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.requests.ApiError;
import org.milena.broker.authorizer.Authorization;
import org.milena.broker.cluster.Feature;
import org.milena.broker.config.AuthorizerKeys;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.config.ConfigChange;
import org.milena.broker.config.ConfigChange.OpType;
import org.milena.broker.config.ConfigChange.Operation;
import org.milena.broker.config.ConfigValidation;
import org.milena.broker.config.CordonedLogDirs;
import org.milena.broker.config.CurrentBrokerConfig;
import org.milena.broker.config.GroupKeys;
import org.milena.broker.config.TopicKeys;
import org.milena.broker.controller.acl.AclAdministration;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.context.BrokerLogDirs;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.controller.partition.Reconciliations;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.metadata.MetadataImages;
import org.milena.broker.metadata.MetadataKinds;
import org.milena.broker.metadata.Reconciliation;
import org.milena.broker.metadata.ResourceKind;
import org.milena.common.config.ConfigKeys;

/** Alters the settings of topics, brokers and groups; runs on the serial executor. */
public final class ConfigAlteration {

    /**
     * One resource of a request.
     *
     * @param replace true for the older AlterConfigs: keys that are not named go back to their default
     */
    public record Alteration(ConfigResource resource, List<Operation> operations, boolean replace) {
    }

    private static final System.Logger LOG = System.getLogger(ConfigAlteration.class.getName());

    private final AdminContext context;
    private final SettingsBesideLogs besideLogs;
    private final RegisteredBrokers registered;
    private final AclAdministration acls;
    private final BrokerLogDirs logDirs;

    public ConfigAlteration(AdminContext context, SettingsBesideLogs besideLogs, RegisteredBrokers registered, AclAdministration acls) {
        this.acls = acls;
        this.logDirs = new BrokerLogDirs(context, registered);
        this.context = context;
        this.besideLogs = besideLogs;
        this.registered = registered;
    }

    /** One result for each alteration, in order. */
    public List<ApiError> alter(List<Alteration> alterations, boolean validateOnly, Authorization sender) {
        Map<ConfigResource, Integer> occurrences = new HashMap<>();
        alterations.forEach(a -> occurrences.merge(a.resource(), 1, Integer::sum));
        List<ApiError> results = new ArrayList<>();
        for (Alteration alteration : alterations) {
            try {
                if (occurrences.get(alteration.resource()) > 1) {
                    throw new InvalidRequestException("Each resource must appear at most once.");
                }
                alter(alteration, validateOnly, sender);
                results.add(ApiError.NONE);
            } catch (RuntimeException e) {
                results.add(ApiError.fromThrowable(e));
            }
        }
        if (!validateOnly && occurrences.keySet().stream().anyMatch(resource -> resource.type() != ConfigResource.Type.TOPIC)) {
            besideLogs.save();
        }
        return results;
    }

    private void alter(Alteration alteration, boolean validateOnly, Authorization sender) {
        switch (alteration.resource().type()) {
            case TOPIC -> alterTopic(alteration, validateOnly, sender);
            case BROKER -> alterBroker(alteration, validateOnly, sender);
            case GROUP -> alterGroup(alteration, validateOnly, sender);
            default -> throw new InvalidRequestException("Unknown resource type " + alteration.resource().type().id());
        }
    }

    /** What is named is written though it seems to be so already: a change whose outcome was never known may lie in the database. */
    private static Map<String, String> changes(Alteration alteration, Map<String, String> current, Map<String, String> next) {
        Map<String, String> changes = ConfigChange.difference(current, next);
        alteration.operations().forEach(operation -> changes.put(operation.key(), next.get(operation.key())));
        return changes;
    }

    private static Map<String, String> next(Alteration alteration, ConfigKeys keys, Map<String, String> current) {
        return ConfigChange.apply(keys, alteration.replace() ? Map.of() : current, alteration.operations());
    }

    private void alterTopic(Alteration alteration, boolean validateOnly, Authorization sender) {
        String name = alteration.resource().name();
        if (name.isEmpty()) {
            throw new InvalidRequestException("Default topic resources are not allowed.");
        }
        Topic.validate(name);
        TopicImage topic = context.image().topic(name);
        Map<String, String> current = topic == null ? Map.of() : topic.configs();
        Map<String, String> next = next(alteration, TopicKeys.KEYS, current);
        JmsRetention.keepGroups(name, current, next, context.image());
        CleanupHold.keepUnlessReleased(alteration.operations(), current, next);
        ConfigValidation.topic(next, context.config().get());
        RemoteStorageGuard.checkConfigs(name, current, next, context.config().get());
        ConfigLevelGuard.check(TopicKeys.KEYS, ConfigChange.difference(current, next), registered);
        RetentionGroupsGuard.checkAlteration(name, current, next, sender, context.config().get());
        SchemaTopicGuard.checkAlteration(topic, next, sender, context.image(), registered);
        if (topic == null) {
            throw new UnknownTopicOrPartitionException("The topic '" + name + "' does not exist.");
        }
        if (!validateOnly) {
            boolean becomesTiered = Reconciliation.appliesTo(next) && !Reconciliation.appliesTo(current);
            write(context, becomesTiered ? unconfirmed(topic) : topic, changes(alteration, current, next), next);
        }
    }

    /** No record of the topic has been compared with the bucket, which may have others from before a restore. */
    private TopicImage unconfirmed(TopicImage topic) {
        return !registered.isSupported(Feature.RECONCILIATION) ? topic
                : new Reconciliations(context, registered.view().isEmpty()).change(topic, partition -> Reconciliation.NONE.unconfirmedFrom(0));
    }

    /** Stores and publishes settings of a topic that have been checked. */
    public static void write(AdminContext context, TopicImage topic, Map<String, String> changes, Map<String, String> next) {
        context.store().alterConfigs("topic", topic.name(), changes);
        boolean held = topic.configsHeld() && !UnknownSettings.known(next);
        if (topic.configsHeld() && !held) {
            context.store().releaseConfigs(topic.id());
            LOG.log(INFO, "The configs of topic {0} are now known, so retention and compaction resume", topic.name());
        }
        context.cache().publish(MetadataImages.with(context.image(), List.of(MetadataImages.withConfigs(topic, next, held))));
        LOG.log(INFO, "The configs of topic {0} are now {1}", topic.name(), next);
    }

    private void alterBroker(Alteration alteration, boolean validateOnly, Authorization sender) {
        String name = alteration.resource().name();
        checkBroker(name);
        Map<String, String> current = context.image().brokerConfigs().getOrDefault(name, Map.of());
        Map<String, String> next = next(alteration, BrokerKeys.KEYS, current);
        if (alteration.replace() && current.containsKey(AuthorizerKeys.MODE)) { // omitting the mode must not turn enforcement off
            next.putIfAbsent(AuthorizerKeys.MODE, current.get(AuthorizerKeys.MODE));
        }
        boolean changesSecurity = SecurityConfigGuard.check(name,
                alteration.replace() ? ConfigChange.difference(current, next) : changes(alteration, current, next), sender, registered);
        ConfigValidation.broker(name, next, context.config().get());
        if (context.config() instanceof CurrentBrokerConfig own && name.equals(String.valueOf(own.get().nodeId()))) {
            ConfigValidation.ownBroker(next, alteration.operations().stream().map(Operation::key).toList(), own);
        }
        ConfigLevelGuard.check(BrokerKeys.KEYS, ConfigChange.difference(current, next), registered);
        InheritedCompaction.checkBrokerDefault(name, current, next, context.image(), context.config().get());
        checkCordon(name, ConfigChange.difference(current, next).get(CordonedLogDirs.KEY));
        if (validateOnly) {
            return;
        }
        write(MetadataKinds.BROKER_CONFIGS, alteration, next);
        if (changesSecurity) {
            acls.raiseRevision();
        }
        LOG.log(INFO, "The dynamic configs of {0} are now {1}", name.isEmpty() ? "all brokers" : "broker " + name, next);
    }

    /** @param value null if it is deleted or unchanged. An unchanged one may name a directory that the broker no longer has */
    private void checkCordon(String broker, String value) {
        try {
            if (value != null) {
                CordonedLogDirs.check(logDirs.of(Integer.parseInt(broker)), value);
            }
        } catch (ConfigException e) {
            throw new InvalidRequestException(e.getMessage());
        }
    }

    private void checkBroker(String name) {
        if (name.isEmpty()) {
            return;
        }
        int self = context.config().get().nodeId();
        try {
            int id = Integer.parseInt(name);
            if (id != self && context.image().brokers().stream().noneMatch(broker -> broker.id() == id)) {
                throw new InvalidRequestException("Unexpected broker id, expected " + self + ", but received " + name);
            }
        } catch (NumberFormatException e) {
            throw new InvalidRequestException("Node id must be an integer, but it is: " + name);
        }
    }

    private void alterGroup(Alteration alteration, boolean validateOnly, Authorization sender) {
        String name = alteration.resource().name();
        if (name.isEmpty()) {
            throw new InvalidRequestException("Default group resources are not allowed.");
        }
        Map<String, String> current = context.image().groupConfigs().getOrDefault(name, Map.of());
        Map<String, String> next = next(alteration, GroupKeys.KEYS, current);
        ConfigValidation.group(next, context.config().get());
        GroupConfigGuard.check(changes(alteration, current, next), sender, registered, context.config().get());
        if (validateOnly) {
            return;
        }
        write(MetadataKinds.GROUP_CONFIGS, alteration, next);
        LOG.log(INFO, "The configs of group {0} are now {1}", name, next);
    }

    private void write(ResourceKind<String, Map<String, String>> kind, Alteration alteration, Map<String, String> next) {
        List<String> requested = alteration.operations().stream().map(Operation::key).toList();
        context.cache().publish(kind.write(context.store(), context.image(), alteration.resource().name(), next, requested));
    }

    /** Reads the operations of a request; an unknown type becomes null, which is refused when its turn comes. */
    public static <T> List<Operation> operations(Collection<T> configs, Function<T, String> name, Function<T, Byte> type, Function<T, String> value) {
        List<Operation> result = new ArrayList<>();
        for (T config : configs) {
            result.add(new Operation(name.apply(config), OpType.of(type.apply(config)), value.apply(config)));
        }
        return result;
    }
}
