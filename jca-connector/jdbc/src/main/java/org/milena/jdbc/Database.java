package org.milena.jdbc;

import java.sql.SQLException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;

/**
 * The database of a guarded connection.
 *
 * @param name     has its address, but no credentials
 * @param login    equal for data sources whose sessions are interchangeable
 * @param mayWrite false if the data source is meant for reading, perhaps from a standby
 */
record Database(String name, Login login, boolean mayWrite, Connector connector) {

    /** Opens sessions with the credentials of the guarded connection. */
    interface Connector {
        Session connect() throws SQLException;
    }

    /** Any part may be null. */
    record Login(String url, String user, String password) {

        /** The URL may have a password too. */
        @Override
        public String toString() {
            return "login of " + user;
        }
    }

    /** Returns the hosts and the database of a JDBC URL, without its properties. */
    static String address(String url) {
        return String.valueOf(url).replaceFirst("\\?.*", "").replaceFirst("^.*(//|@)", "");
    }

    CommitHistory history() {
        return Guard.INSTANCE.historyOf(this);
    }

    /** Opens a session for the guard's own statements, none of which waits for a response without a limit. */
    Session connectForGuard() throws SQLException {
        Session session = connector.connect();
        try {
            session.jdbc().setNetworkTimeout(Runnable::run, Session.RESPONSE_TIMEOUT_MS);
            if (session.server().isStandby() && history().isWritten()) {
                throw new StandbyException();
            }
            session.dedicateToGuard();
            return session;
        } catch (SQLException e) {
            session.close();
            throw e;
        }
    }

    /** Lists the prepared branches on a new connection. A branch that is missing counts as complete, so no failover may bring it back. */
    Xid[] preparedBranches() throws XAException {
        try (Session session = connectForGuard()) {
            history().check(this, session);
            Xid[] prepared = session.preparedBranches();
            session.awaitReplication();
            return prepared;
        } catch (SQLException | XAException e) {
            throw Xa.failure(XAException.XAER_RMFAIL, "The prepared branches of " + name + " cannot be listed: " + Xa.reason(e), e);
        }
    }
}
