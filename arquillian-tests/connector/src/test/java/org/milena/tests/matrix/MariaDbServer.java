package org.milena.tests.matrix;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.server.AppServer;

/** Debian's MariaDB on loopback, without accounts, so it accepts any user. */
final class MariaDbServer implements DatabaseServer {

    private static final Path PROGRAM = Path.of("/usr/sbin/mariadbd");
    private static final int UNKNOWN_THREAD = 1094;

    private final int port = Ports.reserve();
    private final Path directory;
    private final List<String> options;
    private ExternalProcess process;

    private MariaDbServer(Path directory, List<String> options) {
        this.directory = directory;
        this.options = options;
    }

    static MariaDbServer startOrSkip(Path directory, String... options) throws Exception {
        Assumptions.assumeTrue(Files.isExecutable(PROGRAM), "MariaDB is not installed (Debian: apt-get install mariadb-server-core)");
        MariaDbServer server = new MariaDbServer(directory, List.of(options));
        server.start();
        try (Connection connection = server.connect(""); Statement statement = connection.createStatement()) {
            statement.execute("CREATE DATABASE orders");
        }
        server.createTables();
        return server;
    }

    @Override
    public String name() {
        return "mariadb";
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public int defaultPort() {
        return 3306;
    }

    @Override
    public Connection connect() throws SQLException {
        return connect("orders");
    }

    private Connection connect(String database) throws SQLException {
        return DriverManager.getConnection("jdbc:mariadb://127.0.0.1:" + port + "/" + database, "orders", "orders");
    }

    /** On WildFly, the script installs the jars from the server's directory. */
    @Override
    public void installDriver(AppServer server) throws IOException {
        Path driver = Path.of(org.mariadb.jdbc.Driver.class.getProtectionDomain().getCodeSource().getLocation().getPath());
        Map<String, Path> jars = Map.of("milena-jdbc.jar", Path.of(System.getProperty("milena.test.jdbc")), "mariadb-java-client.jar", driver);
        for (Map.Entry<String, Path> jar : jars.entrySet()) {
            if (AppServer.isWildFly()) {
                Files.copy(jar.getValue(), server.directory().resolve(jar.getKey()));
            } else {
                server.addDriver(jar.getValue(), jar.getKey());
            }
        }
    }

    @Override
    public String unguardedClass() {
        return "org.mariadb.jdbc.MariaDbDataSource";
    }

    @Override
    public void stopCleanly() {
        process.terminate();
        process.awaitExit(ExternalProcess.PATIENCE);
    }

    @Override
    public void stopAtOnce() {
        ProcessHandle.of(process.pid()).ifPresent(ProcessHandle::destroyForcibly);
        process.awaitExit(ExternalProcess.PATIENCE);
    }

    @Override
    public void start() {
        List<String> command = new ArrayList<>(List.of(PROGRAM.toString(), "--no-defaults", "--user=" + System.getProperty("user.name"),
                "--datadir=" + directory, "--socket=" + directory.resolve("socket"), "--bind-address=127.0.0.1", "--port=" + port,
                "--skip-grant-tables", "--skip-name-resolve", "--innodb-log-file-size=8M"));
        command.addAll(options);
        process = ExternalProcess.start(command, Map.of());
        Wait.until("the start of MariaDB", Wait.TIMEOUT, () -> {
            try (Connection connection = connect("")) {
                return connection.isValid(0);
            } catch (SQLException starting) {
                return false;
            }
        }, process::err);
    }

    @Override
    public void endSessions() throws SQLException {
        for (String id : sql("SELECT id FROM information_schema.processlist WHERE db = 'orders' AND id <> connection_id()")) {
            try {
                sql("KILL CONNECTION " + id);
            } catch (SQLException e) {
                if (e.getErrorCode() != UNKNOWN_THREAD) {
                    throw e;
                }
            }
            Wait.until("the end of session " + id, () -> sql("SELECT id FROM information_schema.processlist WHERE id = " + id).isEmpty());
        }
    }

    @Override
    public int preparedBranches() throws SQLException {
        return sql("XA RECOVER").size();
    }

    @Override
    public void completeByHand(String globalId, String decision) throws SQLException {
        try (Connection connection = connect(); Statement statement = connection.createStatement();
             ResultSet branches = statement.executeQuery("XA RECOVER")) {
            while (branches.next()) {
                String data = HexFormat.of().formatHex(branches.getBytes("data"));
                if (data.startsWith(globalId)) {
                    String qualifier = data.substring(globalId.length());
                    sql("XA " + decision + " X'" + globalId + "', X'" + qualifier + "', " + branches.getInt("formatID"));
                }
            }
        }
    }

    @Override
    public void close() {
        stopAtOnce();
    }
}
