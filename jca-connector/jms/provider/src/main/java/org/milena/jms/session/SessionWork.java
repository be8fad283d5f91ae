package org.milena.jms.session;

import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.Branch;
import org.milena.client.BranchXid;
import org.milena.client.ClientException;
import org.milena.jms.error.JmsErrors;
import org.milena.jms.source.MessageSource;
import org.milena.jms.source.Receipt;

/**
 * What a session has received and not settled, and the transaction in which it works. A local transaction is a branch that is committed in one
 * phase, so both kinds take the same path. Thread-safe; the monitor is not held during I/O.
 */
final class SessionWork {

    /** The receipts of one branch, which may outlive the session. */
    private static final class BranchReceipts implements Branch.Watcher {

        private final Branch branch;
        private final List<Receipt> receipts = new ArrayList<>();
        private boolean ended;
        private volatile List<Receipt> givenBack = List.of();

        private BranchReceipts(Branch branch) {
            this.branch = branch;
        }

        /** Returns false if the branch has ended meanwhile. */
        private synchronized boolean add(Receipt receipt) {
            return !ended && receipts.add(receipt);
        }

        private synchronized int size() {
            return receipts.size();
        }

        private synchronized List<Receipt> open() {
            return List.copyOf(receipts);
        }

        @Override
        public void ended(boolean committed) {
            List<Receipt> all;
            synchronized (this) {
                all = open();
                ended = true;
                receipts.clear();
            }
            if (committed) {
                all.forEach(receipt -> receipt.source().committed(receipt));
            } else {
                Receipt.bySource(all).forEach((source, own) -> source.redeliver(own, true));
                givenBack = all;
            }
        }

        /** Another consumer would otherwise get later messages first. */
        @Override
        public void awaitRollback() {
            awaitStored(givenBack);
        }
    }

    private final JmsClient client;
    private final int mode;
    private final Enlistment enlistment;
    private List<Receipt> unacknowledged = new ArrayList<>();
    private Branch local;
    private BranchReceipts inBranch;

    /** @param enlistment null for a session that no transaction manager knows */
    SessionWork(JmsClient client, int mode, Enlistment enlistment) {
        this.client = client;
        this.mode = mode;
        this.enlistment = enlistment;
    }

    int mode() {
        return mode;
    }

    boolean isInGlobalTransaction() throws JMSException {
        return enlistment != null && enlistment.branch() != null;
    }

    /** Whether a record counts as consumed as soon as the application has it. */
    boolean isAutomatic() throws JMSException {
        return (mode == Session.AUTO_ACKNOWLEDGE || mode == Session.DUPS_OK_ACKNOWLEDGE) && !isInGlobalTransaction();
    }

    /** See {@link org.milena.jms.source.UnitOfWork}. A local transaction has ended before the session's next one begins. */
    Object unit() throws JMSException {
        Branch global = enlistment == null ? null : enlistment.branch();
        return global == null ? this : global;
    }

    /** The transaction that a send or a receipt belongs to now; null for none. */
    Branch branch() throws JMSException {
        Branch global = enlistment == null ? null : enlistment.branch();
        return global != null || mode != Session.SESSION_TRANSACTED ? global : localBranch();
    }

    private synchronized Branch localBranch() throws JMSException {
        if (local == null) {
            try {
                local = client.resourceManager().begin(client.cluster(), BranchXid.local(client.newId().getBytes(StandardCharsets.US_ASCII)),
                        client.transactionTimeoutMs());
            } catch (XAException | IllegalArgumentException e) {
                throw JmsErrors.caused(new JMSException("A transaction cannot begin: " + e.getMessage()), e);
            }
        }
        return local;
    }

    /** Lets the container know of a failure, and returns it. */
    JMSException failed(JMSException failure) {
        if (enlistment != null) {
            enlistment.failed(failure);
        }
        return failure;
    }

    // ---- receiving

    /** The application is about to get the record. If this throws, the record has been given back. */
    void received(Receipt receipt) throws JMSException {
        boolean kept = false;
        try {
            Branch branch = branch();
            kept = branch == null ? addUnacknowledged(receipt) : addTo(branch, receipt);
            if (!kept) {
                throw new TransactionRolledBackException("The transaction has ended");
            }
        } catch (ClientException e) {
            throw JmsErrors.caused(new TransactionRolledBackException(e.getMessage()), e);
        } finally {
            if (!kept) {
                receipt.source().redeliver(List.of(receipt), false);
            }
        }
    }

    private synchronized boolean addUnacknowledged(Receipt receipt) {
        return unacknowledged.add(receipt);
    }

