package org.milena.client;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.jms.DestinationDefaults;
import org.milena.protocol.jms.JmsNames;
import org.milena.protocol.jms.ReplyTopics;
import org.milena.protocol.jms.SubscriptionId;
import org.milena.protocol.schema.JmsCatalogSchemas;
import org.milena.protocol.schema.JmsCatalogSchemas.Action;

/**
 * Has the broker find or create what is behind JMS destinations, subscriptions and client ids. Each method retries temporary failures for
 * {@code delivery.timeout.ms}. Thread-safe; no result is cached.
 *
 * <p>{@link ClientException#error} is INVALID_TOPIC_EXCEPTION for an invalid name or an unusable topic, UNKNOWN_TOPIC_OR_PARTITION for a destination
 * that is missing and was not created, GROUP_ID_NOT_FOUND for a missing subscription, NON_EMPTY_GROUP for one in use, and DUPLICATE_RESOURCE for a
 * client id that is taken.
 */
public final class JmsCatalog {

    /** What a destination is needed for. Browsing is RECEIVE. */
    public enum Use { SEND, RECEIVE }

    /** Chooses the broker for one attempt. */
    private interface Route {
        BrokerConnection broker(Deadline deadline) throws ClientException;
    }

    private final Cluster cluster;
    private final int patienceMs;
    private final String addressSettings;
    /** The connection of each claimed client id, by its key. The broker releases the id when that connection closes. */
    private final Map<String, BrokerConnection> claims = new ConcurrentHashMap<>();

    public JmsCatalog(Cluster cluster) {
        this(cluster, cluster.config().deliveryTimeoutMs());
    }

    /** @param patienceMs how long to retry, instead of {@code delivery.timeout.ms} */
    public JmsCatalog(Cluster cluster, int patienceMs) {
        this(cluster, patienceMs, System.getProperty(JmsAddressSettings.PROPERTY, ""));
    }

    /** @param addressSettings instead of the system property {@value JmsAddressSettings#PROPERTY} */
    public JmsCatalog(Cluster cluster, int patienceMs, String addressSettings) {
        this.cluster = cluster;
        this.patienceMs = patienceMs;
        this.addressSettings = addressSettings;
    }

    /** Checks that a broker serves this client as a JMS provider, and that its configs allow the address settings. Changes nothing. */
    public void check() throws ClientException {
        requireCatalog(cluster.any(Deadline.after(patienceMs)));
        for (DestinationDefaults each : addressSettings().all()) {
            if (!each.equals(DestinationDefaults.NONE)) {
                call("An address setting", JmsCatalogSchemas.withDefaults(JmsCatalogSchemas.request(Action.CHECK_DEFAULTS, "", ""), each),
                        Needs.UNKNOWN, cluster::any);
            }
        }
    }

    private JmsAddressSettings addressSettings() throws ClientException {
        try {
            return new JmsAddressSettings(addressSettings);
        } catch (IllegalArgumentException e) {
            throw ClientException.refused("The system property " + JmsAddressSettings.PROPERTY + " is invalid: " + e.getMessage(),
                    Errors.INVALID_CONFIG);
        }
    }

    /** Creates the destination if necessary. For RECEIVE, a queue's share group then has start offsets and a dead-letter topic. */
    public JmsDestination resolve(boolean queue, String jmsName, Use use) throws ClientException {
        String topic = valid(() -> JmsNames.topic(queue, jmsName));
        String what = (queue ? "Queue " : "Topic ") + jmsName;
        Action sends = queue ? Action.SEND_TO_QUEUE : Action.SEND_TO_TOPIC;
        Action receives = queue ? Action.RECEIVE_FROM_QUEUE : Action.RECEIVE_FROM_TOPIC;
        Struct request = JmsCatalogSchemas.withDefaults(JmsCatalogSchemas.request(use == Use.SEND ? sends : receives, topic, ""),
                addressSettings().of(queue, jmsName));
        if (use == Use.SEND) { // a sender has no right on the group, and so cannot look up its coordinator
            return destination(call(what, request, Needs.toWrite(topic), cluster::any));
        }
        return destination(queue ? call(what, request, toReceive(topic).inGroup(topic), coordinator(topic))
                : call(what, request, toReceive(topic), cluster::any));
    }

