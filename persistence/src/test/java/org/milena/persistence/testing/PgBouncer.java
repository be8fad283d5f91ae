package org.milena.persistence.testing;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/** Runs Debian's PgBouncer in front of a {@link PostgreSql} server. If the tests run as root, it runs as the user {@code postgres}. */
public final class PgBouncer implements AutoCloseable {

    private static final Path INSTALLED = Path.of("/usr/sbin/pgbouncer");

    private final Path dir;
    private final int port;
    private final Process process;

    private PgBouncer(int databasePort, String poolMode) throws IOException, InterruptedException {
        dir = Files.createTempDirectory("milena-pgbouncer");
        port = Ports.reserve();
        Path users = Files.writeString(dir.resolve("users"), "\"milena\" \"\"\n");
        Path settings = Files.writeString(dir.resolve("pgbouncer.ini"), String.join("\n", "[databases]", "* = host=127.0.0.1 port=" + databasePort,
            "[pgbouncer]", "listen_addr = 127.0.0.1", "listen_port = " + port, "unix_socket_dir =", "auth_type = trust", "auth_file = " + users,
            "pool_mode = " + poolMode, "server_login_retry = 1", ""));
        List<String> command = new ArrayList<>();
        if (PostgreSql.root()) {
            PostgreSql.run(List.of("chown", "-R", "postgres", dir.toString()));
            command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        command.addAll(List.of(INSTALLED.toString(), settings.toString()));
        process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(dir.resolve("log").toFile()).start();
        awaitPort();
    }

    /**
     * Starts PgBouncer. If it is not installed, prints a notice and skips the calling test.
     *
     * @param databasePort the port of PostgreSQL
     * @param poolMode session, transaction or statement
     */
    public static PgBouncer startOrSkip(int databasePort, String poolMode) throws IOException, InterruptedException {
        if (!Files.isExecutable(INSTALLED)) {
            String skipped = "SKIPPED: PgBouncer is not installed (Debian: apt-get install pgbouncer)";
            System.out.println(skipped);
            Assumptions.abort(skipped);
        }
        return new PgBouncer(databasePort, poolMode);
    }

    private void awaitPort() throws IOException {
        Wait.until("PgBouncer listens", () -> !process.isAlive() || accepts());
        if (!process.isAlive()) {
            throw new IOException(Files.readString(dir.resolve("log")));
        }
    }

    private boolean accepts() {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    /** Waits until PgBouncer has logged the text. Throws an {@link IOException} if it exits without logging the text. */
    public void awaitInLog(String text) throws IOException, InterruptedException {
        Wait.until("PgBouncer logs " + text, () -> !process.isAlive() || Files.readString(dir.resolve("log")).contains(text));
        String log = Files.readString(dir.resolve("log"));
        if (!log.contains(text)) {
            throw new IOException("PgBouncer exited without logging " + text + ":\n" + log);
        }
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }

    @Override
    public void close() throws IOException, InterruptedException {
        process.destroy();
        process.waitFor();
        for (String file : List.of("users", "pgbouncer.ini", "log", "")) {
            Files.delete(dir.resolve(file));
        }
    }
}
