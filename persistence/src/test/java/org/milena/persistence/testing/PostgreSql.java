package org.milena.persistence.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.Ports;

/** Debian's PostgreSQL with a database of its own for one test class, as its own user where the tests run as root. */
public final class PostgreSql implements AutoCloseable {

    private static final Path INSTALLED = Path.of("/usr/lib/postgresql");


    private final Path bin;
    private final Path dir;
    private final int port = Ports.reserve();

    /** @param primary null for a new database */
    private PostgreSql(Path bin, PostgreSql primary) throws IOException, InterruptedException {
        this.bin = bin;
        dir = Files.createTempDirectory("milena-postgresql");
        if (root()) {
            run(List.of("chown", "postgres", dir.toString()));
        }
        if (primary == null) {
            run(asOwner("initdb", "-D", data(), "-U", "milena", "-A", "trust", "-E", "UTF8", "--locale=C", "--no-sync"));
        } else {
            run(asOwner("pg_basebackup", "-D", data(), "-h", "127.0.0.1", "-p", String.valueOf(primary.port), "-U", "milena", "--write-recovery-conf",
                "--checkpoint=fast", "--no-sync"));
        }
        run(asOwner("pg_ctl", "-D", data(), "-w", "-l", dir.resolve("log").toString(), "-o",
            "-p " + port + " -c max_prepared_transactions=64 -c listen_addresses=127.0.0.1 -c unix_socket_directories=" + dir, "start"));
    }

    private static Optional<Path> installed() {
        if (!Files.isDirectory(INSTALLED)) {
            return Optional.empty();
        }
        try (Stream<Path> versions = Files.list(INSTALLED)) {
            return versions.map(v -> v.resolve("bin")).filter(b -> Files.isExecutable(b.resolve("initdb"))).max(Comparator.naturalOrder());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Where PostgreSQL is not installed, the test that asks is skipped, aloud. */
    public static PostgreSql startOrSkip() throws IOException, InterruptedException {
        Optional<Path> bin = installed();
        if (bin.isEmpty()) {
            String skipped = "SKIPPED: PostgreSQL is not installed (Debian: apt-get install postgresql)";
            System.out.println(skipped);
            Assumptions.abort(skipped);
        }
        return new PostgreSql(bin.orElseThrow(), null);
    }

    /** Starts a hot standby that replicates this server. */
    public PostgreSql startStandby() throws IOException, InterruptedException {
        return new PostgreSql(bin, this);
    }

    /** Returns when this standby has become a primary. */
    public void promote() throws IOException, InterruptedException {
        run(asOwner("pg_ctl", "-D", data(), "-w", "promote"));
    }

    public int port() {
        return port;
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }

    public String user() {
        return "milena";
    }

    /** Ends every connection. Returns when new ones are taken. */
    public void restart() throws IOException, InterruptedException {
        run(asOwner("pg_ctl", "-D", data(), "-w", "-m", "fast", "-l", dir.resolve("log").toString(), "restart"));
    }

    /** Until {@link #restart}. */
    public void stop() throws IOException, InterruptedException {
        run(asOwner("pg_ctl", "-D", data(), "-w", "-m", "fast", "stop"));
    }

    /** Like a crash, until {@link #restart}. */
    public void stopAtOnce() throws IOException, InterruptedException {
        run(asOwner("pg_ctl", "-D", data(), "-w", "-m", "immediate", "stop"));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        stopAtOnce();
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path path : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    private String data() {
        return dir.resolve("data").toString();
    }

    private List<String> asOwner(String program, String... arguments) {
        List<String> command = new ArrayList<>(root() ? List.of("runuser", "-u", "postgres", "--") : List.of());
        command.add(bin.resolve(program).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    static boolean root() {
        return "root".equals(System.getProperty("user.name"));
    }

    static void run(List<String> command) throws IOException, InterruptedException {
        Path output = Files.createTempFile("milena", ".out");
        Process process = new ProcessBuilder(command).directory(Path.of("/").toFile()).redirectErrorStream(true).redirectOutput(output.toFile()).start();
        boolean ended = process.waitFor(60, TimeUnit.SECONDS);
        String said = Files.readString(output);
        Files.delete(output);
        if (!ended || process.exitValue() != 0) {
            throw new IOException(command + ": " + said);
        }
    }
}
