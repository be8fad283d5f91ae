package org.milena.jms.ra;

import jakarta.jms.JMSException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.milena.client.JmsSubscription;
import org.milena.connector.ra.DeclaredQueue;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.destination.MilenaTopic;
import org.milena.jms.error.ForeignFeatures;
import org.milena.protocol.selector.Selector;

/**
 * The activation properties of a {@link MessageListener} bean: those of the specification, and the common ones of Artemis and OpenMQ.
 * {@code docs/develop/jms.md} describes them. An empty value counts as not set.
 */
public class JmsActivationSpec extends ForeignProperties {

    private static final long serialVersionUID = 1L;
    /** As with Artemis. */
    private static final int DEFAULT_SESSIONS = 15;
    private static final int DEFAULT_MAX_BACKOFF_MS = 60_000;
    private static final Set<String> ACKNOWLEDGE_MODES = Set.of("auto-acknowledge", "dups-ok-acknowledge");

    private String destinationLookup;
    private String destination;
    private String useJNDI;
    private String destinationType;
    private String connectionFactoryLookup;
    private String messageSelector;
    private String acknowledgeMode;
    private String subscriptionDurability;
    private String subscriptionName;
    private String subscriptionScope;
    private String shareSubscriptions;
    private String clientId;
    private String maxSession;
    private String transactionTimeout;
    private String allowedPackages;
    private String deliveryCountLimit;
    private String redeliveryBackoffMs;
    private String redeliveryBackoffMaxMs;
    private String endpointExceptionRedeliveryAttempts;
    /** From Payara's descriptor of the bean. */
    private String boundTo;
    private int poolSize;

    public JmsActivationSpec() {
    }

    /** Takes from Payara's descriptor what the activation properties leave open. */
    final void complete(PayaraBean bean) {
        boundTo = bean.jndiName();
        poolSize = bean.poolSize();
        if (subscriptionName == null) {
            subscriptionName = bean.subscriptionName();
        }
        if (connectionFactoryLookup == null && bean.factory() != null
                && DestinationLookup.lookUp("mdb-connection-factory", bean.factory()) instanceof PooledConnectionFactory) {
            connectionFactoryLookup = bean.factory();
        }
    }

    /** Sessions beyond the server's pool of beans would get no bean, and postpone their messages out of order. */
    private int sessions() {
        boolean poolIsChosen = poolSize > 0 && poolSize != PayaraBean.DEFAULT_POOL_SIZE;
        int sessions = number("maxSession", 1, maxSession, poolIsChosen ? poolSize : DEFAULT_SESSIONS);
        return poolSize > 0 ? Math.min(sessions, poolSize) : sessions;
    }

    /** @throws IllegalArgumentException for a mistake that shows without a lookup and without a broker */
    final void checkAlone() {
        limits();
        flag("useJNDI", useJNDI, true);
        if (destinationType != null && destinationType.endsWith("Topic")) {
            subscription(new MilenaTopic("topic"), null);
        }
    }

    @Override
    protected String defaultKafkaClientId() {
        return JmsResourceAdapter.KAFKA_CLIENT_ID;
    }

    @Override
    protected String jmxDomain() {
        return "org.milena.jms";
    }

    @Override
    protected Limits limits() {
        checkForeignProperties();
        if (acknowledgeMode != null && !ACKNOWLEDGE_MODES.contains(acknowledgeMode.toLowerCase(Locale.ROOT).replace('_', '-'))) {
            throw new IllegalArgumentException("acknowledgeMode must be Auto-acknowledge or Dups-ok-acknowledge, not \"" + acknowledgeMode + "\"");
        }
        flag("shareSubscriptions", shareSubscriptions, true); // the subscription of a bean is always shared
        selector();
        int redeliveries = number("endpointExceptionRedeliveryAttempts", 0, endpointExceptionRedeliveryAttempts, -1);
        int backoffMs = number("redeliveryBackoffMs", 0, redeliveryBackoffMs, 0);
        return new Limits(sessions(),
                number("deliveryCountLimit", 1, deliveryCountLimit, (int) Math.min(Integer.MAX_VALUE, redeliveries + 1L)), backoffMs,
                number("redeliveryBackoffMaxMs", 0, redeliveryBackoffMaxMs, Math.max(backoffMs, DEFAULT_MAX_BACKOFF_MS)),
                number("transactionTimeout", 0, transactionTimeout, 0));
    }

