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
import java.util.regex.Pattern;
import javax.transaction.xa.XAException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.client.ClientException;

/**
 * Recognizes the exceptions which show that a database, a connection pool or a broker is unavailable (decision 99).
 *
 * <ul>
 * <li>A <em>refusal</em> is a state of the database in which it accepts no connection or no write, whatever the record is.
 * <li>An <em>ambiguous</em> failure may also be the effect of the record, such as a connection that breaks while it is used.
 * </ul>
 */
final class ResourceFailures {

    /** SQLStates: no connection, connection rejected, wrong password, disk full, too many connections, starting or stopping, I/O error. */
    private static final Set<String> REFUSAL_STATES = Set.of("08001", "08004", "28P01", "53100", "53300", "57P03", "58030");
    /** PostgreSQL has no slot for a prepared transaction, or no transaction id before a vacuum. The SQLStates of both also have other meanings. */
    private static final Set<String> REFUSAL_ROUTINES = Set.of("MarkAsPreparing", "GetNewTransactionId");
    /** PostgreSQL's routine for RAISE, with which an application's trigger can report any SQLState for one record. */
    private static final String RAISE_ROUTINE = "exec_stmt_raise";
    /** PostgreSQL's routines for temporary files. One query can fill the disk with them, and its failure frees that space. */
    private static final Pattern TEMPORARY_FILE_ROUTINE = Pattern.compile("BufFile.*|lts.*|.*Temporary(File|Dir).*");
    /** Likewise MariaDB's temporary tables and sort files, whose names are not translated. */
    private static final Pattern MARIADB_TEMPORARY_FILE = Pattern.compile("#sql|/MY\\w{6}\\b");
    /** MariaDB has this code for every option that prevents a statement, such as {@code secure_file_priv}. */
    private static final String MARIADB_PREVENTED = "HY000:1290";
    private static final Pattern READ_ONLY_OPTION = Pattern.compile("read[-_]only", Pattern.CASE_INSENSITIVE);
    /**
     * MariaDB's SQLStates are too general, so its errors also need their code: three of a full disk, three of a read-only server or table, two of too
     * many connections, a wrong password, and a Galera node outside its cluster.
     */
    private static final Set<String> MARIADB_REFUSALS = Set.of("HY000:1021", "HY000:1026", "HY000:1114", "HY000:1036", "HY000:1290", "HY000:1836",
            "42000:1203", "42000:1226", "28000:1045", "08S01:1047");
    /** IronJacamar and Payara cannot open a connection. They report that without an SQLState or an exception type of its own. */
    private static final List<String> POOL_REFUSALS = List.of("IJ031084", "Connection could not be allocated because");

    /**
     * Prefixes of SQLStates: read-only transaction, out of memory, insufficient resources, system error, session ended by the server, corrupt data
     * or index. A delivery can make its own transaction read-only; the guard reports a read-only server as 57P03.
     */
    private static final List<String> AMBIGUOUS_STATES = List.of("25006", "53200", "HY001", "53000", "58", "57P", "XX001", "XX002");
    /** A file cannot be written, the storage engine has failed, no memory, no thread, no undo slot, and a session that was killed. */
    private static final Set<String> MARIADB_AMBIGUOUS = Set.of("HY000:3", "HY000:1030", "HY000:1041", "HY000:1135", "HY000:1637", "70100:1927");
    /** The pools of IronJacamar, Agroal and Payara have no free connection. The delivery itself may hold them all. */
    private static final List<String> POOL_TIMEOUTS = List.of("IJ000453", "IJ000655", "Sorry, acquisition timeout", "Acquisition timeout while",
            "In-use connections equal max-pool-size");
    private static final String CONNECTION_STATE_CLASS = "08";
    /** IronJacamar and Payara cannot enlist a pooled connection that has broken, and drop the driver's exception. */
    private static final List<String> NOT_ENLISTED = List.of("IJ000461", "Cause: jakarta.transaction.SystemException");
    private static final Set<Errors> BROKER_ERRORS = EnumSet.of(Errors.NETWORK_EXCEPTION, Errors.LEADER_NOT_AVAILABLE, Errors.NOT_ENOUGH_REPLICAS,
            Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND, Errors.COORDINATOR_NOT_AVAILABLE);

