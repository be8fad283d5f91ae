package org.milena.web.transactions;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.event.PhaseId;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import org.milena.broker.api.TransactionCoordination.BranchAnswer;
import org.milena.broker.api.WaitingBranch;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.ShareGroupOperations.PendingAcknowledgement;
import org.milena.broker.api.operation.TransactionOperations;
import org.milena.broker.api.operation.UnfinishedTransaction;
import org.milena.broker.api.operation.UnfinishedTransaction.State;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Answers;
import org.milena.web.page.CurrentUrl;
import org.milena.web.page.InputException;
import org.milena.web.page.Notices;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** One transaction, and how an operator can end it. */
@Named
@RequestScoped
public class TransactionPage {

    private static final String TEXTS = "Transactions";

    @EJB
    private TransactionOperations transactions;

    @EJB
    private ShareGroupOperations shares;

    @Inject
    private CurrentUser me;

    @Inject
    private Notices notices;

    private String id;
    private String xid;
    private UnfinishedTransaction transaction;
    private boolean loaded;
    private List<PendingAcknowledgement> acknowledgements;

    /** From the address, which forms keep: Faces looks at the page's forms before it hands over a view parameter. */
    @PostConstruct
    void readAddress() {
        id = Faces.getRequestParameter("id");
        xid = Faces.getRequestParameter("xid");
    }

    /**
     * A transactional id goes on to its next transaction while a decision about an earlier branch is remembered; so a branch is found by its Xid,
     * too.
     */
    public void load() {
        transaction = Answers.of(transactions.unfinished(me.caller(), new ListQuery(id == null ? "" : id, 0, ListQuery.MAX_SIZE))).entries().stream()
                .filter(each -> each.transactionalId().equals(id) && Objects.equals(each.branch() == null ? null : each.branch().xid(), xid))
                .findFirst().orElse(null);
        loaded = true;
    }

    /** Null when it is over. */
    public UnfinishedTransaction getTransaction() {
        if (!loaded) {
            load();
        }
        return transaction;
    }

    /** The records of share groups that stay locked until the transaction ends. After a decision, the producer id may be in another transaction. */
    public List<PendingAcknowledgement> getAcknowledgements() {
        if (acknowledgements == null) {
            acknowledgements = getTransaction() == null || transaction.state() == State.DECIDED ? List.of()
                    : Answers.of(shares.pendingAcknowledgements(me.caller(), transaction.producerId()));
        }
        return acknowledgements;
    }

    private WaitingBranch branch() {
        load();
        if (transaction == null || transaction.branch() == null) {
            throw new InputException(Texts.of(TEXTS, "refused.over"));
        }
        return transaction.branch();
    }

    /** A producer uses one transactional id for all its transactions, so the form names the start time of the one that it showed. */
    public void abort() {
        load();
        if (transaction == null || transaction.state() != State.OPEN
                || !String.valueOf(transaction.since().toEpochMilli()).equals(Faces.getRequestParameter("end:started"))) {
            throw new InputException(Texts.of(TEXTS, "refused.over"));
        }
        Answers.of(transactions.abort(me.caller(), id));
        done("aborted", id);
    }

    public void commit() {
        complete(true);
    }

    public void rollback() {
        complete(false);
    }

    private void complete(boolean commit) {
        BranchAnswer answer = Answers.of(transactions.completeBranch(me.caller(), branch(), commit));
        done(switch (answer) {
            case DONE -> commit ? "committed" : "rolledback";
            case COMMITTED_BEFORE -> throw new InputException(Texts.of(TEXTS, "committed.before", xid));
            case ROLLED_BACK_BEFORE -> throw new InputException(Texts.of(TEXTS, "rolledback.before", xid));
            case NOT_WAITING -> throw new InputException(Texts.of(TEXTS, "refused.over"));
        }, xid);
    }

    public void forget() {
        if (Answers.of(transactions.forgetBranch(me.caller(), branch())) != BranchAnswer.DONE) {
            throw new InputException(Texts.of(TEXTS, "refused.over"));
        }
        done("forgotten", xid);
    }

    private void done(String key, String name) {
        notices.done(Texts.of(TEXTS, key, name), CurrentUrl.of("transactions"));
    }

    /** Whether the user may act on the transaction in this state. Every form takes a submit, so that a stale one is refused with the cause. */
    public boolean offers(String state) {
        return me.isOperator() && (Faces.getCurrentPhaseId() != PhaseId.RENDER_RESPONSE
                || getTransaction() != null && transaction.state().name().equals(state));
    }

    public String getId() {
        return id;
    }
}
