package org.milena.tests.matrix;

import java.io.IOException;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.server.AppServer;
import org.milena.tests.orders.Database;
import org.milena.tests.server.Servers;

/** PostgreSQL in the fault matrix. */
record PostgreSqlServer(PostgreSql server) implements DatabaseServer {

    static PostgreSqlServer startOrSkip() throws Exception {
        PostgreSqlServer started = new PostgreSqlServer(PostgreSql.startOrSkip());
        Database.of(started.server);
        started.createTables();
        return started;
    }

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    public int port() {
        return server.port();
    }

    @Override
    public int defaultPort() {
        return 5432;
    }

    @Override
    public Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port() + "/orders", "orders", "orders");
    }

    @Override
    public void installDriver(AppServer target) throws IOException {
        target.addDriver(Servers.POSTGRESQL_DRIVER, Servers.POSTGRESQL_DRIVER.getFileName().toString());
    }

    @Override
    public String unguardedClass() {
        return "org.postgresql.xa.PGXADataSource";
    }

    @Override
    public void stopCleanly() throws Exception {
        server.stop();
    }

    @Override
    public void stopAtOnce() throws Exception {
        server.stopAtOnce();
    }

    @Override
    public void start() throws Exception {
        server.restart();
    }

    @Override
    public void endSessions() throws SQLException {
        sql("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE usename = 'orders' AND pid <> pg_backend_pid()");
    }

    @Override
    public int preparedBranches() throws SQLException {
        return Database.inDoubt(server);
    }

    /** Runs the manual's query, which prints the commands. */
    @Override
    public void completeByHand(String globalId, String decision) throws Exception {
        String query = Files.readString(MANUAL).replaceFirst("(?s).*?```sql\n *(SELECT format.*?)```.*", "$1");
        for (String command : sql(query.replace("GLOBAL_ID", globalId))) {
            sql(command.replaceFirst("COMMIT", decision));
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        server.close();
    }
}
