package org.milena.connector.ra;

import java.lang.System.Logger.Level;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;
import org.milena.client.ClientException;

/**
 * Keeps Payara from dropping its commit decisions when the broker refuses recovery. Payara recovers once, at its start. It then forgets each decision
 * for which no resource has listed a branch, and a later start rolls that branch back. So while its log has decisions, a scan that is not
 * authenticated or authorized is repeated instead of failed.
 */
final class PayaraDecisions {

    private static final System.Logger LOG = System.getLogger(PayaraDecisions.class.getName());
    private static final long RETRY_SECONDS = 2;

    /** Lists the branches in doubt. */
    interface Scan {
        Xid[] run() throws XAException;
    }

    private PayaraDecisions() {
    }

    /** On another server, this is the scan itself. The waiting also ends when the adapter stops, which closes the scan's client. */
    static Xid[] keepDuring(Scan scan) throws XAException {
        for (boolean first = true; ; first = false) {
            try {
                return scan.run();
            } catch (XAException e) {
                ClientException refusal = AccessFailures.among(e);
                if (refusal == null || !exist()) {
                    throw e;
                }
                if (first) {
                    LOG.log(Level.ERROR, "Payara's transaction recovery waits, because it would otherwise lose commit decisions. It continues when"
                            + " the broker accepts the connector. To change the connector's credentials, kill the server first: "
                            + refusal.getMessage());
                }
                try {
                    TimeUnit.SECONDS.sleep(RETRY_SECONDS);
                } catch (InterruptedException interrupted) {
                    Thread.currentThread().interrupt();
                    throw e;
                }
            }
        }
    }

    /** By reflection: Payara's classes are not there at compile time. */
    private static boolean exist() {
        try {
            Field transactions = Class.forName("com.sun.jts.CosTransactions.RecoveryManager").getDeclaredField("coordsByGlobalTID");
            transactions.setAccessible(true);
            return !((Map<?, ?>) transactions.get(null)).isEmpty();
        } catch (ClassNotFoundException anotherServer) {
            return false;
        } catch (ReflectiveOperationException | RuntimeException unknownVersion) {
            return true;
        }
    }
}
