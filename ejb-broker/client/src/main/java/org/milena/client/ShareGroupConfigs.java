package org.milena.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Makes a share group's configs match a member's properties. The isolation level, the initial offset and the delivery limit belong to
 * the group, so a member sets them before it joins. A config that already has a suitable value is only read. Thread-safe.
 *
 * <p>The member writes dead letters itself, with their cause. The group's delivery limit must therefore be higher than the member's, or the broker
 * would archive a record first. The group's dead-letter topic, which only Milena has, catches a record that reaches the group's limit all the same.
 *
 * <p>The configs of the {@link ShareOptions} are only ever switched on, because an operator or another member may depend on them. They cannot be set
 * during a rolling upgrade. That is no refusal: the member does not join until the upgrade is finished.
 */
public final class ShareGroupConfigs {

    private static final Logger LOG = System.getLogger(ShareGroupConfigs.class.getName());

    private static final String ISOLATION_LEVEL = "share.isolation.level";
    private static final String OFFSET_RESET = "share.auto.offset.reset";
    private static final String RENEWAL = "share.renew.acknowledge.enable";
    private static final String DELIVERY_LIMIT = "share.delivery.count.limit";
    private static final String DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final String DELAYED_DELIVERY = "milena.share.delayed.delivery.enable";
    private static final String KEY_ORDER = "milena.share.key.order.enable";
    private static final String ALL_PARTITIONS = "milena.share.assign.all.partitions.enable";
    private static final Set<String> OPTION_KEYS = Set.of(DELAYED_DELIVERY, KEY_ORDER, ALL_PARTITIONS);

    /** The default of {@code group.share.max.delivery.count.limit}. */
    private static final int HIGHEST_LIMIT = 10;
    private static final int DESCRIBE_MS = 2_000;
    private static final byte SET = 0;
    private static final Set<Errors> REFUSALS = Set.of(Errors.UNSUPPORTED_VERSION, Errors.INVALID_CONFIG, Errors.INVALID_REQUEST,
            Errors.POLICY_VIOLATION, Errors.GROUP_AUTHORIZATION_FAILED, Errors.TOPIC_AUTHORIZATION_FAILED);

    /**
     * A config that the member depends on.
     *
     * @param property the activation property that causes it
     * @param value    what it is set to if its value is not suitable
     */
    private record Requirement(String property, String key, String value, Predicate<String> suitable) {

        boolean isMetBy(Map<String, String> configs) {
            return configs.get(key) != null && suitable.test(configs.get(key));
        }
    }

    private final Cluster cluster;
    private final String groupId;
    private final int leastLimit;
    private final String deadLetterTopic;
    private final ShareOptions options;
    private final List<Requirement> requirements = new ArrayList<>();
    private volatile boolean delaysDelivery;

    /** @param leastLimit the delivery count at which the member must still receive a record */
    public ShareGroupConfigs(Cluster cluster, ConsumerConfig config, int leastLimit, String deadLetterTopic, ShareOptions options) {
        this.cluster = cluster;
        this.groupId = config.groupId();
        this.leastLimit = leastLimit;
        this.deadLetterTopic = deadLetterTopic;
        this.options = options;
        String reset = config.reset().toString();
        requirements.addAll(List.of(
                new Requirement("deliveryCountLimit", DELIVERY_LIMIT, String.valueOf(leastLimit), value -> Integer.parseInt(value) >= leastLimit),
                new Requirement("autoOffsetReset", OFFSET_RESET, reset, reset::equalsIgnoreCase),
                new Requirement("groupType=share", ISOLATION_LEVEL, "read_committed", "read_committed"::equalsIgnoreCase),
                new Requirement("groupType=share", RENEWAL, "true", Boolean::parseBoolean)));
        requireIf(options.delayedDelivery(), "delayedDelivery", DELAYED_DELIVERY);
        requireIf(options.orderByKey(), "orderByKey", KEY_ORDER);
        requireIf(options.selector() != null, "selector", ALL_PARTITIONS);
    }

    /** For a group that the broker configures, such as that of a JMS queue. Its members neither read nor set configs. */
    public static ShareGroupConfigs setByBroker(Cluster cluster, ConsumerConfig config, ShareOptions options) {
        ShareGroupConfigs configs = new ShareGroupConfigs(cluster, config, 0, null, options);
        configs.requirements.clear();
        return configs;
    }

    private void requireIf(boolean wanted, String property, String key) {
        if (wanted) {
            requirements.add(new Requirement(property, key, "true", Boolean::parseBoolean));
        }
    }

