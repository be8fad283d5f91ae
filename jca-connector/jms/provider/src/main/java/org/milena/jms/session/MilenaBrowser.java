package org.milena.jms.session;

import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.milena.client.ClientException;
import org.milena.client.JmsCatalog;
import org.milena.client.JmsDestination;
import org.milena.client.ShareBrowser;
import org.milena.jms.destination.MilenaDestination;
import org.milena.jms.destination.TemporaryDestination;
import org.milena.jms.error.ForeignFeatures;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.message.MessageCodec;
import org.milena.jms.message.MessageOrigin;
import org.milena.protocol.selector.Selector;

/** Shows the messages that wait in a queue: not those that a consumer holds, that have expired, or whose delivery time has not come. */
final class MilenaBrowser implements QueueBrowser {

    /** Returns null after the last record. */
    @FunctionalInterface
    private interface Records {

        ShareBrowser.WaitingRecord next() throws ClientException;
    }

    private final MilenaSession session;
    private final Queue queue;
    private final MilenaDestination destination;
    private final Selector selector;
    private volatile boolean closed;

    MilenaBrowser(MilenaSession session, Queue queue, Selector selector) throws JMSException {
        this.session = session;
        this.queue = queue;
        this.destination = MilenaDestination.of(queue);
        this.selector = selector;
        if (selector != null) {
            ForeignFeatures.checkSelector(selector.text(), destination.label());
        }
        if (destination instanceof TemporaryDestination temporary) {
            session.connection().repliesFor(temporary);
        } else {
            resolve();
        }
    }

    private JmsDestination resolve() throws JMSException {
        return session.connection().client().resolve(destination, JmsCatalog.Use.RECEIVE);
    }

    private void checkOpen() throws IllegalStateException {
        session.checkOpen();
        if (closed) {
            throw new IllegalStateException("The browser is closed");
        }
    }

    @Override
    public Queue getQueue() throws JMSException {
        checkOpen();
        return queue;
    }

    @Override
    public String getMessageSelector() throws JMSException {
        checkOpen();
        return selector == null ? null : selector.text();
    }

    /** The enumeration reads as it goes. It throws a {@link JMSRuntimeException} if that fails. */
    @Override
    public Enumeration<Message> getEnumeration() throws JMSException {
        checkOpen();
        if (destination instanceof TemporaryDestination temporary) {
            Iterator<ShareBrowser.WaitingRecord> waiting = session.connection().repliesFor(temporary).browse(temporary.id()).stream()
                    .map(each -> new ShareBrowser.WaitingRecord(each.topicId(), each.record(), each.deliveryCount() - 1)).iterator();
            return new Messages(() -> waiting.hasNext() ? waiting.next() : null, false);
        }
        JmsDestination resolved = resolve();
        try {
            ShareBrowser browser = new ShareBrowser(session.connection().client().cluster(), resolved.groupId(), resolved.topic());
            return new Messages(browser::next, resolved.foreignText());
        } catch (ClientException e) {
            throw JmsErrors.of(e);
        }
    }

    @Override
    public void close() {
        closed = true;
    }

    private final class Messages implements Enumeration<Message> {

        private final Records records;
        private final boolean foreignText;
        private Message next;

        private Messages(Records records, boolean foreignText) {
            this.records = records;
            this.foreignText = foreignText;
        }

        @Override
        public boolean hasMoreElements() {
            try {
                while (next == null) {
                    ShareBrowser.WaitingRecord found = records.next();
                    if (found == null) {
                        return false;
                    }
                    if (!RecordFilter.isExpired(found.record()) && Subscriptions.matches(selector, found.record(), found.topicId())) {
                        next = MessageCodec.decode(found.record(), new MessageOrigin(found.topicId(), destination, foreignText,
                                found.deliveries() + 1, session.connection().options().filter()));
                    }
                }
                return true;
            } catch (ClientException e) {
                throw JmsErrors.unchecked(JmsErrors.of(e));
            }
        }

        @Override
        public Message nextElement() {
            if (!hasMoreElements()) {
                throw new NoSuchElementException();
            }
            Message message = next;
            next = null;
            return message;
        }
    }
}
