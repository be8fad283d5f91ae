package org.milena.jms.session;

import jakarta.jms.JMSException;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TopicSession;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XATopicSession;
import javax.transaction.xa.XAResource;
import org.milena.client.Branch;
import org.milena.client.BranchAssociation;

/** A session with an XA resource. Outside of a branch it sends at once and acknowledges automatically. */
final class MilenaXASession extends MilenaSession implements XAQueueSession, XATopicSession {

    /** A branch that was started on the session's own resource precedes the container's. */
    private record Association(BranchAssociation resource, Enlistment container) implements Enlistment {

        @Override
        public Branch branch() throws JMSException {
            Branch own = resource.branch();
            return own != null || container == null ? own : container.branch();
        }

        @Override
        public void failed(JMSException failure) {
            if (container != null) {
                container.failed(failure);
            }
        }

        /** The transaction manager ends an open branch. */
        @Override
        public void close() throws JMSException {
            if (container != null) {
                container.close();
            }
        }
    }

    private final BranchAssociation resource;

    /** @param container null outside of an application server */
    MilenaXASession(MilenaConnection connection, Domain domain, BranchAssociation resource, Enlistment container) {
        super(connection, domain, AUTO_ACKNOWLEDGE, new Association(resource, container));
        this.resource = resource;
    }

    @Override
    public XAResource getXAResource() {
        return resource;
    }

    @Override
    public Session getSession() throws JMSException {
        checkOpen();
        return this;
    }

    @Override
    public QueueSession getQueueSession() throws JMSException {
        checkOpen();
        return this;
    }

    @Override
    public TopicSession getTopicSession() throws JMSException {
        checkOpen();
        return this;
    }

    @Override
    public boolean getTransacted() throws JMSException {
        checkOpen();
        return true;
    }

    @Override
    public void commit() throws JMSException {
        checkOpen();
        throw new TransactionInProgressException("Only the transaction manager can commit the work of an XASession");
    }

    @Override
    public void rollback() throws JMSException {
        checkOpen();
        throw new TransactionInProgressException("Only the transaction manager can roll back the work of an XASession");
    }
}
