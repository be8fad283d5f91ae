package org.milena.persistence;

import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Distinguishes a database that is temporarily unavailable, which is worth waiting for, from one that has refused the connection permanently. */
final class ConnectionFailure {

    /**
     * The SQL states that drivers report when they get no response, and that PostgreSQL reports while it starts or is a standby that may be
     * promoted. Other states of class 08, such as 08P01, are refusals by the server.
     */
    private static final Set<String> TRANSIENT_STATES = Set.of("08000", "08001", "08003", "08006", "08007", "57P03", "25006");

    /** PgBouncer reports failures of its own connection to the database with its own SQL state, so only the message identifies them. */
    private static final Pattern PGBOUNCER_TRANSIENT =
        Pattern.compile("database system is starting up|server login has been failing, (try again later|cached error: connect failed)");

    private ConnectionFailure() {
    }

    /** Whether a retry may succeed. All causes are examined, because the application server's pool may wrap the driver's exception. */
    static boolean isTransient(Throwable error) {
        boolean isTransient = false;
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException) {
                return false;
            }
            isTransient |= cause instanceof SQLException sql
                && (sql.getSQLState() != null && TRANSIENT_STATES.contains(sql.getSQLState())
                || PGBOUNCER_TRANSIENT.matcher(String.valueOf(sql.getMessage())).find());
        }
        return isTransient;
    }
}
