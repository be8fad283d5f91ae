package org.milena.connector.ra;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.milena.client.Branch;
import org.milena.client.BranchXid;
import org.milena.client.ResourceManager;
import org.milena.client.SplitTransaction;

/** The XA resource of a connection or an injected sender. Its caller commits, so it learns of a split transaction from the server. */
class SenderResource extends BranchResource {

    /** A branch that this resource has begun, and how the broker has ended it. */
    private static final class Begun {
        private final Branch branch;
        private volatile boolean committed;
        private volatile boolean ended;

        private Begun(Branch branch) {
            this.branch = branch;
        }
    }

    private static final Logger LOG = System.getLogger(SenderResource.class.getName());

    private final CompletionWatch watch;
    private final SplitReport splits;
    private volatile Begun latest;

    SenderResource(ResourceManager manager, Clients.Lease client, int transactionTimeoutMs) {
        super(manager, client.cluster(), transactionTimeoutMs, client.recovery());
        this.watch = client.completions();
        this.splits = new SplitReport(manager, client.cluster());
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        super.start(xid, flags);
        if (flags == TMNOFLAGS) {
            Begun begun = new Begun(branch());
            latest = begun;
            watch.watch(cause -> report(begun, cause));
        }
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        try {
            return super.prepare(xid);
        } catch (XAException e) {
            if (PayaraPrepare.isNeeded()) {
                LOG.log(Level.WARNING, "Transaction " + BranchXid.of(xid) + " cannot be committed. " + e.getMessage());
            }
            throw e;
        }
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        super.commit(xid, onePhase);
        ended(xid, true);
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        super.rollback(xid);
        ended(xid, false);
    }

    private void ended(Xid xid, boolean committed) {
        Begun begun = latest;
        if (begun != null && begun.branch.xid().equals(BranchXid.of(xid))) {
            begun.committed = committed;
            begun.ended = true;
        }
    }

    /** If this branch has not ended, it is the resource that failed, and the connector completes it later. */
    private void report(Begun begun, String cause) {
        if (begun.ended) {
            splits.send(new SplitTransaction(begun.branch.xid().toString(), begun.committed, "a sender", begun.branch.describeRecords(), cause,
                    System.currentTimeMillis()));
        }
    }
}
