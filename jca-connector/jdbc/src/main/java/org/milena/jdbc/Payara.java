package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;

/**
 * Keeps Payara from dropping a commit decision while the database is unavailable. Payara drops one when a commit fails with any error code, and
 * when the recovery at its start does not find the branch. A later start then rolls that branch back.
 */
final class Payara {

    private static final Logger LOG = System.getLogger(Payara.class.getName());

    private static final String RECOVERY_HANDLER = "org.glassfish.jdbc.recovery.JdbcRecoveryResourceHandler";
    private static final String RECOVERY_MANAGER = "com.sun.jts.CosTransactions.RecoveryManager";

    private Payara() {
    }

    static boolean isRunning() {
        return System.getProperty("com.sun.aas.instanceRoot") != null;
    }

    /** Whether the calling thread is opening the connections for Payara's recovery. */
    static boolean isOpeningRecoveryConnections() {
        return isRunning() && StackWalker.getInstance().walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(RECOVERY_HANDLER)));
    }

    /** Lists the prepared branches on a new connection. While Payara's log has decisions, it waits for the database instead of failing. */
    static Xid[] listWithoutLosingDecisions(Database database) throws XAException {
        for (boolean first = true; ; first = false) {
            try {
                return database.preparedBranches();
            } catch (XAException e) {
                if (!isRunning() || !hasDecisions()) {
                    throw e;
                }
                if (first) {
                    LOG.log(Level.ERROR, "Payara's transaction recovery waits, because it would otherwise lose commit decisions. It continues when"
                            + " the database accepts connections. " + e.getMessage());
                }
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        }
    }

    private static boolean hasDecisions() {
        try {
            Field transactions = Class.forName(RECOVERY_MANAGER).getDeclaredField("coordsByGlobalTID");
            transactions.setAccessible(true);
            return !((Map<?, ?>) transactions.get(null)).isEmpty();
        } catch (ReflectiveOperationException | RuntimeException unknownVersion) {
            return true;
        }
    }
}
