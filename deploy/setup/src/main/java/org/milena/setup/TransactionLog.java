package org.milena.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The transaction log of a server that is to keep it in a database. Each server's log is in a schema that has the server's XA name, so a server
 * can never recover under one name from the log of another.
 */
final class TransactionLog {

    /** WildFly resolves the expression at each start, and Narayana appends the table's name. */
    static final String TABLE_PREFIX = "\"${jboss.tx.node.id}\".";

    private final Path server;

    /** @param server WildFly's directory in the base */
    TransactionLog(Path server) {
        this.server = server;
    }

    /** @throws SetupException if the server would leave decisions behind in its files, whose branches it would then roll back */
    void requireMovable() {
        try {
            if (isRunning()) {
                throw new SetupException("The server is running. Stop it first, so that no decision is left in the files of its transaction log.");
            }
            Optional<Path> decision = anyDecision();
            if (decision.isPresent()) {
                throw new SetupException("The transaction log has an unfinished transaction: " + decision.get()
                        + ". Run the server with its applications until recovery has completed it, and stop it again.");
            }
        } catch (IOException e) {
            throw new SetupException(server + " cannot be read: " + SetupException.reason(e) + ".");
        }
    }

    private boolean isRunning() throws IOException {
        Path pidFile = server.resolveSibling("milena.pid");
        String pid = Files.exists(pidFile) ? Files.readString(pidFile).strip() : "";
        return pid.matches("\\d{1,18}") && ProcessHandle.of(Long.parseLong(pid)).flatMap(process -> process.info().commandLine())
                .filter(line -> line.contains("jboss")).isPresent();
    }

    /** A crash can leave an empty file, which is no decision. */
    private Optional<Path> anyDecision() throws IOException {
        Path store = server.resolve("data/tx-object-store");
        if (!Files.exists(store)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.find(store, Integer.MAX_VALUE, (file, attributes) -> attributes.isRegularFile() && attributes.size() > 0)) {
            return files.filter(file -> store.relativize(file).toString().contains("AtomicAction")).findAny();
        }
    }

    /** @throws SetupException if the server has no name yet */
    String serverName() {
        Path file = server.resolve("tx-node-id");
        try {
            String name = Files.exists(file) ? Files.readString(file).strip() : "";
            if (!name.matches("[\\w.-]+")) {
                throw new SetupException(file + " must have the server's XA name, of letters, digits, ., - and _. A bundle or the first start "
                        + "writes it. A replacement needs the name of the server that it replaces.");
            }
            return name;
        } catch (IOException e) {
            throw new SetupException(file + " cannot be read: " + SetupException.reason(e) + ".");
        }
    }

    /** Creates the schema unless it exists, and returns whether it did. The server creates the table. */
    boolean createSchema(Connection database) throws SQLException {
        String name = serverName();
        try (PreparedStatement query = database.prepareStatement("SELECT FROM pg_namespace WHERE nspname = ?");
             Statement statement = database.createStatement()) {
            query.setString(1, name);
            try (ResultSet existing = query.executeQuery()) {
                if (existing.next()) {
                    return false;
                }
            }
            statement.execute("CREATE SCHEMA \"" + name + "\"");
            return true;
        }
    }
}
