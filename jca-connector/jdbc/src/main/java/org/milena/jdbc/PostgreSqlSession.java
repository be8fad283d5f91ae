package org.milena.jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.BaseStatement;
import org.postgresql.core.QueryExecutor;
import org.postgresql.core.TransactionState;
import org.postgresql.xa.PGXAConnection;

/**
 * A session of PostgreSQL. Its transaction ids show what became of a branch whose response was lost. A promoted standby or a restored copy assigns
 * the ids again that it has not received, so an id is valid only together with its position in the write-ahead log.
 */
final class PostgreSqlSession implements Session {

    private static final Logger LOG = System.getLogger(PostgreSqlSession.class.getName());

    private static final String IN_FAILED_TRANSACTION = "25P02";
    private static final String NO_ACTIVE_TRANSACTION = "25P01";
    private static final String ACTIVE_TRANSACTION = "25001";
    /** The state with which txid_status refuses an id that this server has not assigned yet. */
    private static final String INVALID_PARAMETER = "22023";
    /** The state of COMMIT PREPARED while another session completes the branch. */
    private static final String BUSY = "55000";

    /** Two columns: the timeline, with which the name of a log file begins, and the log's end. */
    private static final String LOG_POSITION = "pg_catalog.left(pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_insert_lsn()), 8),"
            + " pg_catalog.pg_current_wal_insert_lsn()::text";
    /** For a server that does not show its log. */
    private static final String NO_POSITION = "NULL, NULL";
    private static final String FIRST_TIMELINE = "00000001";
    private static final String DESCRIBE = "SELECT current_user,"
            + " pg_catalog.to_char(pg_catalog.pg_postmaster_start_time() AT TIME ZONE 'UTC', 'YYYYMMDDHH24MISSUS'),"
            + " pg_catalog.pg_is_in_recovery(), pg_catalog.current_setting('synchronous_standby_names') <> '', " + Replication.RAISE_SETTINGS;
    /** A standby has no position yet, but its sessions outlive a promotion. */
    private static final String MAY_SHOW_LOG = "SELECT pg_catalog.has_function_privilege('pg_catalog.pg_walfile_name(pg_lsn)', 'EXECUTE')"
            + " AND pg_catalog.has_function_privilege('pg_catalog.pg_current_wal_insert_lsn()', 'EXECUTE')";
    private static final String IDENTIFY = "SELECT pg_catalog.txid_current(), pg_catalog.pg_backend_pid(), current_user, ";
    private static final String IDENTIFY_BY_LOG = IDENTIFY + LOG_POSITION + ", " + Replication.RAISE_SETTINGS;
    private static final String IDENTIFY_WITHOUT_LOG = IDENTIFY + NO_POSITION + ", " + Replication.RAISE_SETTINGS;
    /** Each start that replays the log discards the statistics, and a clean restart keeps them. It has the format of the start time. */
    private static final String LAST_RECOVERY =
            "SELECT pg_catalog.to_char(stats_reset AT TIME ZONE 'UTC', 'YYYYMMDDHH24MISSUS') FROM pg_catalog.pg_stat_archiver";
    private static final String NO_RECOVERY = "0";
    private static final String MAKE_WITNESS = "BEGIN; SELECT pg_catalog.txid_current(), pg_catalog.pg_current_wal_insert_lsn()::text; ROLLBACK";
    private static final long WITNESS_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * An empty transaction that the guard has rolled back, within a second of a commit. A restored copy that has assigned the lost ids again shows
     * it as committed, also after later checkpoints and restarts have hidden where the copy's own log begins.
     */
    private record Witness(long transaction, String lsn) {
    }

    /**
     * Where a transaction is in the server's history.
     *
     * @param lsn      a position in the timeline after the transaction's writes
     * @param recovery when the server had last replayed its log
     */
    private record Place(String timeline, String lsn, String recovery) {
    }