    ShareOptions options() {
        return options;
    }

    /** Reads whether the group has delayed delivery. If the cluster is not available, returns what was read last. */
    public boolean delaysDelivery() {
        try {
            Deadline deadline = Deadline.after(DESCRIBE_MS);
            describe(cluster.any(deadline), deadline);
        } catch (ClientException e) {
            LOG.log(Level.DEBUG, "The configs of share group " + groupId + " cannot be read", e);
        }
        return delaysDelivery;
    }

    /**
     * Applies the configs at a deployment. Does nothing if the cluster is not available; the member then applies them before it joins.
     *
     * @throws ClientException if the cluster refuses; the message names the property
     */
    public void applyIfAvailable(int patienceMs) throws ClientException {
        try {
            apply(Deadline.after(patienceMs));
        } catch (ClientException e) {
            if (isRefusal(e)) {
                throw e;
            }
            LOG.log(Level.DEBUG, "The configs of share group " + groupId + " cannot be checked yet", e);
        }
    }

    private static boolean isRefusal(ClientException e) {
        return e.error() != null && REFUSALS.contains(e.error());
    }

    /** Returns when all brokers report suitable values. A leader that had not seen them yet would start the group at the wrong offset. */
    void apply(Deadline deadline) throws ClientException {
        if (requirements.isEmpty()) {
            return;
        }
        BrokerConnection broker = cluster.any(deadline);
        requireShareGroups(broker);
        requireOptions(broker, deadline);
        Map<String, String> configs = describe(broker, deadline);
        List<Requirement> unmet = requirements.stream().filter(each -> !each.isMetBy(configs)).toList();
        // Crashes and redeployments also count as deliveries, so a group that has to be configured anyway gets the widest margin.
        boolean limitRaised = !unmet.isEmpty() && leastLimit < HIGHEST_LIMIT && isBelowHighest(configs.get(DELIVERY_LIMIT))
                && trySet(broker, DELIVERY_LIMIT, String.valueOf(HIGHEST_LIMIT), deadline) == null;
        for (Requirement each : unmet) {
            ClientException refusal = limitRaised && each.key.equals(DELIVERY_LIMIT) ? null : trySet(broker, each.key, each.value, deadline);
            if (refusal != null) {
                // A broker that knows an option finds it invalid only while another broker does not know it.
                boolean upgrading = OPTION_KEYS.contains(each.key) && refusal.error() == Errors.INVALID_CONFIG;
                throw ClientException.refused(each.property + " needs " + each.key + "=" + each.value + " for share group " + groupId
                        + ", which cannot be set: " + refusal.getMessage(), upgrading ? Errors.BROKER_NOT_AVAILABLE : refusal.error());
            }
        }
        if (configs.containsKey(DEAD_LETTER_TOPIC) && !deadLetterTopic.equals(configs.get(DEAD_LETTER_TOPIC))) {
            ClientException refusal = trySet(broker, DEAD_LETTER_TOPIC, deadLetterTopic, deadline);
            if (refusal != null && (configs.get(DEAD_LETTER_TOPIC) == null || configs.get(DEAD_LETTER_TOPIC).isEmpty())) {
                LOG.log(Level.WARNING, "Share group " + groupId + " has no " + DEAD_LETTER_TOPIC + ", so the broker discards a record that reaches "
                        + DELIVERY_LIMIT + " before the connector has written its dead letter. It cannot be set: " + refusal.getMessage());
            }
        }
        awaitAllBrokers(deadline);
    }

    private static boolean isBelowHighest(String limit) {
        return limit != null && Integer.parseInt(limit) < HIGHEST_LIMIT;
    }

    private static void requireShareGroups(BrokerConnection broker) throws ClientException {
        try {
            broker.version(ApiKeys.SHARE_FETCH, ShareSession.VERSION, ShareSession.VERSION);
        } catch (ClientException e) {
            throw ClientException.of("groupType=share needs a Milena with share groups, or Apache Kafka 4.3 or newer, but " + broker.endpoint()
                    + " does not support version " + ShareSession.VERSION + " of ShareFetch", Errors.UNSUPPORTED_VERSION);
        }
    }