    private ResourceFailures() {
    }

    /** Returns the exception within a failure that shows an unavailable resource, or null. It is a refusal if there is one. */
    static Throwable among(Throwable failure) {
        // A server closes the connections of a transaction that has timed out, so a lost connection then proves nothing.
        boolean timedOut = failure instanceof TransactionTimeoutException;
        List<Throwable> related = related(failure);
        return related.stream().filter(ResourceFailures::isRefusal).findFirst()
                .or(() -> related.stream().filter(each -> isAmbiguous(each) || !timedOut && isLostConnection(each)).findFirst()).orElse(null);
    }

    /** Whether a call did not get the lock of a singleton or stateful bean in time. A call that would wait for its own lock never gets it. */
    static boolean isLockContention(Throwable failure) {
        return related(failure).stream().anyMatch(each -> each instanceof ConcurrentAccessException && !(each instanceof IllegalLoopbackException));
    }

    /** Whether an exception that {@link #among} has returned shows a failure that no record has caused. */
    static boolean isRefusal(Throwable failure) {
        if (isOfOneStatement(failure) || isOfOneStatement(failure.getCause())) { // a batch repeats its cause's SQLState
            return false;
        }
        return REFUSAL_STATES.contains(sqlState(failure)) || REFUSAL_ROUTINES.contains(postgreSqlRoutine(failure))
                || MARIADB_REFUSALS.contains(stateAndCode(failure)) || isFromPool(failure, POOL_REFUSALS) || isFailedConnect(failure);
    }

    /** Whether one statement can cause this failure in a database that accepts the writes of others. */
    private static boolean isOfOneStatement(Throwable failure) {
        String code = stateAndCode(failure);
        if (code.equals(MARIADB_PREVENTED)) {
            return !READ_ONLY_OPTION.matcher(String.valueOf(failure.getMessage())).find();
        }
        if (MARIADB_REFUSALS.contains(code)) {
            return MARIADB_TEMPORARY_FILE.matcher(String.valueOf(failure.getMessage())).find();
        }
        String routine = postgreSqlRoutine(failure);
        return routine.equals(RAISE_ROUTINE) || TEMPORARY_FILE_ROUTINE.matcher(routine).matches();
    }

    /** MariaDB's driver has one SQLState for a connection that it cannot open and one that it has lost. */
    private static boolean isFailedConnect(Throwable failure) {
        return sqlState(failure).startsWith(CONNECTION_STATE_CLASS) && String.valueOf(failure.getMessage()).startsWith("Socket fail to connect");
    }

    private static boolean isAmbiguous(Throwable failure) {
        String state = sqlState(failure);
        // MariaDB's driver also uses this type for a trigger's SIGNAL and for truncated data.
        if (failure instanceof SQLTransientConnectionException && (state.isEmpty() || state.startsWith(CONNECTION_STATE_CLASS))) {
            return true;
        }
        return REFUSAL_STATES.contains(state) || AMBIGUOUS_STATES.stream().anyMatch(state::startsWith)
                || MARIADB_REFUSALS.contains(stateAndCode(failure)) || MARIADB_AMBIGUOUS.contains(stateAndCode(failure))
                || isFromPool(failure, POOL_TIMEOUTS);
    }

    /** The message of an exception with an SQLState is not searched, because it may quote the record. */
    private static boolean isFromPool(Throwable failure, List<String> messages) {
        return (failure instanceof SQLException || failure instanceof ResourceException) && sqlState(failure).isEmpty()
                && messages.stream().anyMatch(String.valueOf(failure.getMessage())::contains);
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

    private static String stateAndCode(Throwable failure) {
        return failure instanceof SQLException sql ? sql.getSQLState() + ":" + sql.getErrorCode() : "";
    }

    /** The function of PostgreSQL that has reported the error, or an empty text. Unlike the message, it does not depend on the server's language. */
    private static String postgreSqlRoutine(Throwable failure) {
        if (!(failure instanceof SQLException)) {
            return "";
        }
        try {
            Object message = failure.getClass().getMethod("getServerErrorMessage").invoke(failure);
            return message == null ? "" : String.valueOf(message.getClass().getMethod("getRoutine").invoke(message));
        } catch (ReflectiveOperationException otherDriver) {
            return "";
        }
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
