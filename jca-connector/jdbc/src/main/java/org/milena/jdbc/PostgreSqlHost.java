package org.milena.jdbc;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.IntStream;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.ds.common.BaseDataSource;

/** One of the hosts of a data source, with that data source's other properties. Thread-safe. */
final class PostgreSqlHost {

    private static final int DEFAULT_PORT = 5432;
    /** Ends the login to a host that has gone silent after accepting the connection. */
    private static final int LOGIN_TIMEOUT_SECONDS = 10;
    private static final int CHECK_TIMEOUT_MS = 3_000;

    private final String url;
    private final String name;
    private final int port;
    private final int socketTimeoutSeconds;
    private final String user;
    private final String password;

    private PostgreSqlHost(BaseDataSource source, int index, String user, String password) {
        int[] ports = source.getPortNumbers();
        boolean hasPort = ports != null && index < ports.length && ports[index] != 0;
        this.url = source.getUrl();
        this.name = source.getServerNames()[index];
        this.port = hasPort ? ports[index] : DEFAULT_PORT;
        this.socketTimeoutSeconds = source.getSocketTimeout();
        this.user = user;
        this.password = password;
    }

    static List<PostgreSqlHost> allOf(BaseDataSource source, String user, String password) {
        return IntStream.range(0, source.getServerNames().length).mapToObj(index -> new PostgreSqlHost(source, index, user, password)).toList();
    }

    /** Opens a connection for the application, and fails if this host is read-only. */
    Connection connectToPrimary() throws SQLException {
        return connect("primary", Math.multiplyExact(socketTimeoutSeconds, 1_000));
    }

    private Connection connect(String targetServerType, int networkTimeoutMs) throws SQLException {
        PGSimpleDataSource single = new PGSimpleDataSource();
        single.setUrl(url);
        single.setServerNames(new String[] {name});
        single.setPortNumbers(new int[] {port});
        single.setTargetServerType(targetServerType);
        single.setSocketTimeout(LOGIN_TIMEOUT_SECONDS);
        Connection connection = single.getConnection(user, password);
        connection.setNetworkTimeout(Runnable::run, networkTimeoutMs);
        return connection;
    }

    Probe newProbe() {
        return new Probe();
    }

    @Override
    public String toString() {
        return name + ":" + port;
    }

    /** Checks the host on a connection that it keeps open, and replaces after a failure. Not thread-safe. */
    final class Probe implements AutoCloseable {

        private Connection connection;

        boolean isWritable() throws SQLException {
            if (connection == null) {
                connection = connect("any", CHECK_TIMEOUT_MS);
            }
            try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery("SHOW transaction_read_only")) {
                return row.next() && row.getString(1).equals("off");
            } catch (SQLException e) {
                close();
                throw e;
            }
        }

        @Override
        public void close() {
            try (Connection closing = connection) {
                connection = null;
            } catch (SQLException e) {
                System.getLogger(PostgreSqlHost.class.getName()).log(Level.DEBUG, "A connection was not closed cleanly", e);
            }
        }
    }
}