    private boolean addTo(Branch branch, Receipt receipt) throws ClientException {
        BranchReceipts receipts = receiptsOf(branch);
        branch.acknowledge(receipt.lock() == null ? List.of() : List.of(receipt.lock()), 0);
        return receipts.add(receipt);
    }

    private synchronized BranchReceipts receiptsOf(Branch branch) throws ClientException {
        if (inBranch == null || inBranch.branch != branch) {
            BranchReceipts receipts = new BranchReceipts(branch);
            branch.watch(receipts);
            inBranch = receipts;
        }
        return inBranch;
    }

    /** Whether the session holds at least so many records of the source. */
    synchronized boolean holds(MessageSource source, int count) {
        int inTransaction = inBranch == null ? 0 : inBranch.size();
        return unacknowledged.size() + inTransaction >= count
                && Stream.concat(unacknowledged.stream(), inBranch == null ? Stream.empty() : inBranch.open().stream())
                .filter(receipt -> receipt.source() == source).count() >= count;
    }

    private synchronized List<Receipt> takeUnacknowledged() {
        if (unacknowledged.isEmpty()) {
            return List.of();
        }
        List<Receipt> taken = unacknowledged;
        unacknowledged = new ArrayList<>(1);
        return taken;
    }

    /** A receive has returned, or a listener has ended. In the automatic modes that settles its record, and not that of a listener around it. */
    void delivered(Receipt receipt, boolean succeeded) {
        if (mode == Session.CLIENT_ACKNOWLEDGE || !removeUnacknowledged(receipt)) {
            return;
        }
        if (succeeded) {
            receipt.source().accept(receipt);
        } else {
            receipt.source().redeliver(List.of(receipt), true);
        }
    }

    private synchronized boolean removeUnacknowledged(Receipt receipt) {
        return unacknowledged.remove(receipt);
    }

    /** Returns when the broker has stored the acknowledgements. */
    void acknowledge() throws JMSException {
        if (mode != Session.CLIENT_ACKNOWLEDGE) {
            return;
        }
        List<Receipt> receipts = takeUnacknowledged();
        receipts.forEach(receipt -> receipt.source().accept(receipt));
        if (!awaitStored(receipts)) {
            throw new IllegalStateException("Not all messages were acknowledged, because the connection to their broker was lost or their partition "
                    + "has a new leader. They may be delivered again");
        }
    }

    private static boolean awaitStored(List<Receipt> receipts) {
        boolean stored = true;
        for (Map.Entry<MessageSource, List<Receipt>> each : Receipt.bySource(receipts).entrySet()) {
            stored &= each.getKey().awaitStored(each.getValue());
        }
        return stored;
    }

    /** Returns when other consumers can get the records too. */
    void recover() {
        List<Receipt> receipts = takeUnacknowledged();
        Receipt.bySource(receipts).forEach((source, own) -> source.redeliver(own, true));
        awaitStored(receipts);
    }

    // ---- the local transaction

    void commit() throws JMSException {
        end(true);
    }

    void rollback() throws JMSException {
        end(false);
    }

    private void end(boolean commit) throws JMSException {
        Branch branch;
        List<Receipt> receipts;
        synchronized (this) {
            branch = local;
            local = null;
            receipts = inBranch != null && inBranch.branch == branch ? inBranch.open() : List.of();
        }
        if (branch == null) {
            return;
        }
        try {
            if (commit) {
                client.resourceManager().commit(client.cluster(), branch.xid(), true);
            } else {
                client.resourceManager().rollback(client.cluster(), branch.xid());
                awaitStored(receipts);
            }
        } catch (XAException e) {
            awaitStored(receipts);
            boolean rolledBack = e.errorCode >= XAException.XA_RBBASE && e.errorCode <= XAException.XA_RBEND;
            throw failed(JmsErrors.caused(rolledBack ? new TransactionRolledBackException(reason(e)) : new JMSException(reason(e)), e));
        }
    }

    /** A denial names the resource manager, but a generated name differs in the next run. */
    private String reason(XAException failure) {
        if (failure.getCause() instanceof ClientException cause && cause.error() == Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED) {
            String generated = client.cluster().config().clientId() + "-";
            String name = client.resourceManager().name();
            return "Rolled back, because the principal may not use transactions. Grant it WRITE on the transactional ids with the prefix "
                    + (name.startsWith(generated) ? generated : name);
        }
        return failure.getMessage();
    }

    /** Rolls the local transaction back, and has what is not acknowledged redelivered. */
    void close() throws JMSException {
        recover();
        rollback();
    }
}
