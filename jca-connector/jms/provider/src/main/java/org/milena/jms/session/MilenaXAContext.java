package org.milena.jms.session;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XASession;
import javax.transaction.xa.XAResource;

/** The simplified API on an XA session. */
public final class MilenaXAContext extends MilenaContext implements XAJMSContext {

    public MilenaXAContext(MilenaXAConnection connection) {
        super(connection, SESSION_TRANSACTED);
    }

    @Override
    MilenaSession openSession(MilenaConnection open) throws JMSException {
        return ((MilenaXAConnection) open).openXASession(Domain.ANY);
    }

    @Override
    public JMSContext getContext() {
        return this;
    }

    @Override
    public XAResource getXAResource() {
        return ((XASession) session()).getXAResource();
    }
}
