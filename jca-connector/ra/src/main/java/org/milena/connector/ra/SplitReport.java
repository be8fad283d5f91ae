package org.milena.connector.ra;

import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import org.milena.client.Cluster;
import org.milena.client.ResourceManager;
import org.milena.client.SplitTransaction;

/** Reports a transaction in which Milena's branch has ended as decided and another resource has not, to the log and to the broker. */
record SplitReport(ResourceManager manager, Cluster cluster) {

    private static final Logger LOG = System.getLogger(SplitReport.class.getName());

    private static final List<Class<?>> FAILED_COMMITS = List.of(HeuristicMixedException.class, HeuristicRollbackException.class,
            RollbackException.class, SystemException.class);
    private static final int MAX_CAUSES = 16;

    /**
     * Returns whether the failure of a commit shows that another resource has not ended like Milena's branch.
     *
     * @param failure may be null
     */
    static boolean isSplit(Throwable failure, boolean committed) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            if (committed ? FAILED_COMMITS.contains(cause.getClass()) : cause instanceof HeuristicMixedException) {
                return true;
            }
        }
        return false;
    }

    void send(SplitTransaction split) {
        String decision = split.committed() ? "commit" : "roll back";
        LOG.log(Level.ERROR, "Transaction " + split.xid() + " of " + split.source() + " is split: Milena has "
                + (split.committed() ? "committed " : "rolled back ") + split.records() + ", but another resource did not " + decision
                + ". If the database lists a prepared branch with this global id, " + decision + " that branch by hand before this server restarts."
                + " Otherwise compare its rows with the records. See docs/operate/data-sources.md#a-split-transaction. The cause is: "
                + split.cause());
        manager.report(cluster, split);
    }
}
