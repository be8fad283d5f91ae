package org.milena.jms;

import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.message.ObjectFilter;
import org.milena.jms.session.ConnectionOptions;
import org.milena.jms.session.Domain;
import org.milena.jms.session.JmsClient;
import org.milena.jms.session.MilenaConnection;
import org.milena.jms.session.MilenaContext;

/**
 * The connection factory for Java SE and Spring. Its connections with the same settings share their sockets and threads, so they are cheap.
 * Thread-safe.
 *
 * <pre>{@code
 * ConnectionFactory factory = new MilenaConnectionFactory("localhost:9092");
 * try (JMSContext context = factory.createContext()) {
 *     context.createProducer().send(context.createQueue("orders"), "order 17");
 * }
 * }</pre>
 */
public class MilenaConnectionFactory extends FactoryProperties implements QueueConnectionFactory, TopicConnectionFactory, AutoCloseable {

    private static final long serialVersionUID = 1L;

    /** A constructor of connections. */
    @FunctionalInterface
    interface Kind<T extends MilenaConnection> {

        T create(JmsClient client, ConnectionOptions options, Runnable onClose);
    }

    private transient SharedClients clients;

    public MilenaConnectionFactory() {
    }

    /** @param bootstrapServers brokers as {@code host:port}, separated by commas */
    public MilenaConnectionFactory(String bootstrapServers) {
        super(bootstrapServers);
    }

    private synchronized SharedClients clients() {
        if (clients == null) {
            clients = new SharedClients();
        }
        return clients;
    }

    final <T extends MilenaConnection> T connect(Kind<T> kind, Domain domain, String userName, String password) throws JMSException {
        ConnectionOptions options;
        SharedClients.Shared shared;
        try {
            options = new ConnectionOptions(domain, getClientID(), ObjectFilter.of(getAllowedPackages()), null);
            shared = clients().acquire(settings(userName, password));
        } catch (IllegalArgumentException e) {
            throw JmsErrors.caused(new JMSException(e.getMessage()), e);
        }
        T connection = kind.create(shared.client(), options, shared::release);
        try {
            connection.open();
        } catch (JMSException e) {
            if (!shared.client().hasOutage()) { // a client that knows of an outage spares the next callers the wait
                clients().discard(shared);
            }
            throw e;
        }
        return connection;
    }

    @Override
    public Connection createConnection() throws JMSException {
        return createConnection(null, null);
    }

    @Override
    public Connection createConnection(String userName, String password) throws JMSException {
        return connect(MilenaConnection::new, Domain.ANY, userName, password);
    }

    @Override
    public QueueConnection createQueueConnection() throws JMSException {
        return createQueueConnection(null, null);
    }

    @Override
    public QueueConnection createQueueConnection(String userName, String password) throws JMSException {
        return connect(MilenaConnection::new, Domain.QUEUES, userName, password);
    }

    @Override
    public TopicConnection createTopicConnection() throws JMSException {
        return createTopicConnection(null, null);
    }

    @Override
    public TopicConnection createTopicConnection(String userName, String password) throws JMSException {
        return connect(MilenaConnection::new, Domain.TOPICS, userName, password);
    }

    @Override
    public JMSContext createContext() {
        return createContext(JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(int sessionMode) {
        return createContext(null, null, sessionMode);
    }

    @Override
    public JMSContext createContext(String userName, String password) {
        return createContext(userName, password, JMSContext.AUTO_ACKNOWLEDGE);
    }

    @Override
    public JMSContext createContext(String userName, String password, int sessionMode) {
        JmsErrors.run(() -> MilenaConnection.checkMode(sessionMode));
        return new MilenaContext(JmsErrors.get(() -> connect(MilenaConnection::new, Domain.ANY, userName, password)), sessionMode);
    }

    /** Frees the sockets and threads as soon as the connections are closed, instead of half a minute later. The factory stays usable. */
    @Override
    public void close() {
        clients().close();
    }
}