    /**
     * @param process 0 if it is unknown
     * @param owner   the role that has prepared the branch, which alone may complete it
     * @param place   null if the server does not show its log
     * @param witness null before the commit, and if there is none
     */
    private record Id(long transaction, int process, String owner, String server, Place place, Witness witness) implements TransactionId {

        Id with(Witness latest) {
            return new Id(transaction, process, owner, server, place, latest);
        }

        @Override
        public List<String> fields() {
            String number = Long.toString(transaction);
            if (place == null) {
                return List.of(number, server);
            }
            if (witness == null) {
                return List.of(number, server, place.timeline(), place.lsn(), place.recovery());
            }
            return List.of(number, server, place.timeline(), place.lsn(), place.recovery(), Long.toString(witness.transaction()), witness.lsn());
        }
    }

    /**
     * Where the log begins that this server has written since its start or promotion.
     *
     * @param position may be too high if the server has started without a replay, and has made a checkpoint since
     * @param isFork   whether a promotion has ended the replay. A restart clears the position that a standby has received
     */
    private record LogStart(long position, boolean isFork) {
    }

    private final BaseConnection jdbc;
    private final PGXAConnection pooled;
    /** The role that the session has unless an application has changed it. */
    private volatile String role;
    private volatile Server server;
    private volatile boolean showsLog;
    private volatile String lastRecovery;
    /** Null until it is needed. */
    private volatile LogStart logStart;
    /** 0 in a session of an application, which has only the network timeout. */
    private volatile int queryTimeoutSeconds;
    /** Older drivers begin the transaction with its first statement. */
    private volatile boolean begunAtStart;
    /** Null until this session has made one. */
    private volatile Witness witness;
    private volatile long witnessNanos;

    private PostgreSqlSession(BaseConnection jdbc) throws SQLException {
        this.jdbc = jdbc;
        this.pooled = new PGXAConnection(jdbc);
    }

    /** Takes over a new connection, and closes it after a failure. */
    static Session open(Connection connection) throws SQLException {
        PostgreSqlSession session = new PostgreSqlSession((BaseConnection) connection);
        try {
            session.runWithTimeout(session::initialize);
            return session;
        } catch (SQLException | XAException e) {
            session.close();
            throw e instanceof SQLException failure ? failure : new SQLException(e);
        }
    }

    private void initialize() throws SQLException {
        try (ResultSet row = jdbc.execSQLQuery(DESCRIBE)) {
            row.next();
            role = row.getString(1);
            boolean isStandby = row.getBoolean(3);
            String timeline = isStandby ? null : queryIfAllowed("SELECT " + LOG_POSITION);
            showsLog = isStandby ? "t".equals(query(MAY_SHOW_LOG)) : timeline != null;
            lastRecovery = Objects.requireNonNullElse(queryIfAllowed(LAST_RECOVERY), NO_RECOVERY);
            String started = row.getString(2);
            if (!isStandby && !showsLog) {
                timeline = started; // Every start may have been a promotion.
            }
            boolean wasPromoted = timeline != null && !timeline.equals(FIRST_TIMELINE);
            server = new Server(started, timeline, isStandby, wasPromoted, row.getBoolean(4));
        }
    }

    /** Returns null if the server refuses the query, as a managed service may. */
    private String queryIfAllowed(String sql) throws SQLException {
        try {
            return query(sql);
        } catch (SQLException e) {
            if (jdbc.isClosed()) {
                throw e;
            }
            LOG.log(Level.DEBUG, "The server does not show its write-ahead log, so a restart cannot be told from a failover or restore", e);
            return null;
        }
    }

