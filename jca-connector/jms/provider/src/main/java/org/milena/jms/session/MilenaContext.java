package org.milena.jms.session;

import jakarta.jms.BytesMessage;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.Destination;
import jakarta.jms.ExceptionListener;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import java.io.Serializable;
import java.util.concurrent.atomic.AtomicInteger;
import org.milena.jms.error.ForeignFeatures;
import org.milena.jms.error.JmsErrors;

/** The simplified API on a connection and a session. The session is created when it is first needed, so that the client id can be set before. */
public class MilenaContext implements JMSContext {

    private final MilenaConnection connection;
    /** The number of open contexts on the connection. */
    private final AtomicInteger contexts;
    private final int mode;
    private MilenaSession session;
    private volatile boolean autoStart = true;
    private volatile boolean closed;

    /**
     * @param connection is closed with the last of its contexts
     * @param mode       a {@linkplain MilenaConnection#checkMode valid one}
     */
    public MilenaContext(MilenaConnection connection, int mode) {
        this(connection, new AtomicInteger(1), mode);
    }

    private MilenaContext(MilenaConnection connection, AtomicInteger contexts, int mode) {
        this.connection = connection;
        this.contexts = contexts;
        this.mode = mode;
    }

    private MilenaConnection connection() {
        if (closed) {
            throw new IllegalStateRuntimeException("The JMSContext is closed");
        }
        return connection;
    }

    MilenaSession openSession(MilenaConnection open) throws JMSException {
        return open.openSession(Domain.ANY, mode);
    }

    final synchronized MilenaSession session() {
        MilenaConnection open = connection();
        if (session == null) {
            session = JmsErrors.get(() -> openSession(open));
        }
        return session;
    }

    private synchronized MilenaSession sessionIfCreated() {
        return session;
    }

    @Override
    public JMSContext createContext(int sessionMode) {
        JmsErrors.run(connection()::use);
        // The specification forbids this call in a container, but beans that were written for 0.4 may make it.
        if (connection.options().container() != null && ForeignFeatures.isStrict()) {
            throw new JMSRuntimeException("An application server allows one session for each connection. Call createContext of the factory instead");
        }
        JmsErrors.run(() -> MilenaConnection.checkMode(sessionMode));
        contexts.incrementAndGet();
        return new MilenaContext(connection, contexts, sessionMode);
    }

    @Override
    public JMSProducer createProducer() {
        session();
        return new ContextProducer(this);
    }

    @Override
    public String getClientID() {
        return JmsErrors.get(connection()::getClientID);
    }

    @Override
    public void setClientID(String clientId) {
        JmsErrors.run(() -> connection().setClientID(clientId));
    }

    @Override
    public ConnectionMetaData getMetaData() {
        return JmsErrors.get(connection()::getMetaData);
    }

    @Override
    public ExceptionListener getExceptionListener() {
        return JmsErrors.get(connection()::getExceptionListener);
    }

    @Override
    public void setExceptionListener(ExceptionListener listener) {
        JmsErrors.run(() -> connection().setExceptionListener(listener));
    }

    @Override
    public void start() {
        JmsErrors.run(connection()::start);
    }

    @Override
    public void stop() {
        JmsErrors.run(connection()::stop);
    }

    @Override
    public void setAutoStart(boolean value) {
        connection();
        autoStart = value;
    }

    @Override
    public boolean getAutoStart() {
        connection();
        return autoStart;
    }

    @Override
    public void close() {
        MilenaSession own = sessionIfCreated();
        if (own != null) {
            JmsErrors.run(() -> own.checkClosable("JMSContext"));
            own.halt(); // listeners that are running can still use this context
        }
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        try {
            MilenaSession last = sessionIfCreated();
            if (last != null) {
                JmsErrors.run(last::close);
            }
        } finally {
            if (contexts.decrementAndGet() == 0) {
                JmsErrors.run(connection::close);
            }
        }
    }

    @Override
    public BytesMessage createBytesMessage() {
        return JmsErrors.get(session()::createBytesMessage);
    }

