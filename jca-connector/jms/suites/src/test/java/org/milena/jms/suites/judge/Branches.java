package org.milena.jms.suites.judge;

import jakarta.jms.JMSException;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.artemis.core.transaction.impl.XidImpl;
import org.milena.jms.suites.judge.Step.Ending;

/** Keeps an XA session in one branch after the other, as a transaction manager with a second resource would. */
final class Branches {

    private final XASession session;
    private final XAResource resource;
    private Xid xid;

    Branches(XASession session) throws XAException {
        this.session = session;
        this.resource = session.getXAResource();
        start();
    }

    private void start() throws XAException {
        xid = new XidImpl(new byte[] {1}, 1, UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII));
        resource.start(xid, XAResource.TMNOFLAGS);
    }

    void end(Ending ending) throws XAException, JMSException {
        resource.end(xid, XAResource.TMSUCCESS);
        if (ending != Ending.COMMIT) {
            resource.rollback(xid);
        } else if (resource.prepare(xid) == XAResource.XA_OK) {
            resource.commit(xid, false);
        }
        if (ending == Ending.CLOSE) {
            session.close();
        } else {
            start();
        }
    }
}
