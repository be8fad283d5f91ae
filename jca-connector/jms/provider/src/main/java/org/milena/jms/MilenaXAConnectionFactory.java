package org.milena.jms;

import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueConnectionFactory;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicConnectionFactory;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.session.Domain;
import org.milena.jms.session.MilenaXAConnection;
import org.milena.jms.session.MilenaXAContext;

/**
 * The connection factory for a transaction manager outside of an application server. XA connections need {@link #setResourceManager}, by which
 * recovery finds the branches of an earlier run.
 */
public class MilenaXAConnectionFactory extends MilenaConnectionFactory implements XAQueueConnectionFactory, XATopicConnectionFactory {

    private static final long serialVersionUID = 1L;

    public MilenaXAConnectionFactory() {
    }

    /** @param bootstrapServers brokers as {@code host:port}, separated by commas */
    public MilenaXAConnectionFactory(String bootstrapServers) {
        super(bootstrapServers);
    }

    private MilenaXAConnection connectXA(Domain domain, String userName, String password) throws JMSException {
        if (getResourceManager() == null) {
            throw new JMSException("XA recovery needs a name for this process that is the same after a restart. Set resourceManager");
        }
        return connect(MilenaXAConnection::new, domain, userName, password);
    }

    @Override
    public XAConnection createXAConnection() throws JMSException {
        return createXAConnection(null, null);
    }

    @Override
    public XAConnection createXAConnection(String userName, String password) throws JMSException {
        return connectXA(Domain.ANY, userName, password);
    }

    @Override
    public XAQueueConnection createXAQueueConnection() throws JMSException {
        return createXAQueueConnection(null, null);
    }

    @Override
    public XAQueueConnection createXAQueueConnection(String userName, String password) throws JMSException {
        return connectXA(Domain.QUEUES, userName, password);
    }

    @Override
    public XATopicConnection createXATopicConnection() throws JMSException {
        return createXATopicConnection(null, null);
    }

    @Override
    public XATopicConnection createXATopicConnection(String userName, String password) throws JMSException {
        return connectXA(Domain.TOPICS, userName, password);
    }

    @Override
    public XAJMSContext createXAContext() {
        return createXAContext(null, null);
    }

    @Override
    public XAJMSContext createXAContext(String userName, String password) {
        return new MilenaXAContext(JmsErrors.get(() -> connectXA(Domain.ANY, userName, password)));
    }
}