    @Override
    public MapMessage createMapMessage() {
        return JmsErrors.get(session()::createMapMessage);
    }

    @Override
    public Message createMessage() {
        return JmsErrors.get(session()::createMessage);
    }

    @Override
    public ObjectMessage createObjectMessage() {
        return JmsErrors.get(() -> session().createObjectMessage());
    }

    @Override
    public ObjectMessage createObjectMessage(Serializable object) {
        return JmsErrors.get(() -> session().createObjectMessage(object));
    }

    @Override
    public StreamMessage createStreamMessage() {
        return JmsErrors.get(session()::createStreamMessage);
    }

    @Override
    public TextMessage createTextMessage() {
        return JmsErrors.get(() -> session().createTextMessage());
    }

    @Override
    public TextMessage createTextMessage(String text) {
        return JmsErrors.get(() -> session().createTextMessage(text));
    }

    @Override
    public boolean getTransacted() {
        return JmsErrors.get(session()::getTransacted);
    }

    @Override
    public int getSessionMode() {
        return JmsErrors.get(session()::getAcknowledgeMode);
    }

    @Override
    public void commit() {
        JmsErrors.run(session()::commit);
    }

    @Override
    public void rollback() {
        JmsErrors.run(session()::rollback);
    }

    @Override
    public void recover() {
        JmsErrors.run(session()::recover);
    }

    @Override
    public void acknowledge() {
        JmsErrors.run(session()::acknowledge);
    }

    private JMSConsumer started(JmsErrors.Call<MilenaConsumer> creation) {
        JMSConsumer consumer = new ContextConsumer(JmsErrors.get(creation));
        if (autoStart) {
            start();
        }
        return consumer;
    }

    @Override
    public JMSConsumer createConsumer(Destination destination) {
        return createConsumer(destination, null, false);
    }

    @Override
    public JMSConsumer createConsumer(Destination destination, String selector) {
        return createConsumer(destination, selector, false);
    }

    @Override
    public JMSConsumer createConsumer(Destination destination, String selector, boolean noLocal) {
        return started(() -> session().consumer(destination, selector, noLocal));
    }

    @Override
    public JMSConsumer createDurableConsumer(Topic topic, String name) {
        return createDurableConsumer(topic, name, null, false);
    }

    @Override
    public JMSConsumer createDurableConsumer(Topic topic, String name, String selector, boolean noLocal) {
        return started(() -> session().subscriber(topic, name, selector, noLocal, true, false));
    }

    @Override
    public JMSConsumer createSharedDurableConsumer(Topic topic, String name) {
        return createSharedDurableConsumer(topic, name, null);
    }

    @Override
    public JMSConsumer createSharedDurableConsumer(Topic topic, String name, String selector) {
        return started(() -> session().subscriber(topic, name, selector, false, true, true));
    }

    @Override
    public JMSConsumer createSharedConsumer(Topic topic, String name) {
        return createSharedConsumer(topic, name, null);
    }

    @Override
    public JMSConsumer createSharedConsumer(Topic topic, String name, String selector) {
        return started(() -> session().subscriber(topic, name, selector, false, false, true));
    }

    @Override
    public QueueBrowser createBrowser(Queue queue) {
        return createBrowser(queue, null);
    }

    @Override
    public QueueBrowser createBrowser(Queue queue, String selector) {
        return JmsErrors.get(() -> session().createBrowser(queue, selector));
    }

    @Override
    public Queue createQueue(String name) {
        return JmsErrors.get(() -> session().createQueue(name));
    }

    @Override
    public Topic createTopic(String name) {
        return JmsErrors.get(() -> session().createTopic(name));
    }

    @Override
    public TemporaryQueue createTemporaryQueue() {
        return JmsErrors.get(session()::createTemporaryQueue);
    }

    @Override
    public TemporaryTopic createTemporaryTopic() {
        return JmsErrors.get(session()::createTemporaryTopic);
    }

    @Override
    public void unsubscribe(String name) {
        JmsErrors.run(() -> session().unsubscribe(name));
    }
}
