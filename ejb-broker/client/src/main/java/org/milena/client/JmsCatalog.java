package org.milena.client;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.protocol.PrivateApiKey;
import org.milena.protocol.jms.DestinationDefaults;
import org.milena.protocol.jms.JmsNames;
import org.milena.protocol.jms.ReplyTopics;
import org.milena.protocol.jms.SubscriptionId;
import org.milena.protocol.message.CatalogAction;
import org.milena.protocol.message.JmsCatalogRequestData;
import org.milena.protocol.message.JmsCatalogResponseData;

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
                call("An address setting", each.addTo(CatalogAction.CHECK_DEFAULTS.request("", "")),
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
        CatalogAction sends = queue ? CatalogAction.SEND_TO_QUEUE : CatalogAction.SEND_TO_TOPIC;
        CatalogAction receives = queue ? CatalogAction.RECEIVE_FROM_QUEUE : CatalogAction.RECEIVE_FROM_TOPIC;
        JmsCatalogRequestData request = addressSettings().of(queue, jmsName).addTo((use == Use.SEND ? sends : receives).request(topic, ""));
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
        JmsCatalogRequestData request = CatalogAction.SUBSCRIBE.request(topic, group).setMember(memberId)
                .setSelector(selector).setNoLocal(subscription.noLocal())
                .setShared(subscription.shared());
        return destination(call("The " + id, addressSettings().of(false, subscription.topicJmsName()).addTo(request),
                toReceive(topic).inGroup(group), coordinator(group)));
    }

    /** @param clientId null if there is none */
    public void unsubscribe(String clientId, String name, boolean durable) throws ClientException {
        SubscriptionId id = new SubscriptionId(clientId, name, durable);
        String group = valid(id::groupId);
        call("The " + id, CatalogAction.UNSUBSCRIBE.request("", group), Needs.UNKNOWN.inGroup(group), coordinator(group));
    }

    /** The reply topic of the caller's principal, which is created if it is missing. */
    public JmsDestination replyTopic() throws ClientException {
        return destination(call("The topic for temporary destinations", CatalogAction.REPLY_TOPIC.request("", ""),
                Needs.toRead(ReplyTopics.PREFIX + "* by removing the ACL that denies it"), cluster::any));
    }

    /** Claims or renews a client id. The broker releases it after 45 seconds without a renewal. */
    public void claimClientId(String clientId, String owner) throws ClientException {
        String key = valid(() -> SubscriptionId.clientIdKey(clientId));
        try {
            call("Client id " + clientId, CatalogAction.CLAIM_CLIENT_ID.request("", key).setMember(owner),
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
        call("Client id " + clientId, CatalogAction.RELEASE_CLIENT_ID.request("", key).setMember(owner),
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

    private JmsCatalogResponseData call(String what, JmsCatalogRequestData request, Needs needs, Route route) throws ClientException {
        Deadline deadline = Deadline.after(patienceMs);
        ClientException failure = null;
        boolean mayBeDone = false;
        for (int attempt = 0; ; attempt++) {
            try {
                JmsCatalogResponseData response = attempt(request, route, deadline);
                Errors error = Errors.forCode(response.errorCode());
                // The attempt whose response was lost has deleted the subscription.
                boolean isDeleted = mayBeDone && error == Errors.GROUP_ID_NOT_FOUND && CatalogAction.of(request) == CatalogAction.UNSUBSCRIBE;
                if (error == Errors.NONE || isDeleted) {
                    return response;
                }
                mayBeDone |= error == Errors.NOT_CONTROLLER || error == Errors.REQUEST_TIMED_OUT;
                throw ClientException.of(what + ": " + Objects.requireNonNullElse(response.errorMessage(),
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

    private JmsCatalogResponseData attempt(JmsCatalogRequestData request, Route route, Deadline deadline) throws ClientException {
        JmsCatalogResponseData response = send(route.broker(deadline), request, deadline);
        int coordinator = response.coordinatorId();
        return coordinator >= 0 && cluster.nodeIds(deadline).contains(coordinator) ? send(cluster.node(coordinator, deadline), request, deadline)
                : response;
    }

    private static void requireCatalog(BrokerConnection broker) throws ClientException {
        if (!broker.serves(PrivateApiKey.JMS_CATALOG)) {
            throw ClientException.refused(broker.endpoint() + " does not support Jakarta Messaging: it is Apache Kafka, or Milena 0.3 or earlier. "
                    + "Connect to a cluster whose brokers all run Milena 0.4 or later", Errors.UNSUPPORTED_VERSION);
        }
    }

    private static JmsCatalogResponseData send(BrokerConnection broker, JmsCatalogRequestData request, Deadline deadline) throws ClientException {
        requireCatalog(broker);
        short version = (short) (DestinationDefaults.of(request).equals(DestinationDefaults.NONE) ? 0 : 1);
        if (!broker.serves(PrivateApiKey.JMS_CATALOG, version)) {
            throw ClientException.refused(broker.endpoint() + " runs Milena 0.4, which cannot apply the system property "
                    + JmsAddressSettings.PROPERTY + ". Upgrade the brokers", Errors.UNSUPPORTED_VERSION);
        }
        return broker.send(broker.call(request, version, JmsCatalogResponseData.class)).await(deadline);
    }

    private static JmsDestination destination(JmsCatalogResponseData response) {
        String group = response.groupId();
        return new JmsDestination(response.topic(), group.isEmpty() ? null : group,
                response.foreignText(), response.maxMessageBytes(),
                response.deadLetterTopic(), response.expiryTopic(),
                response.maxLocks(), response.deliveryLimit());
    }
}
