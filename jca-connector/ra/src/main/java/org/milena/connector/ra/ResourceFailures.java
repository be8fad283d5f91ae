package org.milena.connector.ra;

import jakarta.ejb.ConcurrentAccessException;
import jakarta.ejb.IllegalLoopbackException;
import jakarta.resource.ResourceException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ClientException;

/** Recognizes the exceptions which show that a database, a connection pool or a broker is unavailable. */
final class ResourceFailures {

    /** SQLStates: no connection established, connection rejected, operator intervention, too many connections. */
    private static final List<String> REFUSAL_STATES = List.of("08001", "08004", "57P", "53300");
    private static final String CONNECTION_STATE_CLASS = "08";
    /** The pools of IronJacamar, Agroal and Payara report that they have no connection without an SQLState or an exception type of its own. */
    private static final List<String> POOL_MESSAGES = List.of("IJ000453", "IJ000655", "Sorry, acquisition timeout", "Acquisition timeout while",
            "In-use connections equal max-pool-size", "Connection could not be allocated because");
    /** IronJacamar and Payara cannot enlist a pooled connection that has broken, and drop the driver's exception. */
    private static final List<String> NOT_ENLISTED = List.of("IJ000461", "Cause: jakarta.transaction.SystemException");
    private static final Set<Errors> BROKER_ERRORS = EnumSet.of(Errors.NETWORK_EXCEPTION, Errors.LEADER_NOT_AVAILABLE, Errors.NOT_ENOUGH_REPLICAS,
            Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, Errors.COORDINATOR_NOT_AVAILABLE);

    private ResourceFailures() {
    }

    /** Returns the exception within a failure that shows an unavailable resource, or null. */
    static Throwable among(Throwable failure) {
        // A server closes the connections of a transaction that has timed out, so a lost connection then proves nothing.
        boolean timedOut = failure instanceof TransactionTimeoutException;
        return related(failure).stream().filter(each -> isRefusal(each) || !timedOut && isLostConnection(each)).findFirst().orElse(null);
    }

    /** Whether a call did not get the lock of a singleton or stateful bean in time. A call that would wait for its own lock never gets it. */
    static boolean isLockContention(Throwable failure) {
        return related(failure).stream().anyMatch(each -> each instanceof ConcurrentAccessException && !(each instanceof IllegalLoopbackException));
    }

    private static boolean isRefusal(Throwable failure) {
        String state = sqlState(failure);
        if (failure instanceof SQLTransientConnectionException || REFUSAL_STATES.stream().anyMatch(state::startsWith)) {
            return true;
        }
        // The message of an exception with an SQLState may quote the record.
        return (failure instanceof SQLException || failure instanceof ResourceException) && state.isEmpty() && failure.getMessage() != null
                && POOL_MESSAGES.stream().anyMatch(failure.getMessage()::contains);
    }

    private static boolean isLostConnection(Throwable failure) {
        if (failure instanceof XAException xa) {
            // PostgreSQL's driver reports most errors of a prepare as XAER_RMFAIL, even a deferred trigger's. An SQLState takes precedence.
            return xa.errorCode == XAException.XAER_RMFAIL && sqlState(xa.getCause()).isEmpty();
        }
        return sqlState(failure).startsWith(CONNECTION_STATE_CLASS) || failure instanceof SQLRecoverableException
                || failure instanceof SQLNonTransientConnectionException && sqlState(failure).matches("|90.*") // H2 has its own states
                || failure instanceof ResourceException && NOT_ENLISTED.stream().anyMatch(String.valueOf(failure.getMessage())::contains)
                || failure instanceof ClientException client && BROKER_ERRORS.contains(client.error());
    }

    private static String sqlState(Throwable failure) {
        return failure instanceof SQLException sql && sql.getSQLState() != null ? sql.getSQLState() : "";
    }

    /** The failure, which may be null, with all its causes, suppressed exceptions and chained SQL exceptions. */
    private static List<Throwable> related(Throwable failure) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<Throwable> found = new ArrayList<>();
        List<Throwable> candidates = new ArrayList<>(Collections.singleton(failure));
        for (int i = 0; i < candidates.size(); i++) {
            Throwable each = candidates.get(i);
            if (each != null && seen.add(each)) {
                found.add(each);
                candidates.add(each.getCause());
                Collections.addAll(candidates, each.getSuppressed());
                if (each instanceof SQLException sql) {
                    candidates.add(sql.getNextException());
                }
            }
        }
        return found;
    }
}