    @Override
    public Server server() {
        return server;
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

    /** A standby lists no branches, from which a transaction manager would conclude that they are complete. */
    @Override
    public void dedicateToGuard() throws SQLException {
        if (server.isStandby()) {
            throw new StandbyException();
        }
        try (Statement statement = jdbc.createStatement()) {
            statement.execute("SET statement_timeout = 0; SET ROLE NONE; SET search_path = pg_catalog; SET default_transaction_read_only = off");
        }
        role = query("SELECT current_user");
        queryTimeoutSeconds = Replication.WAIT_SECONDS;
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

    /** A former primary may be fenced by this setting, which PostgreSQL 14 and newer report by themselves. */
    @Override
    public boolean hasFailedOnReadOnlyServer() throws SQLException {
        return jdbc.getTransactionState() == TransactionState.FAILED && !jdbc.isReadOnly()
                && "on".equals(jdbc.getParameterStatus("default_transaction_read_only"));
    }

    /** The settings are raised again, because the application may have lowered them. The server plans the statement once for each session. */
    @Override
    public TransactionId beforePrepare() throws SQLException {
        try (PreparedStatement query = jdbc.prepareStatement(showsLog ? IDENTIFY_BY_LOG : IDENTIFY_WITHOUT_LOG);
             ResultSet row = query.executeQuery()) {
            row.next();
            return new Id(row.getLong(1), row.getInt(2), row.getString(3), server.id(), place(row.getString(4), row.getString(5)), null);
        }
    }

    private Place place(String timeline, String lsn) {
        return lsn == null ? null : new Place(timeline, lsn, lastRecovery);
    }

    @Override
    public TransactionId prepare(Xid xid, TransactionId id) throws SQLException, XAException {
        runReplicated(() -> pooled.prepare(xid));
        return id;
    }

    @Override
    public void runReplicated(Work driverCall) throws SQLException, XAException {
        jdbc.clearWarnings();
        driverCall.run();
        Replication.checkConfirmed(jdbc.getWarnings());
    }

    @Override
    public TransactionId commit(Xid xid, TransactionId id) throws SQLException {
        try {
            completeAsOwner("COMMIT PREPARED '" + gid(xid) + "'", (Id) id);
            return ((Id) id).with(recentWitness());
        } catch (SQLException e) {
            if (BUSY.equals(e.getSQLState())) {
                throw new SQLException("An earlier commit of the branch is still running, and probably waits for the synchronous standby", BUSY, e);
            }
            throw e;
        }
    }

    /** Returns null if there is none. A failure does not affect the commit, which is done. */
    private Witness recentWitness() {
        boolean isRecent = witness != null && System.nanoTime() - witnessNanos < WITNESS_INTERVAL_NANOS;
        if (isRecent || !showsLog) {
            return witness;
        }
        try (BaseStatement statement = (BaseStatement) jdbc.createStatement()) {
            statement.executeWithFlags(MAKE_WITNESS, QueryExecutor.QUERY_SUPPRESS_BEGIN);
            statement.getMoreResults();
            ResultSet row = statement.getResultSet();
            row.next();
            witness = new Witness(row.getLong(1), row.getString(2));
            witnessNanos = System.nanoTime();
        } catch (SQLException e) {
            LOG.log(Level.DEBUG, "A connection is closed, so that no application gets it in a failed transaction", e);
            Abort.now(jdbc);
        }
        return witness;
    }

    @Override
    public void rollBack(Xid xid, TransactionId id) throws SQLException {
        try {
            completeAsOwner("ROLLBACK PREPARED '" + gid(xid) + "'", (Id) id);
        } catch (UnreplicatedException e) {
            LOG.log(Level.DEBUG, "If a failover undoes this rollback, recovery repeats it", e);
        }
    }

    private void completeAsOwner(String command, Id id) throws SQLException {
        if (jdbc.getTransactionState() != TransactionState.IDLE) {
            throw new SQLException("The branch's connection is in another transaction", ACTIVE_TRANSACTION);
        }
        if (id.owner().equals(role)) {
            complete(command);
            return;
        }
        String previous = switchRole(id.owner());
        try {
            complete(command);
        } finally {
            restoreRole(previous);
        }
    }

    /** Does not use the driver's resource, because older drivers discard the warnings. */
    private void complete(String command) throws SQLException {
        try (BaseStatement statement = (BaseStatement) jdbc.createStatement()) {
            statement.setQueryTimeout(queryTimeoutSeconds);
            statement.executeWithFlags(command, QueryExecutor.QUERY_SUPPRESS_BEGIN);
            Replication.checkConfirmed(statement.getWarnings());
        }
    }

    /** Returns the previous value of the setting. */
    private String switchRole(String name) throws SQLException {
        return query("SELECT pg_catalog.current_setting('role'), pg_catalog.set_config('role', '" + jdbc.escapeString(name) + "', false)");
    }

    private void restoreRole(String name) {
        try {
            switchRole(name);
        } catch (SQLException e) {
            LOG.log(Level.DEBUG, "A connection is closed, so that no application gets it with another role", e);
            Abort.now(jdbc);
        }
    }

    /** The name under which the driver prepares a branch. */
    private static String gid(Xid xid) {
        Base64.Encoder base64 = Base64.getEncoder();
        return xid.getFormatId() + "_" + base64.encodeToString(xid.getGlobalTransactionId()) + "_" + base64.encodeToString(xid.getBranchQualifier());
    }

    @Override
    public Xid[] preparedBranches() throws XAException {
        return pooled.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN);
    }

    /** The view has only the lower 32 bits of a transaction id. The next id to be assigned is less than 2^31 away, and supplies the others. */
    @Override
    public TransactionId findPrepared(Xid xid, TransactionId known) throws SQLException {
        try (PreparedStatement query = jdbc.prepareStatement("SELECT transaction::text::bigint, txid_snapshot_xmax(txid_current_snapshot()), owner, "
                + position() + " FROM pg_prepared_xacts WHERE gid = ?")) {
            query.setString(1, gid(xid));
            try (ResultSet row = query.executeQuery()) {
                if (!row.next()) {
                    return null;
                }
                if (known != null && known.server().equals(server.id())) {
                    return known;
                }
                long next = row.getLong(2);
                int distance = (int) (row.getLong(1) - next);
                return new Id(next + distance, 0, row.getString(3), server.id(), place(row.getString(4), row.getString(5)), null);
            }
        }
    }

    /** Both ids must match, because each is reused after a crash. The view has only the lower 32 bits of a transaction id. */
    @Override
    public boolean endOtherSession(Xid xid, TransactionId known) throws SQLException {
        if (!(known instanceof Id id)) {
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
        return validate((Id) id, statusOf(((Id) id).transaction(), Status.UNKNOWN));
    }

    /** A doubt does not count where a failover loses nothing. */
    @Override
    public boolean hasCommit(TransactionId id) throws SQLException {
        if (statusOf(((Id) id).transaction(), Status.COMMITTED) != Status.COMMITTED) {
            return false;
        }
        Status status = validate((Id) id, Status.COMMITTED);
        return status == Status.UNKNOWN ? server.isSynchronous() : status == Status.COMMITTED;
    }

    /** Corrects the status of an id that this server may have assigned to another transaction. */
    private Status validate(Id id, Status status) throws SQLException {
        if (id.server().equals(server.id()) || status == Status.LOST) {
            return status;
        }
        if (id.place() == null || !showsLog) {
            return status == Status.ROLLED_BACK ? Status.LOST : Status.UNKNOWN;
        }
        if (Long.compareUnsigned(logStart().position(), parseLsn(id.place().lsn())) <= 0) {
            return Status.LOST;
        }
        if (id.place().timeline().equals(server.timeline())) {
            return validateOnSameTimeline(id, status);
        }
        if (status == Status.ROLLED_BACK) {
            return Status.LOST;
        }
        boolean isNextTimeline = Long.parseLong(server.timeline(), 16) == Long.parseLong(id.place().timeline(), 16) + 1;
        if (isNextTimeline && logStart().isFork()) {
            return status;
        }
        return isReassigned(id.witness()) ? Status.LOST : Status.UNKNOWN;
    }

    /** The log's start proves nothing after a start that the guard has missed, because a restored copy may have assigned the id again in it. */
    private Status validateOnSameTimeline(Id id, Status status) throws SQLException {
        if (isReassigned(id.witness())) {
            return Status.LOST;
        }
        boolean hasMissedStart = !lastRecovery.equals(id.place().recovery()) && lastRecovery.compareTo(server.id()) < 0;
        return hasMissedStart && status == Status.COMMITTED && !isWitnessed(id) ? Status.UNKNOWN : status;
    }

    /** A server that knows a later id as rolled back has not assigned this one again. */
    private boolean isWitnessed(Id id) throws SQLException {
        Witness later = id.witness();
        return later != null && later.transaction() > id.transaction() && statusOf(later.transaction(), Status.UNKNOWN) == Status.ROLLED_BACK;
    }

    /** A crash alone can lose a witness at the log's end, because no rollback waits for the disk. */
    private boolean isReassigned(Witness earlier) throws SQLException {
        return earlier != null && Long.compareUnsigned(logStart().position(), parseLsn(earlier.lsn())) > 0
                && statusOf(earlier.transaction(), Status.UNKNOWN) == Status.COMMITTED;
    }

    @Override
    public TransactionId restore(List<String> fields) {
        Place place = fields.size() > 4 ? new Place(fields.get(2), fields.get(3), fields.get(4)) : null;
        Witness earlier = fields.size() > 6 ? new Witness(Long.parseLong(fields.get(5)), fields.get(6)) : null;
        return new Id(Long.parseLong(fields.get(0)), 0, role, fields.get(1), place, earlier);
    }

    @Override
    public TransactionId adopt(TransactionId known) {
        Id id = (Id) known;
        Place place = showsLog && id.place() != null ? place(server.timeline(), id.place().lsn()) : null;
        return new Id(id.transaction(), 0, id.owner(), server.id(), place, recentWitness());
    }

    /** @param expired the result for an id that is so old that the server has discarded its status */
    private Status statusOf(long transaction, Status expired) throws SQLException {
        try {
            return switch (String.valueOf(query("SELECT txid_status(" + transaction + ")"))) {
                case "committed" -> Status.COMMITTED;
                case "aborted" -> Status.ROLLED_BACK;
                case "in progress" -> Status.IN_PROGRESS;
                default -> expired;
            };
        } catch (SQLException e) {
            if (INVALID_PARAMETER.equals(e.getSQLState())) {
                return Status.LOST;
            }
            throw e;
        }
    }

    /** A server that has replayed nothing begins with the checkpoint of its shutdown. */
    private LogStart logStart() throws SQLException {
        if (logStart == null) {
            String replayed = query("SELECT pg_last_wal_replay_lsn()");
            String position = replayed != null ? replayed : queryIfAllowed("SELECT checkpoint_lsn FROM pg_control_checkpoint()");
            boolean isFork = replayed != null && query("SELECT pg_last_wal_receive_lsn()") != null;
            logStart = new LogStart(parseLsn(position != null ? position : query("SELECT pg_current_wal_insert_lsn()")), isFork);
        }
        return logStart;
    }

    private static long parseLsn(String lsn) {
        int slash = lsn.indexOf('/');
        return Long.parseLong(lsn.substring(0, slash), 16) << Integer.SIZE | Long.parseLong(lsn.substring(slash + 1), 16);
    }

    @Override
    public void awaitReplication() throws SQLException {
        Replication.await(jdbc);
    }

    private String position() {
        return showsLog ? LOG_POSITION : NO_POSITION;
    }

    /** Returns the first column. Unlike a statement, this begins no transaction on a connection without auto-commit. */
    private String query(String sql) throws SQLException {
        try (ResultSet row = jdbc.execSQLQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }
}