    /**
     * Creates, replaces or continues a subscription, and joins the member to its group. For an unshared one, all other members are removed: the
     * caller must hold the client id, and must itself refuse a second consumer of its own connection.
     */
    public JmsDestination subscribe(JmsSubscription subscription, String memberId) throws ClientException {
        String topic = valid(() -> JmsNames.topic(false, subscription.topicJmsName()));
        SubscriptionId id = new SubscriptionId(subscription.clientId(), subscription.name(), subscription.durable());
        String group = valid(id::groupId);
        String selector = Objects.requireNonNullElse(subscription.selector(), "");
        if (selector.getBytes(StandardCharsets.UTF_8).length > Short.MAX_VALUE) {
            throw ClientException.refused("The selector of a subscription can have at most " + Short.MAX_VALUE + " bytes", Errors.INVALID_REQUEST);
        }
        Struct request = JmsCatalogSchemas.request(Action.SUBSCRIBE, topic, group).set(JmsCatalogSchemas.MEMBER.name, memberId)
                .set(JmsCatalogSchemas.SELECTOR.name, selector).set(JmsCatalogSchemas.NO_LOCAL.name, subscription.noLocal())
                .set(JmsCatalogSchemas.SHARED.name, subscription.shared());
        return destination(call("The " + id, JmsCatalogSchemas.withDefaults(request, addressSettings().of(false, subscription.topicJmsName())),
                toReceive(topic).inGroup(group), coordinator(group)));
    }

    /** @param clientId null if there is none */
    public void unsubscribe(String clientId, String name, boolean durable) throws ClientException {
        SubscriptionId id = new SubscriptionId(clientId, name, durable);
        String group = valid(id::groupId);
        call("The " + id, JmsCatalogSchemas.request(Action.UNSUBSCRIBE, "", group), Needs.UNKNOWN.inGroup(group), coordinator(group));
    }

    /** The reply topic of the caller's principal, which is created if it is missing. */
    public JmsDestination replyTopic() throws ClientException {
        return destination(call("The topic for temporary destinations", JmsCatalogSchemas.request(Action.REPLY_TOPIC, "", ""),
                Needs.toRead(ReplyTopics.PREFIX + "* by removing the ACL that denies it"), cluster::any));
    }

    /** Claims or renews a client id. The broker releases it after 45 seconds without a renewal. */
    public void claimClientId(String clientId, String owner) throws ClientException {
        String key = valid(() -> SubscriptionId.clientIdKey(clientId));
        try {
            call("Client id " + clientId, JmsCatalogSchemas.request(Action.CLAIM_CLIENT_ID, "", key).set(JmsCatalogSchemas.MEMBER.name, owner),
                    Needs.UNKNOWN.inGroup(key), deadline -> claimConnection(key, deadline));
        } catch (ClientException e) {
            if (e.error() != Errors.DUPLICATE_RESOURCE) { // otherwise the holder may be another owner of this catalog
                claims.remove(key);
            }
            throw e;
        }
    }

    /** Does nothing if another owner has the client id. */
    public void releaseClientId(String clientId, String owner) throws ClientException {
        String key = valid(() -> SubscriptionId.clientIdKey(clientId));
        claims.remove(key);
        call("Client id " + clientId, JmsCatalogSchemas.request(Action.RELEASE_CLIENT_ID, "", key).set(JmsCatalogSchemas.MEMBER.name, owner),
                Needs.UNKNOWN.inGroup(key), coordinator(key));
    }

    private BrokerConnection claimConnection(String key, Deadline deadline) throws ClientException {
        BrokerConnection current = cluster.membershipCoordinator(key, deadline);
        return claims.merge(key, current,
                (known, other) -> known.isOpen() && !known.isRetired() && known.endpoint().equals(other.endpoint()) ? known : other);
    }

    private Route coordinator(String group) {
        return deadline -> cluster.membershipCoordinator(group, deadline);
    }

