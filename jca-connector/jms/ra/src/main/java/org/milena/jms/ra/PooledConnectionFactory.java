package org.milena.jms.ra;

import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnection;
import jakarta.jms.TopicConnection;
import jakarta.jms.XAConnection;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueConnectionFactory;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicConnectionFactory;
import jakarta.resource.Referenceable;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import java.io.Serializable;
import javax.naming.Reference;
import org.milena.connector.ra.BranchClient;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.message.ObjectFilter;
import org.milena.jms.session.ConnectionOptions;
import org.milena.jms.session.Domain;
import org.milena.jms.session.JmsClient;
import org.milena.jms.session.MilenaConnection;
import org.milena.jms.session.MilenaContext;
import org.milena.jms.session.MilenaXAConnection;
import org.milena.jms.session.MilenaXAContext;

/**
 * What applications look up or have injected. Its connections are cheap, and work in the JTA transactions of their callers. As with Artemis, so do
 * its XA connections, without the application enlisting them. Thread-safe.
 */
public final class PooledConnectionFactory implements XAQueueConnectionFactory, XATopicConnectionFactory, Serializable, Referenceable {

    private static final long serialVersionUID = 1L;

    /** The provider's part of a client. */
    private record SharedJms(JmsClient jms) implements BranchClient.Layer {
        @Override
        public void close() {
            jms.close();
        }
    }

    /** The constructor of a kind of connection. */
    private interface Kind<T extends MilenaConnection> {
        T create(JmsClient client, ConnectionOptions options, Runnable onClose);
    }

    private final JmsManagedConnectionFactory properties;
    private final ConnectionManager pool;
    private Reference reference;

    PooledConnectionFactory(JmsManagedConnectionFactory properties, ConnectionManager pool) {
        this.properties = properties;
        this.pool = pool;
    }

    JmsManagedConnectionFactory properties() {
        return properties;
    }

    private MilenaConnection connect(Domain domain, String userName, String password) throws JMSException {
        return connect(MilenaConnection::new, domain, userName, password);
    }

    private <T extends MilenaConnection> T connect(Kind<T> kind, Domain domain, String userName, String password) throws JMSException {
        ObjectFilter filter = properties.filter();
        boolean honoursModes = properties.honoursSessionModes();
        BranchClient client;
        try {
            client = BranchClient.open(properties, pool, userName, password);
        } catch (ResourceException e) {
            throw JtaEnlistment.failure("No connection to Milena", e);
        }
        SharedJms shared = (SharedJms) client.layer((cluster, fetchClients, threads) ->
                new SharedJms(new JmsClient(cluster, fetchClients, threads, client.resourceManager(), client.transactionTimeoutMs())));
        // Such a pool replaces a factory that the server does not manage, whose connections may also have listeners.
        boolean plain = honoursModes && !client.isTransactional();
        ConnectionOptions options = new ConnectionOptions(domain, properties.getClientId(), filter,
                plain ? null : new JtaEnlistment(client, honoursModes));
        T connection = kind.create(shared.jms(), options, client::close);
        try {
            connection.open();
        } catch (JMSException e) {
            client.failed(e);
            throw e;
        }
        return connection;
    }

    @Override
    public Connection createConnection() throws JMSException {
        return connect(Domain.ANY, null, null);
    }

    @Override
    public Connection createConnection(String userName, String password) throws JMSException {
        return connect(Domain.ANY, userName, password);
    }

    @Override
    public QueueConnection createQueueConnection() throws JMSException {
        return connect(Domain.QUEUES, null, null);
    }

    @Override
    public QueueConnection createQueueConnection(String userName, String password) throws JMSException {
        return connect(Domain.QUEUES, userName, password);
    }

    @Override
    public TopicConnection createTopicConnection() throws JMSException {
        return connect(Domain.TOPICS, null, null);
    }

    @Override
    public TopicConnection createTopicConnection(String userName, String password) throws JMSException {
        return connect(Domain.TOPICS, userName, password);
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
        return new MilenaContext(JmsErrors.get(() -> connect(Domain.ANY, userName, password)), sessionMode);
    }

    @Override
    public XAConnection createXAConnection() throws JMSException {
        return createXAConnection(null, null);
    }

    @Override
    public XAConnection createXAConnection(String userName, String password) throws JMSException {
        return connect(MilenaXAConnection::new, Domain.ANY, userName, password);
    }

    @Override
    public XAQueueConnection createXAQueueConnection() throws JMSException {
        return createXAQueueConnection(null, null);
    }

    @Override
    public XAQueueConnection createXAQueueConnection(String userName, String password) throws JMSException {
        return connect(MilenaXAConnection::new, Domain.QUEUES, userName, password);
    }

    @Override
    public XATopicConnection createXATopicConnection() throws JMSException {
        return createXATopicConnection(null, null);
    }

    @Override
    public XATopicConnection createXATopicConnection(String userName, String password) throws JMSException {
        return connect(MilenaXAConnection::new, Domain.TOPICS, userName, password);
    }

    @Override
    public XAJMSContext createXAContext() {
        return createXAContext(null, null);
    }

    @Override
    public XAJMSContext createXAContext(String userName, String password) {
        return new MilenaXAContext(JmsErrors.get(() -> connect(MilenaXAConnection::new, Domain.ANY, userName, password)));
    }

    @Override
    public void setReference(Reference where) {
        reference = where;
    }

    @Override
    public Reference getReference() {
        return reference;
    }
}
