package org.milena.tests.zones;

import static org.milena.tests.acceptance.cluster.Installation.run;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A zone's etcd member, and its PostgreSQL under Patroni, with the configs of the manual. */
record DatabaseMember(Machine machine, String name) {

    static final String SUPERUSER = "postgres";
    static final String PASSWORD = "only-for-this-test";

    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY).build();

    /** Each has the path at which Patroni responds with status 200 on a member in that role. */
    enum Role {
        PRIMARY("/primary"), SYNCHRONOUS_STANDBY("/sync"), ASYNCHRONOUS_STANDBY("/async");

        private final String path;

        Role(String path) {
            this.path = path;
        }
    }

    /** @param certificates has server.crt and server.key */
    void install(Path certificates) throws IOException {
        Path directory = Files.createDirectories(directory());
        String version = run("ls", "-v", "/usr/lib/postgresql").stream().reduce((older, newer) -> newer).orElseThrow();
        Map<String, String> values = Map.of("ZONE", name, "ADDRESS", machine.address(), "10.0.0.", Machine.SUBNET, "SECRET", PASSWORD,
                "/var/lib/", directory + "/", "/etc/patroni", directory.toString(), "/var/run/postgresql", directory.toString(),
                "/usr/lib/postgresql/15", "/usr/lib/postgresql/" + version);
        Files.writeString(directory.resolve("etcd.env"), Manual.block("postgresql.md", "ETCD_NAME", values));
        // A watchdog would reset the machine that runs the test.
        Files.writeString(directory.resolve("patroni.yml"), Manual.block("postgresql.md", "scope:", values) + "watchdog: {mode: 'off'}\n");
        run("install", "-m", "600", certificates.resolve("server.crt"), certificates.resolve("server.key"), directory);
        run("chown", "-R", SUPERUSER, directory);
    }

    void startEtcd() {
        inBackground("set -a; . ./etcd.env; setsid -f etcd >> etcd.log 2>&1");
    }

    void startPatroni() {
        inBackground("setsid -f patroni patroni.yml >> patroni.log 2>&1");
    }

    /** Kills Patroni and PostgreSQL in this machine's network namespace. Its etcd and its broker keep running. */
    void kill() {
        machine.shell("root", Map.of(), "pkill -KILL --ns $$ --nslist net -x 'patroni|postgres'");
    }

    private void inBackground(String script) {
        machine.shell(SUPERUSER, Map.of("HOME", directory().toString()), "cd; exec < /dev/null; " + script);
    }

    boolean is(Role role) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + machine.address() + ":8008" + role.path)).timeout(Duration.ofSeconds(5))
                .build();
        try {
            return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notRunning) {
            return false;
        }
    }

    /** Connects to this member, whatever its role. */
    Connection connect(String database) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://" + machine.address() + "/" + database, SUPERUSER, PASSWORD);
    }

    /** Patroni's log includes PostgreSQL's. */
    List<Path> logs() {
        return List.of(directory().resolve("patroni.log"), directory().resolve("etcd.log"));
    }

    private Path directory() {
        return machine.directory().resolve("database");
    }
}
