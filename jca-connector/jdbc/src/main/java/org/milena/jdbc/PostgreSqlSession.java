package org.milena.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.postgresql.xa.PGXAConnection;

/** A session of PostgreSQL. Its transaction ids show what became of a branch whose response was lost. */
final class PostgreSqlSession implements Session {

    private static final String IN_FAILED_TRANSACTION = "25P02";
    private static final String NO_ACTIVE_TRANSACTION = "25P01";
    private static final String CANNOT_CONNECT_NOW = "57P03";
    /** The state with which txid_status refuses an id that this server has not assigned yet. */
    private static final String INVALID_PARAMETER = "22023";

    private final BaseConnection jdbc;
    private final PGXAConnection pooled;
    /** Older drivers begin the transaction with its first statement. */
    private volatile boolean begunAtStart;

    PostgreSqlSession(BaseConnection jdbc) throws SQLException {
        this.jdbc = jdbc;
        this.pooled = new PGXAConnection(jdbc);
    }

    @Override
    public XAConnection pooled() {
        return pooled;
    }

    @Override
    public Connection jdbc() {
        return jdbc;
    }

    @Override
    public XAResource resource() {
        return pooled;
    }

    @Override
    public void branchStarted() {
        begunAtStart = jdbc.getTransactionState() != TransactionState.IDLE;
    }

    /** PostgreSQL turns PREPARE TRANSACTION and COMMIT of such a transaction into a rollback, and the driver reports a success. */
    @Override
    public void checkCommittable() throws SQLException {
        TransactionState state = jdbc.getTransactionState();
        if (state == TransactionState.FAILED) {
            throw new SQLException("A statement failed and its SQLException was caught, so PostgreSQL has discarded all work of the transaction."
                    + " Let the exception propagate, or avoid the error, for example with INSERT ... ON CONFLICT", IN_FAILED_TRANSACTION);
        }
        if (state == TransactionState.IDLE && begunAtStart) {
            throw new SQLException("A COMMIT or ROLLBACK statement has ended the database's transaction inside a JTA transaction."
                    + " Remove that statement", NO_ACTIVE_TRANSACTION);
        }
    }

    @Override
    public TransactionId transactionId() throws SQLException {
        try (Statement statement = jdbc.createStatement(); ResultSet row = statement.executeQuery("SELECT txid_current(), pg_backend_pid()")) {
            row.next();
            return new TransactionId(row.getLong(1), row.getInt(2));
        }
    }

    /** A standby lists no branches, from which a transaction manager would conclude that they are complete. */
    @Override
    public Xid[] preparedBranches() throws SQLException, XAException {
        // Unlike a statement, this begins no transaction on a connection without auto-commit.
        try (ResultSet row = jdbc.execSQLQuery("SELECT pg_is_in_recovery()")) {
            row.next();
            if (row.getBoolean(1)) {
                throw new SQLException("The server is a standby, which cannot complete prepared branches", CANNOT_CONNECT_NOW);
            }
        }
        return pooled.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
    }

    /** Both ids must match, because each is reused after a crash. The view has only the lower 32 bits of a transaction id. */
    @Override
    public boolean endOtherSession(Xid xid, TransactionId id) throws SQLException {
        if (id == null) {
            return false;
        }
        try (PreparedStatement query = jdbc.prepareStatement(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid = ? AND backend_xid::text = ?")) {
            query.setInt(1, id.process());
            query.setString(2, Integer.toUnsignedString((int) id.transaction()));
            try (ResultSet sessions = query.executeQuery()) {
                return sessions.next();
            }
        }
    }

    @Override
    public Status status(TransactionId id) throws SQLException {
        if (id == null) {
            return Status.NOT_RECORDED;
        }
        try (PreparedStatement query = jdbc.prepareStatement("SELECT txid_status(?)")) {
            query.setLong(1, id.transaction());
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return switch (String.valueOf(row.getString(1))) {
                    case "committed" -> Status.COMMITTED;
                    case "aborted" -> Status.ROLLED_BACK;
                    case "in progress" -> Status.IN_PROGRESS;
                    default -> Status.LOST;
                };
            }
        } catch (SQLException e) {
            if (INVALID_PARAMETER.equals(e.getSQLState())) {
                return Status.LOST;
            }
            throw e;
        }
    }
}
