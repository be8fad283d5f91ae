package org.milena.tests.recovery;

import static org.milena.tests.acceptance.cluster.Installation.handOver;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.server.FileTrees;
import org.milena.tests.acceptance.cluster.Administrator;
import org.milena.tests.acceptance.cluster.Cluster;
import org.milena.tests.acceptance.cluster.Https;
import org.milena.tests.acceptance.cluster.Installation;
import org.milena.tests.acceptance.cluster.Server;
import org.milena.tests.acceptance.cluster.User;

/**
 * A cluster from {@code bin/milena cluster create}, with its own certificate authority and metadata database. Closing kills it, copies its logs to
 * {@code target/servers}, and deletes everything that it has.
 */
final class Site implements AutoCloseable {

    /** A bundle's port offset is the distance of its Kafka port from 9092, so these put a {@link Server}'s other ports behind that one. */
    private static final String PORTS = " -Djboss.https.port=9093 -Djboss.management.http.port=9094";

    /** The commands for one node. */
    interface Script {
        String of(Server server) throws IOException;
    }

    private final String name;
    private final Path directory;
    private final List<Server> servers = new ArrayList<>();
    private final List<ExternalProcess> scripts = new ArrayList<>();
    private PostgreSql metadata;
    private String javaOptions = Cluster.jvmOptions() + " -Xms768m -Xmx768m" + PORTS;
    private Administrator administrator;

    Site(Installation installation, Path directory, int size) {
        this.name = directory.getFileName().toString();
        this.directory = directory;
        int firstPort = Ports.reserveBlock(size * Server.PORTS);
        for (int id = 1; id <= size; id++) {
            servers.add(new Server(installation, directory.resolve("base-" + id), id, firstPort + (id - 1) * Server.PORTS));
        }
    }

    /** Writes the bundles, and creates the empty database. */
    void create(Path configs) throws IOException, InterruptedException {
        handOver(Files.createDirectory(directory));
        metadata = PostgreSql.startOrSkip();
        String brokers = servers.stream().map(server -> " --broker " + server.kafkaAddress() + "=" + zone(server)).collect(Collectors.joining());
        String url = "jdbc:postgresql://" + Server.HOST + ":" + metadata.port() + "/site";
        run("bin/milena cluster create " + bundles() + brokers + " --config " + configs + " --database " + url);
        Installation.run("psql", "-X", "-h", Server.HOST, "-p", metadata.port(), "-U", metadata.user(), "-d", "postgres", "-v", "ON_ERROR_STOP=1",
                "-f", bundles().resolve("database.sql"));
    }

    private static String zone(Server server) {
        return "zone-" + server.id();
    }

    /** The value of {@code --nodes}. */
    String nodes() {
        return servers.stream().map(server -> server.id() + "=" + zone(server)).collect(Collectors.joining(","));
    }

    Path bundles() {
        return directory.resolve("bundles");
    }

    Path bundle(Server server) {
        return bundles().resolve(server.kafkaAddress().replace(':', '_') + ".zip");
    }

    Server first() {
        return servers.get(0);
    }

    void addJavaOptions(String more) {
        javaOptions += " " + more;
    }

    /** Runs commands on the first node, and returns their output. */
    List<String> run(String script) throws IOException {
        return launch(first(), script).awaitSuccess(Cluster.TIMEOUT);
    }

    /** Starts commands on all nodes at once. */
    List<ExternalProcess> launchOnEach(Script script) throws IOException {
        List<ExternalProcess> launched = new ArrayList<>();
        for (Server server : servers) {
            launched.add(launch(server, script.of(server)));
        }
        return launched;
    }

    private ExternalProcess launch(Server server, String script) throws IOException {
        ExternalProcess process = server.installation().shell(server.base(), Map.of("JAVA_OPTS", javaOptions, "MILENA_SERVICES", "none"), script);
        scripts.add(process);
        return process;
    }

    /** Returns the output of each. */
    static List<List<String>> await(List<ExternalProcess> processes) {
        return processes.stream().map(process -> process.awaitSuccess(Cluster.TIMEOUT)).toList();
    }

    String bundledPassword() throws IOException {
        return Files.readString(bundles().resolve("admin-password")).strip();
    }

    /** Logs the administrator in, and waits until every broker is ready. */
    void connect(String password) throws IOException, GeneralSecurityException {
        administrator = new Administrator(servers, login("admin", password));
        servers.forEach(server -> administrator.user().expect(server, "GET", "/milena/health/ready", null, 200));
    }

    Administrator administrator() {
        return administrator;
    }

    /** A user with this site's addresses and certificate authority. */
    User login(String user, String password) throws IOException, GeneralSecurityException {
        Properties written = new Properties();
        try (InputStream in = Files.newInputStream(bundles().resolve("admin.properties"))) {
            written.load(in);
        }
        Map<String, Object> config = new HashMap<>();
        written.forEach((key, value) -> config.put(key.toString(), value));
        config.put("sasl.jaas.config", ScramLoginModule.class.getName() + " required username=\"" + user + "\" password=\"" + password + "\";");
        return new User(user, password, config, new Https(bundles().resolve("ca.pem")));
    }

    /** Waits for a complete point that has everything up to now. */
    void awaitPoint() {
        Instant now = Instant.now();
        Wait.forValue("a recovery point of " + this, Cluster.TIMEOUT, () -> administrator.user().get(first(), Administrator.API + "/backup"),
                backup -> backup.at("/newest/time").isTextual() && Instant.parse(backup.at("/newest/time").asText()).isAfter(now));
    }

    /** Sends SIGKILL to all servers at once. */
    void kill() {
        scripts.forEach(ExternalProcess::close);
        servers.stream().flatMap(server -> server.jvm().stream()).toList().forEach(ProcessHandle::destroyForcibly);
        servers.forEach(Server::kill);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (!Files.exists(directory)) {
            return;
        }
        try (PostgreSql destroyed = metadata; Administrator closed = administrator) {
            kill();
            for (Server server : servers) {
                Files.writeString(Files.createDirectories(Path.of("target", "servers")).resolve(name + "-" + server + ".log"), server.log());
            }
        } finally {
            FileTrees.delete(directory);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