    private Selector selector() {
        try {
            return messageSelector == null ? null : Selector.parse(messageSelector);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("messageSelector is invalid. " + e.getMessage(), e);
        }
    }

    @Override
    protected DeclaredQueue queue(Class<?> bean, Map<String, DefinedDestination> defined) {
        String packages = allowedPackages;
        if (connectionFactoryLookup != null) {
            JmsManagedConnectionFactory factory = lookUpFactory();
            connectLike(factory);
            packages = packages == null ? factory.getAllowedPackages() : packages;
        }
        MilenaDestination found = new DestinationLookup(destinationLookup, destination, flag("useJNDI", useJNDI, true), destinationType, defined)
                .find(bean, boundTo);
        Selector selector = selector();
        checkForeignSyntax(found);
        return new BeanQueue(found, found.isQueue() ? null : subscription(found, selector == null ? null : selector.text()), selector,
                JmsResourceAdapter.filter(packages, getResourceAdapter()));
    }

    private void checkForeignSyntax(MilenaDestination found) {
        try {
            ForeignFeatures.checkDestination(found.name());
            if (messageSelector != null) {
                ForeignFeatures.checkSelector(messageSelector, found.toString());
            }
        } catch (JMSException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private JmsManagedConnectionFactory lookUpFactory() {
        Object found = DestinationLookup.lookUp("connectionFactoryLookup", connectionFactoryLookup);
        if (found instanceof PooledConnectionFactory own) {
            return own.properties();
        }
        throw new IllegalArgumentException("connectionFactoryLookup: " + connectionFactoryLookup + (found == null ? " is not bound in JNDI"
                : " is a " + found.getClass().getName()) + ". Name a connection factory of milena-jms.rar, or remove the property");
    }

    /** As with Artemis, a non-durable subscription belongs to one activation, whatever its name. OpenMQ's scope Cluster shares it. */
    private JmsSubscription subscription(MilenaDestination topic, String selector) {
        boolean durable = isFirstOf("subscriptionDurability", subscriptionDurability, "Durable", "NonDurable");
        boolean clusterScope = isFirstOf("subscriptionScope", subscriptionScope, "Cluster", "Instance");
        if (!durable && !clusterScope) { // the name begins with the topic's, so that a prefixed ACL can cover the group
            return new JmsSubscription(topic.name(), null, topic.name() + "." + Uuid.randomUuid(), false, true, selector, false);
        }
        if (subscriptionScope != null && !clusterScope) {
            throw new IllegalArgumentException("Milena does not support subscriptionScope Instance for a durable subscription. Give the bean another"
                    + " subscriptionName or clientId on each server");
        }
        if (subscriptionName == null) {
            throw new IllegalArgumentException("subscriptionName must be set for " + (durable ? "a durable subscription" : "the scope Cluster")
                    + ". Choose a name that no other bean has");
        }
        DestinationLookup.requireResolved("subscriptionName", subscriptionName);
        DestinationLookup.requireResolved("clientId", clientId);
        return new JmsSubscription(topic.name(), clientId, subscriptionName, durable, true, selector, false);
    }

    private static boolean isFirstOf(String property, String value, String yes, String no) {
        if (value != null && !value.equalsIgnoreCase(yes) && !value.equalsIgnoreCase(no)) {
            throw new IllegalArgumentException(property + " must be " + yes + " or " + no + ", not \"" + value + "\"");
        }
        return yes.equalsIgnoreCase(value);
    }

    public String getDestinationLookup() {
        return destinationLookup;
    }

    public void setDestinationLookup(String value) {
        destinationLookup = stripped(value);
    }

    public String getDestination() {
        return destination;
    }

    public void setDestination(String value) {
        destination = stripped(value);
    }

    public String getUseJNDI() {
        return useJNDI;
    }

    public void setUseJNDI(String value) {
        useJNDI = stripped(value);
    }

    public String getDestinationType() {
        return destinationType;
    }

    public void setDestinationType(String value) {
        destinationType = stripped(value);
    }

    public String getConnectionFactoryLookup() {
        return connectionFactoryLookup;
    }

    public void setConnectionFactoryLookup(String value) {
        connectionFactoryLookup = stripped(value);
    }

    public String getMessageSelector() {
        return messageSelector;
    }

    public void setMessageSelector(String value) {
        messageSelector = stripped(value);
    }

    public String getAcknowledgeMode() {
        return acknowledgeMode;
    }

    public void setAcknowledgeMode(String value) {
        acknowledgeMode = stripped(value);
    }

    public String getSubscriptionDurability() {
        return subscriptionDurability;
    }

    public void setSubscriptionDurability(String value) {
        subscriptionDurability = stripped(value);
    }

    public String getSubscriptionName() {
        return subscriptionName;
    }

    public void setSubscriptionName(String value) {
        subscriptionName = stripped(value);
    }

    public String getSubscriptionScope() {
        return subscriptionScope;
    }

    public void setSubscriptionScope(String value) {
        subscriptionScope = stripped(value);
    }

    public String getShareSubscriptions() {
        return shareSubscriptions;
    }

    public void setShareSubscriptions(String value) {
        shareSubscriptions = stripped(value);
    }

    public String getClientId() {
        return clientId;
    }

    public void setClientId(String value) {
        clientId = stripped(value);
    }

    public String getMaxSession() {
        return maxSession;
    }

    public void setMaxSession(String value) {
        maxSession = stripped(value);
    }

    public String getTransactionTimeout() {
        return transactionTimeout;
    }

    public void setTransactionTimeout(String value) {
        transactionTimeout = stripped(value);
    }

    public String getAllowedPackages() {
        return allowedPackages;
    }

    public void setAllowedPackages(String value) {
        allowedPackages = stripped(value);
    }

    public String getDeliveryCountLimit() {
        return deliveryCountLimit;
    }

    public void setDeliveryCountLimit(String value) {
        deliveryCountLimit = stripped(value);
    }

    public String getRedeliveryBackoffMs() {
        return redeliveryBackoffMs;
    }

    public void setRedeliveryBackoffMs(String value) {
        redeliveryBackoffMs = stripped(value);
    }

    public String getRedeliveryBackoffMaxMs() {
        return redeliveryBackoffMaxMs;
    }

    public void setRedeliveryBackoffMaxMs(String value) {
        redeliveryBackoffMaxMs = stripped(value);
    }

    public String getEndpointExceptionRedeliveryAttempts() {
        return endpointExceptionRedeliveryAttempts;
    }

    public void setEndpointExceptionRedeliveryAttempts(String value) {
        endpointExceptionRedeliveryAttempts = stripped(value);
    }

    // ---- other providers' names for the same properties

    public void setClientID(String value) {
        setClientId(value);
    }

    public void setEndpointPoolMaxSize(String value) {
        setMaxSession(value);
    }

    public void setMaxSessions(String value) {
        setMaxSession(value);
    }

    public void setDeserializationWhiteList(String value) {
        setAllowedPackages(value);
    }

    public void setDeserializationAllowList(String value) {
        setAllowedPackages(value);
    }

    public void setEndpointExceptionRedeliveryInterval(String value) {
        setRedeliveryBackoffMs(value);
        setRedeliveryBackoffMaxMs(value);
    }
}
