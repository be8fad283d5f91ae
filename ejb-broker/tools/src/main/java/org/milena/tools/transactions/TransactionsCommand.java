package org.milena.tools.transactions;

import java.io.PrintStream;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.milena.protocol.message.OperatorAction;
import org.milena.tools.common.Terminal;
import org.milena.tools.common.ToolException;
import org.milena.tools.transactions.Arguments.Command;
import org.milena.tools.transactions.WaitingBranch.State;

/** {@code milena-transactions}: lists XA branches that wait for their transaction manager, and ends one without it. */
public final class TransactionsCommand {

    private final Terminal terminal;
    private final PrintStream out;

    TransactionsCommand(Terminal terminal) {
        this.terminal = terminal;
        this.out = terminal.out();
    }

    public static void main(String... args) {
        System.exit(new TransactionsCommand(Terminal.system()).run(args));
    }

    /** @return the exit code */
    int run(String... args) {
        try {
            Arguments wanted = Arguments.parse(args);
            switch (wanted.command()) {
                case HELP -> out.println(Arguments.USAGE);
                case LIST -> list(wanted);
                case DESCRIBE -> describe(wanted);
                default -> change(wanted);
            }
            return 0;
        } catch (ToolException e) {
            return terminal.fail(e, Arguments.USAGE);
        }
    }

    private static Brokers brokers(Arguments wanted) {
        return new Brokers(wanted.bootstrap(), wanted.timeoutMs(), wanted.security());
    }

    private static int complete(Arguments wanted, OperatorAction action, WaitingBranch branch) throws ToolException {
        try (Brokers brokers = brokers(wanted)) {
            return brokers.change(action, branch);
        }
    }

    private static List<WaitingBranch> find(Arguments wanted) throws ToolException {
        try (Brokers brokers = brokers(wanted)) {
            return brokers.list().stream().filter(each -> each.fits(wanted)).toList();
        }
    }

    private void list(Arguments wanted) throws ToolException {
        List<WaitingBranch> found = find(wanted);
        if (found.isEmpty()) {
            out.println("No branch waits for its transaction manager.");
        } else {
            Report.list(found, out);
        }
    }

    private void describe(Arguments wanted) throws ToolException {
        List<WaitingBranch> found = find(wanted);
        if (found.isEmpty() && wanted.xid() != null) {
            throw notWaiting(wanted);
        } else if (found.isEmpty()) {
            out.println("No branch waits for its transaction manager.");
        } else {
            Report.describe(found, out);
        }
    }

    private static ToolException notWaiting(Arguments wanted) {
        return new ToolException("No branch " + wanted.xid() + " is waiting for its transaction manager. Run list to see the waiting branches");
    }

    private void change(Arguments wanted) throws ToolException {
        List<WaitingBranch> found = find(wanted);
        if (found.isEmpty()) {
            throw notWaiting(wanted);
        }
        if (found.size() > 1) {
            throw new ToolException("Xid " + wanted.xid() + " matches " + found.size() + " branches. Select one with --resource-manager or "
                    + "--transactional-id; run list to see their values");
        }
        WaitingBranch branch = found.get(0);
        if (wanted.command() == Command.FORGET) {
            forget(wanted, branch);
        } else {
            complete(wanted, branch, wanted.command() == Command.COMMIT);
        }
    }

    private void complete(Arguments wanted, WaitingBranch branch, boolean commit) throws ToolException {
        if (branch.state() != State.PREPARED) {
            completedBefore(branch, commit, branch.state() == State.COMMITTED);
            return;
        }
        confirm(wanted, "Branch " + branch.xid() + " of resource manager " + branch.resourceManager() + " (transactional id " + branch.transactionalId()
                + ") has been in doubt for " + branch.age() + "\nand blocks read_committed consumers of " + Report.partitions(branch, ", ") + ".\n\n"
                + "This " + (commit ? "commits it" : "rolls it back") + " without its transaction manager. "
                + "This heuristic decision cannot be undone.\n"
                + (commit ? "Its records become visible to read_committed consumers, and its offset commits take effect."
                        : "Its records are aborted, so read_committed consumers skip them, and its offset commits are discarded.")
                + "\n\nThe broker does not know the outcome in the transaction's other resources, such as a database. Check them and the\n"
                + "transaction manager's log first. If the transaction manager has made the opposite decision, or makes it later, the\n"
                + "topics and those resources become inconsistent, and you must repair the data manually.\n\n"
                + "When the transaction manager tries to complete the branch, the broker returns "
                + (commit ? "XA_HEURCOM" : "XA_HEURRB") + " until the branch is forgotten.");
        int code = complete(wanted, commit ? OperatorAction.COMMIT : OperatorAction.ROLLBACK, branch);
        switch (code) {
            case XAResource.XA_OK -> out.println("Branch " + branch.xid() + " is " + (commit ? "committed" : "rolled back")
                    + ". The broker returns " + (commit ? "XA_HEURCOM" : "XA_HEURRB")
                    + " to its transaction manager until the branch is forgotten.");
            case XAException.XA_HEURCOM, XAException.XA_HEURRB -> completedBefore(branch, commit, code == XAException.XA_HEURCOM);
            case XAException.XAER_NOTA -> throw new ToolException("Branch " + branch.xid()
                    + " is no longer in doubt: its transaction manager has just completed it. Nothing was changed");
            case XAException.XAER_PROTO -> throw new ToolException("Branch " + branch.xid() + " cannot be committed, because records of it are"
                    + " missing, as after a power failure during its prepare. Roll back this branch, and those of the same transaction in other"
                    + " resources");
            default -> throw new ToolException("Nothing was changed: the broker returned XA code " + code);
        }
    }

    private void completedBefore(WaitingBranch branch, boolean commit, boolean committed) throws ToolException {
        String what = "an operator has already " + (committed ? "committed it" : "rolled it back");
        if (commit != committed) {
            throw new ToolException("Branch " + branch.xid() + " cannot be " + (commit ? "committed" : "rolled back") + ": " + what);
        }
        out.println("Branch " + branch.xid() + ": " + what + ".");
    }

    private void forget(Arguments wanted, WaitingBranch branch) throws ToolException {
        if (branch.state() == State.PREPARED) {
            throw new ToolException("Branch " + branch.xid() + " is still in doubt, so there is no heuristic decision to forget. "
                    + "Commit it or roll it back first");
        }
        confirm(wanted, "An operator has " + (branch.state() == State.COMMITTED ? "committed" : "rolled back") + " branch " + branch.xid()
                + " of resource manager " + branch.resourceManager() + " (transactional id " + branch.transactionalId() + ").\n\n"
                + "This deletes the broker's record of that decision, which cannot be undone. A transaction manager that later tries to\n"
                + "complete the branch receives XAER_NOTA and assumes that its own decision was applied. Forget the branch only if its\n"
                + "transaction manager has already received the heuristic outcome, or is permanently lost.");
        int code = complete(wanted, OperatorAction.FORGET, branch);
        if (code != XAResource.XA_OK && code != XAException.XAER_NOTA) {
            throw new ToolException("Nothing was changed: the broker returned XA code " + code);
        }
        out.println("Branch " + branch.xid() + " is forgotten.");
    }

    /** @throws ToolException the operator does not want it */
    private void confirm(Arguments wanted, String meaning) throws ToolException {
        out.println(meaning);
        out.println();
        if (!wanted.confirmed()) {
            terminal.confirm(wanted.command().word());
        }
    }
}
