package org.milena.persistence;

import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Tells a database that can't be reached yet, which is worth waiting for, from one that has answered and will not change its mind. */
final class ConnectionFailure {

    /**
     * SQL states of drivers that got no answer, and PostgreSQL's while it starts or is a standby that may be promoted. Others of class 08 are
     * answers, such as 08P01.
     */
    private static final Set<String> NOT_THERE_YET = Set.of("08000", "08001", "08003", "08006", "08007", "57P03", "25006");

    /** PgBouncer passes on in words, with a state of its own, what happened between it and the database. */
    private static final Pattern PASSED_ON =
        Pattern.compile("database system is starting up|server login has been failing, (try again later|cached error: connect failed)");

    private ConnectionFailure() {
    }

    /** Also where a pool of the server wraps the driver's error. */
    static boolean mayPass(Throwable error) {
        boolean mayPass = false;
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException) {
                return false;
            }
            mayPass |= cause instanceof SQLException sql
                && (sql.getSQLState() != null && NOT_THERE_YET.contains(sql.getSQLState())
                || PASSED_ON.matcher(String.valueOf(sql.getMessage())).find());
        }
        return mayPass;
    }
}
