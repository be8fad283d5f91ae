package org.milena.connector.ra;

import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.milena.client.BranchXid;
import org.milena.client.Cluster;
import org.milena.client.ResourceManager;

/** Takes part in the transactions of deliveries, one after the other, and knows how the last one ended. */
final class DeliveryResource extends BranchResource {

    enum End {
        COMMITTED,
        ROLLED_BACK,
        /** Rolled back, though the transaction manager wanted to commit it. */
        REFUSED
    }

    private volatile BranchXid last;
    private volatile End end;
    /** The transaction manager asked for a vote, and none reached it. */
    private volatile boolean unheard;
    private volatile Thread deliveryThread;
    private volatile boolean timedOut;

    DeliveryResource(ResourceManager manager, Cluster cluster, int transactionTimeoutMs, AutomaticRecovery recovery) {
        super(manager, cluster, transactionTimeoutMs, recovery);
    }

    /** Null while that is open: the transaction manager has not said, or it could not be done yet. */
    End end() {
        return end;
    }

    /** Whether another thread has rolled the last transaction back, which WildFly does at its timeout. */
    boolean timedOut() {
        return timedOut;
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        end = null; // also if it fails, and the server does not mind: nothing is to be taken for the end of this delivery
        unheard = false;
        timedOut = false;
        deliveryThread = Thread.currentThread();
        last = BranchXid.of(xid);
        super.start(xid, flags);
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        try {
            return super.prepare(xid);
        } catch (XAException e) {
            unheard = true;
            throw told(xid, e, End.REFUSED);
        }
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        try {
            super.commit(xid, onePhase);
            ended(xid, End.COMMITTED);
        } catch (XAException e) {
            throw told(xid, e, End.REFUSED);
        }
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        if (Thread.currentThread() != deliveryThread && BranchXid.of(xid).equals(last)) {
            timedOut = true;
        }
        try {
            super.rollback(xid);
            ended(xid, rolledBack());
        } catch (XAException e) {
            throw told(xid, e, rolledBack());
        }
    }

    private End rolledBack() {
        return unheard ? End.REFUSED : End.ROLLED_BACK;
    }

    private XAException told(Xid xid, XAException e, End ifRolledBack) {
        if (e.errorCode >= XAException.XA_RBBASE && e.errorCode <= XAException.XA_RBEND || e.errorCode == XAException.XA_HEURRB) {
            ended(xid, ifRolledBack);
        } else if (e.errorCode == XAException.XA_HEURCOM) {
            ended(xid, End.COMMITTED);
        }
        return e;
    }

    /** Of an earlier one it does not matter any more. */
    private void ended(Xid xid, End how) {
        if (BranchXid.of(xid).equals(last)) {
            end = how;
        }
    }
}
