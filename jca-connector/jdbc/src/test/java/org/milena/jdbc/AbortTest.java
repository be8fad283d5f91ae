package org.milena.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;

/** Connections with TLS and a socket timeout of an hour, whose processes in PostgreSQL are stopped. The driver's own abort would hang. */
@SecondTier
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AbortTest {

    @Test
    void anIdleConnectionAndOneThatIsBlockedInAWriteAreAborted() throws Exception {
        try (PostgreSql database = PostgreSql.startOrSkip()) {
            enableTls(database);
            String url = "jdbc:postgresql://127.0.0.1:" + database.port() + "/postgres?sslmode=require&socketTimeout=3600";
            Connection idle = DriverManager.getConnection(url, database.user(), "");
            Connection writing = DriverManager.getConnection(url, database.user(), "");
            String idleProcess = query(idle, "SELECT pg_backend_pid()");
            String writingProcess = query(writing, "SELECT pg_backend_pid()");
            run("sh", "-c", "kill -STOP " + idleProcess + " " + writingProcess);
            try {
                Abort.now(idle);
                assertThat(idle.isClosed()).isTrue();

                FutureTask<Boolean> write = startLargeWrite(writing);
                Abort.now(writing);
                assertThatThrownBy(write::get).hasCauseInstanceOf(SQLException.class);
            } finally {
                run("sh", "-c", "kill -CONT " + idleProcess + " " + writingProcess);
            }
        }
    }

    /** Returns once the write waits for the socket. */
    private static FutureTask<Boolean> startLargeWrite(Connection connection) {
        FutureTask<Boolean> write = new FutureTask<>(() -> {
            try (PreparedStatement statement = connection.prepareStatement("SELECT length(?)")) {
                statement.setBytes(1, new byte[64 << 20]);
                return statement.execute();
            }
        });
        Thread writer = new Thread(write, "writer");
        writer.setDaemon(true);
        writer.start();
        Wait.until("the write is blocked", () -> Stream.of(writer.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("sun.nio.ch.NioSocketImpl") && frame.getMethodName().equals("park")));
        return write;
    }

    private static void enableTls(PostgreSql database) throws Exception {
        try (Connection connection = DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + database.port() + "/postgres", database.user(), "");
             Statement statement = connection.createStatement()) {
            Path data = Path.of(query(connection, "SHOW data_directory"));
            Path key = data.resolve("server.key");
            run("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=localhost",
                    "-keyout", key.toString(), "-out", data.resolve("server.crt").toString());
            Files.setOwner(data.resolve("server.crt"), Files.getOwner(data));
            Files.setPosixFilePermissions(Files.setOwner(key, Files.getOwner(data)), PosixFilePermissions.fromString("rw-------"));
            statement.execute("ALTER SYSTEM SET ssl = on");
        }
        database.restart();
    }

    private static void run(String... command) throws Exception {
        assertThat(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor())
                .as("the exit status of %s", command[0]).isZero();
    }

    private static String query(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }
}