    /** @throws ClientException a refusal if no reachable broker knows the options; another one if only some do */
    private void requireOptions(BrokerConnection broker, Deadline deadline) throws ClientException {
        if (!options.areUnknownTo(broker)) {
            return;
        }
        Set<Integer> brokers = broker.servesBranches() ? cluster.nodeIds(deadline) : Set.of();
        for (int node : brokers) {
            if (knowsOptions(node, Deadline.after(Math.max(1, deadline.millis() / brokers.size())))) {
                throw ClientException.refused(options.refusalBy(broker) + ". Finish the rolling upgrade", Errors.BROKER_NOT_AVAILABLE);
            }
        }
        throw ClientException.refused(options.refusalBy(broker), Errors.UNSUPPORTED_VERSION);
    }

    private boolean knowsOptions(int node, Deadline deadline) {
        try {
            return !options.areUnknownTo(cluster.node(node, deadline));
        } catch (ClientException e) {
            LOG.log(Level.DEBUG, "The release of broker " + node + " is not known", e);
            return false;
        }
    }

    /** An unreachable broker is skipped: it serves no fetch either, and must not keep the member from the partitions of the others. */
    private void awaitAllBrokers(Deadline deadline) throws ClientException {
        Set<Integer> brokers = cluster.nodeIds(deadline);
        long eachMs = Math.max(1, deadline.millis() / 2);
        for (int node : brokers) {
            Deadline patience = Deadline.after(eachMs);
            for (int attempt = 0; isBehind(node, patience); attempt++) {
                patience.pause(cluster.config().backoff(attempt));
                if (patience.over()) {
                    throw ClientException.of("Broker " + node + " does not have the group's configs yet", Errors.REQUEST_TIMED_OUT);
                }
            }
        }
    }

    private boolean isBehind(int node, Deadline deadline) throws ClientException {
        BrokerConnection broker;
        try {
            broker = cluster.node(node, deadline);
        } catch (ClientException e) {
            LOG.log(Level.DEBUG, "The configs of share group " + groupId + " cannot be checked at broker " + node, e);
            return false;
        }
        Map<String, String> configs = describe(broker, deadline);
        return !requirements.stream().allMatch(each -> each.isMetBy(configs));
    }

    private Map<String, String> describe(BrokerConnection broker, Deadline deadline) throws ClientException {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setResources(List.of(
                new DescribeConfigsResource().setResourceType(ConfigResource.Type.GROUP.id()).setResourceName(groupId).setConfigurationKeys(null)));
        DescribeConfigsResult result = ((DescribeConfigsResponseData) broker.send(ApiKeys.DESCRIBE_CONFIGS,
                broker.version(ApiKeys.DESCRIBE_CONFIGS, 1, 4), request).await(deadline)).results().get(0);
        Errors error = Errors.forCode(result.errorCode());
        if (error != Errors.NONE) {
            throw ClientException.refused("groupType=share must read the configs of group " + groupId
                    + " to honour autoOffsetReset and deliveryCountLimit: "
                    + reason(error, result.errorMessage(), "Grant the client's principal DESCRIBE_CONFIGS on the group"), error);
        }
        Map<String, String> configs = new HashMap<>();
        result.configs().forEach(each -> configs.put(each.name(), each.value()));
        delaysDelivery = Boolean.parseBoolean(configs.get(DELAYED_DELIVERY));
        return configs;
    }

    /**
     * Returns the broker's refusal, or null if the config was set.
     *
     * @throws ClientException for any other failure
     */
    private ClientException trySet(BrokerConnection broker, String key, String value, Deadline deadline) throws ClientException {
        AlterConfigsResource resource = new AlterConfigsResource().setResourceType(ConfigResource.Type.GROUP.id()).setResourceName(groupId);
        resource.configs().add(new AlterableConfig().setName(key).setConfigOperation(SET).setValue(value));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        AlterConfigsResourceResponse result = ((IncrementalAlterConfigsResponseData) broker.send(ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                broker.version(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, 1), request).await(deadline)).responses().get(0);
        Errors error = Errors.forCode(result.errorCode());
        if (error == Errors.NONE) {
            LOG.log(Level.INFO, "Set {0}={1} for share group {2}", key, value, groupId);
            return null;
        }
        ClientException failure = ClientException.refused(reason(error, result.errorMessage(),
                "Grant the client's principal ALTER_CONFIGS on the group, or set the config with kafka-configs"), error);
        if (!isRefusal(failure)) {
            throw failure;
        }
        return failure;
    }

    private static String reason(Errors error, String message, String remedyIfDenied) {
        String text = message == null || message.isEmpty() ? error.message() : message;
        return error == Errors.GROUP_AUTHORIZATION_FAILED ? text.replaceFirst("\\.$", "") + ". " + remedyIfDenied : text;
    }
}
