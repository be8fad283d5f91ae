package org.milena.jdbc;

import java.sql.SQLException;

/** The guard needs the primary, and the data source has led to a standby. */
final class StandbyException extends SQLException {

    /** The state cannot_connect_now, at which the driver tells a pool to discard the connection. */
    static final String STATE = "57P03";

    private static final long serialVersionUID = 1L;

    StandbyException() {
        super("The server is a standby, which may lack prepared branches and decisions", STATE);
    }
}