    private static Needs toReceive(String topic) {
        return Needs.toRead(topic + " (and CREATE, if the topic does not exist)");
    }

    private static String valid(Supplier<String> name) throws ClientException {
        try {
            return name.get();
        } catch (InvalidTopicException e) {
            throw ClientException.refused(e.getMessage(), Errors.INVALID_TOPIC_EXCEPTION);
        }
    }

    private Struct call(String what, Struct request, Needs needs, Route route) throws ClientException {
        Deadline deadline = Deadline.after(patienceMs);
        ClientException failure = null;
        boolean mayBeDone = false;
        for (int attempt = 0; ; attempt++) {
            try {
                Struct response = attempt(request, route, deadline);
                Errors error = Errors.forCode(response.getShort(JmsCatalogSchemas.ERROR.name));
                // The attempt whose response was lost has deleted the subscription.
                if (error == Errors.NONE || mayBeDone && error == Errors.GROUP_ID_NOT_FOUND && Action.of(request) == Action.UNSUBSCRIBE) {
                    return response;
                }
                mayBeDone |= error == Errors.NOT_CONTROLLER || error == Errors.REQUEST_TIMED_OUT;
                throw ClientException.of(what + ": " + Objects.requireNonNullElse(response.getString(JmsCatalogSchemas.MESSAGE.name),
                        error.message()), error, needs);
            } catch (ClientException e) {
                mayBeDone |= e.outcomeUnknown();
                failure = e.orBefore(failure);
            }
            if (!failure.retriable() || failure.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION) {
                throw failure;
            }
            if (needs.groupId() != null) {
                cluster.forgetGroup(needs.groupId());
            }
            deadline.pause(cluster.config().backoff(attempt));
            if (deadline.over()) {
                throw ClientException.timedOut(what + " was not available", deadline, failure, mayBeDone);
            }
        }
    }

    private Struct attempt(Struct request, Route route, Deadline deadline) throws ClientException {
        Struct response = send(route.broker(deadline), request, deadline);
        int coordinator = response.getInt(JmsCatalogSchemas.COORDINATOR.name);
        return coordinator >= 0 && cluster.nodeIds(deadline).contains(coordinator) ? send(cluster.node(coordinator, deadline), request, deadline)
                : response;
    }

    private static void requireCatalog(BrokerConnection broker) throws ClientException {
        if (!broker.serves(PrivateApiKey.JMS_CATALOG)) {
            throw ClientException.refused(broker.endpoint() + " does not support Jakarta Messaging: it is Apache Kafka, or Milena 0.3 or earlier. "
                    + "Connect to a cluster whose brokers all run Milena 0.4 or later", Errors.UNSUPPORTED_VERSION);
        }
    }

    private static Struct send(BrokerConnection broker, Struct request, Deadline deadline) throws ClientException {
        requireCatalog(broker);
        if (!broker.serves(PrivateApiKey.JMS_CATALOG, PrivateApiKey.JMS_CATALOG.versionOf(request))) {
            throw ClientException.refused(broker.endpoint() + " runs Milena 0.4, which cannot apply the system property "
                    + JmsAddressSettings.PROPERTY + ". Upgrade the brokers", Errors.UNSUPPORTED_VERSION);
        }
        return broker.send(PrivateApiKey.JMS_CATALOG, request, response -> response).await(deadline);
    }

    private static JmsDestination destination(Struct response) {
        String group = response.getString(JmsCatalogSchemas.GROUP.name);
        return new JmsDestination(response.getString(JmsCatalogSchemas.TOPIC.name), group.isEmpty() ? null : group,
                (Boolean) response.get(JmsCatalogSchemas.FOREIGN_TEXT.name), response.getInt(JmsCatalogSchemas.MAX_MESSAGE_BYTES.name),
                response.getString(JmsCatalogSchemas.DEAD_LETTER_TOPIC.name), response.getString(JmsCatalogSchemas.EXPIRY_TOPIC.name),
                response.getInt(JmsCatalogSchemas.MAX_LOCKS.name), response.getInt(JmsCatalogSchemas.DELIVERY_LIMIT.name));
    }
}
