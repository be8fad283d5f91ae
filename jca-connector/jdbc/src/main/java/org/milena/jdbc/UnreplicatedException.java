package org.milena.jdbc;

import java.sql.SQLException;

/** A commit or prepare has taken effect on the primary, but a failover to the synchronous standby could still undo it. */
final class UnreplicatedException extends SQLException {

    private static final long serialVersionUID = 1L;
    /** In the class of connection failures, because no statement or record is at fault. */
    private static final String TRANSACTION_RESOLUTION_UNKNOWN = "08007";

    UnreplicatedException() {
        super("The synchronous standby has not confirmed the write, and the wait for it was cancelled", TRANSACTION_RESOLUTION_UNKNOWN);
    }
}
