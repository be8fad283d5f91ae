package org.milena.jms.session;

import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ClientException;
import org.milena.client.ConsumedRecord;
import org.milena.client.JmsCatalog;
import org.milena.client.JmsDestination;
import org.milena.client.JmsSubscription;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.destination.TemporaryDestination;
import org.milena.jms.error.ForeignFeatures;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.message.MessageCodec;
import org.milena.jms.source.MessageSource;
import org.milena.jms.source.Receivers;
import org.milena.jms.source.Replies;
import org.milena.protocol.selector.Selector;

/** Opens the source that fits a new consumer's destination and subscription. */
final class Subscriptions {

    /**
     * What a consumer reads.
     *
     * @param resolved null for a temporary destination
     * @param onClose  runs after the source has been closed
     */
    record Opened(MessageSource source, JmsDestination resolved, RecordFilter filter, Runnable onClose) {
    }

    /** @param name null for a consumer without a named subscription */
    record Request(MilenaDestination destination, Selector selector, boolean noLocal, String name, boolean durable, boolean shared) {

        String selectorText() {
            return selector == null ? null : selector.text();
        }
    }

    private static final Runnable NOTHING = () -> { };

    private final MilenaConnection connection;
    private final JmsClient client;

    Subscriptions(MilenaConnection connection) {
        this.connection = connection;
        this.client = connection.client();
    }

    /** Returns null for a null or blank text. */
    static Selector parse(String selector) throws InvalidSelectorException {
        try {
            return selector == null || selector.isBlank() ? null : Selector.parse(selector);
        } catch (org.milena.protocol.selector.InvalidSelectorException e) {
            throw JmsErrors.caused(new InvalidSelectorException(e.getMessage()), e);
        }
    }

    /** For queues, where a record that does not match stays for other consumers. */
    static boolean matches(Selector selector, ConsumedRecord record, Uuid topicId) {
        return selector == null || MessageCodec.matches(selector, record, topicId);
    }

    Opened open(Request request, Runnable available) throws JMSException {
        MilenaDestination destination = request.destination();
        if (request.selector() != null) {
            ForeignFeatures.checkSelector(request.selectorText(), destination.label());
        }
        if (destination instanceof TemporaryDestination temporary) {
            return openTemporary(temporary, request, available);
        }
        if (request.name() != null) {
            return subscribe(request, available);
        }
        JmsDestination resolved = client.resolve(destination, JmsCatalog.Use.RECEIVE);
        if (destination.isQueue()) {
            return new Opened(client.receivers().openQueue(destination.name(), resolved, request.selectorText(), available), resolved,
                    RecordFilter.ofQueue(resolved.expiryTopic()), NOTHING);
        }
        // Each plain subscriber would write a copy of an expired record.
        return new Opened(client.receivers().openTopic(resolved, available), resolved, topicFilter(request, "", null), NOTHING);
    }

    private RecordFilter topicFilter(Request request, String groupId, String expiryTopic) {
        return new RecordFilter(request.selector(), request.noLocal() ? connection.token() : null, groupId, expiryTopic);
    }

    private Opened openTemporary(TemporaryDestination destination, Request request, Runnable available) throws JMSException {
        Replies replies = connection.repliesFor(destination);
        if (request.durable()) {
            throw new InvalidDestinationException("A temporary topic cannot have a durable subscription");
        }
        if (destination.isQueue()) {
            MessageSource source = replies.openQueue(destination.id(), receipt -> matches(request.selector(), receipt.record(), receipt.topicId()),
                    available);
            return new Opened(source, null, RecordFilter.ofQueue(null), NOTHING);
        }
        return new Opened(replies.subscribe(destination.id(), request.shared() ? request : new Object(), available), null,
                topicFilter(request, "", null), NOTHING);
    }

    private Opened subscribe(Request request, Runnable available) throws JMSException {
        if (!request.shared() && connection.clientId() == null) {
            throw new IllegalStateException("An unshared durable subscription needs a connection with a client id");
        }
        ForeignFeatures.checkDestination(request.destination().name());
        Runnable vacate = request.shared() ? NOTHING : connection.occupy(request.name());
        try {
            Receivers.Subscribed subscribed = client.receivers().subscribe(new JmsSubscription(request.destination().name(), connection.clientId(),
                    request.name(), request.durable(), request.shared(), request.selectorText(), request.noLocal()), available);
            JmsDestination resolved = subscribed.destination();
            return new Opened(subscribed.source(), resolved, topicFilter(request, resolved.groupId(), resolved.expiryTopic()), vacate);
        } catch (JMSException | RuntimeException e) {
            vacate.run();
            throw e;
        }
    }

    void unsubscribe(String name) throws JMSException {
        if (name == null || name.isEmpty()) {
            throw new InvalidDestinationException("The name of a subscription must not be null or empty");
        }
        try {
            client.catalog().unsubscribe(connection.clientId(), name, true);
        } catch (ClientException e) {
            throw e.error() == Errors.NON_EMPTY_GROUP ? JmsErrors.caused(new IllegalStateException(e.getMessage(), e.error().name()), e)
                    : JmsErrors.of(e);
        }
    }
}
