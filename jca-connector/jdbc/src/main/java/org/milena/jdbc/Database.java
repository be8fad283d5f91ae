package org.milena.jdbc;

import java.sql.SQLException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;

/**
 * The database of a guarded connection.
 *
 * @param name for messages
 */
record Database(String name, Connector connector) {

    /** Opens sessions with the credentials of the guarded connection. */
    interface Connector {
        Session connect() throws SQLException;
    }

    /** Opens a session for the guard's own statements, none of which waits for a response without a limit. */
    Session connectForGuard() throws SQLException {
        Session session = connector.connect();
        try {
            session.jdbc().setNetworkTimeout(Runnable::run, Session.RESPONSE_TIMEOUT_MS);
            return session;
        } catch (SQLException e) {
            session.close();
            throw e;
        }
    }

    /** Lists the prepared branches on a new connection. */
    Xid[] preparedBranches() throws XAException {
        try (Session session = connectForGuard()) {
            return session.preparedBranches();
        } catch (SQLException | XAException e) {
            throw Xa.failure(XAException.XAER_RMFAIL, "The prepared branches of " + name + " cannot be listed: " + Xa.reason(e), e);
        }
    }
}
