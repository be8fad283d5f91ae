package org.milena.jms.session;

import jakarta.jms.JMSException;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XASession;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicSession;
import org.milena.client.BranchAssociation;

/** A connection whose XA sessions a transaction manager can enlist. In an application server they also join the caller's JTA transaction. */
public final class MilenaXAConnection extends MilenaConnection implements XAQueueConnection, XATopicConnection {

    /** See {@link MilenaConnection#MilenaConnection}. */
    public MilenaXAConnection(JmsClient client, ConnectionOptions options, Runnable onClose) {
        super(client, options, onClose);
    }

    MilenaXASession openXASession(Domain domain) throws JMSException {
        use();
        BranchAssociation resource = new BranchAssociation(client().resourceManager(), client().cluster(), client().transactionTimeoutMs());
        return add(new MilenaXASession(this, domain, resource, options().container() == null ? null : options().container().enlist()));
    }

    @Override
    public XASession createXASession() throws JMSException {
        return openXASession(options().domain());
    }

    @Override
    public XAQueueSession createXAQueueSession() throws JMSException {
        return openXASession(Domain.QUEUES);
    }

    @Override
    public XATopicSession createXATopicSession() throws JMSException {
        return openXASession(Domain.TOPICS);
    }
}
