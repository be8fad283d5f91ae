package org.milena.tests.recovery;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Wait;
import org.milena.tests.acceptance.cluster.Database;
import org.milena.tests.acceptance.cluster.Server;

/** The application's PostgreSQL, and its backup: a base backup that receives the write-ahead log, but replays it only in {@link #recoverTo}. */
final class ShopDatabase implements AutoCloseable {

    /** A deferred trigger runs in PREPARE TRANSACTION. For an order in partition 0, this one waits there while the test holds a lock. */
    private static final String SCHEMA = """
            SET ROLE orders;
            CREATE TABLE orders (id text PRIMARY KEY, zone int, partition int, inserted timestamptz DEFAULT clock_timestamp());
            CREATE TABLE shipments (id text PRIMARY KEY);
            CREATE FUNCTION gate() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock_shared(1); RETURN NULL; END';
            CREATE CONSTRAINT TRIGGER gate AFTER INSERT ON orders INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.partition = 0) EXECUTE FUNCTION gate()""";

    private PostgreSql primary;
    private PostgreSql backup;
    private Connection gate;

    void start() throws IOException, InterruptedException, SQLException {
        primary = PostgreSql.startOrSkip();
        execute(primary, "postgres", "CREATE USER orders", "CREATE DATABASE orders OWNER orders");
        execute(primary, "orders", SCHEMA);
        backup = primary.startStandby();
        execute(backup, "postgres", "SELECT pg_wal_replay_pause()");
    }

    /** As in a JDBC URL, with the database's name. */
    String address() {
        return Server.HOST + ":" + primary.port() + "/orders";
    }

    private static Connection connect(PostgreSql server, String database) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://" + Server.HOST + ":" + server.port() + "/" + database, server.user(), "");
    }

    private static void execute(PostgreSql server, String database, String... statements) throws SQLException {
        try (Connection connection = connect(server, database)) {
            for (String statement : statements) {
                Database.execute(connection, statement);
            }
        }
    }

    /** The first column of each row. */
    List<String> query(String sql) throws SQLException {
        try (Connection connection = connect(primary, "orders")) {
            return Database.query(connection, sql);
        }
    }

    /** Returns when an order waits between the broker's prepare and the database's. It does so until this database is lost. */
    void holdOneOrder() throws SQLException {
        gate = connect(primary, "orders");
        Database.execute(gate, "SELECT pg_advisory_lock(1)");
        Wait.until("an order at the gate", () -> !query("SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND NOT granted").isEmpty());
    }

    /** Replaces the database by its backup, with the commits up to this time. There must be a later one. */
    void recoverTo(Instant time) throws IOException, InterruptedException, SQLException {
        String target = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSSx").format(time.atOffset(ZoneOffset.UTC));
        execute(backup, "postgres", "ALTER SYSTEM SET recovery_target_time = '" + target + "'", "ALTER SYSTEM SET recovery_target_action = promote");
        backup.restart();
        try (PostgreSql lost = primary; Connection held = gate) {
            primary = backup;
            backup = null;
            Wait.until("the end of PostgreSQL's recovery", () -> query("SELECT pg_is_in_recovery()").contains("f"));
        }
    }

    @Override
    public void close() throws IOException, InterruptedException, SQLException {
        try (PostgreSql first = primary; PostgreSql second = backup; Connection held = gate) {
            DisasterRecoveryTest.log("Deleting the application's database");
        }
    }
}
