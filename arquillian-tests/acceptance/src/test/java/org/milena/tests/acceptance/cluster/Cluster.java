package org.milena.tests.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.CheapJvm;
import org.milena.testing.Ports;
import org.milena.testing.Wait;
import org.milena.testing.process.ExternalProcess;
import org.milena.testing.process.S3Server;
import org.milena.testing.server.ServerStarts;

/**
 * Three servers of one installation with one PostgreSQL, configured by the production checklist and by {@code bin/milena secure}. Their directory
 * is a temporary one, because the servers' account may be unable to enter the checkout. Closing copies the logs to {@code target/servers}.
 *
 * <p>With {@code -Dacceptance.keep=DIRECTORY}, all but the S3 server is left running there, and the next run with it uses the same servers.
 */
public final class Cluster implements AutoCloseable {

    /** Only ends a test that hangs. It covers the start of three servers on an overloaded machine. */
    public static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("acceptance.timeout", 480));
    public static final int TIMEOUT_MS = (int) TIMEOUT.toMillis();
    public static final int SIZE = 3;

    private static final String KEEP = System.getProperty("acceptance.keep");

    private final Path directory;
    private final Installation installation;
    private final List<Server> servers = new ArrayList<>();
    private final List<String> configs = new ArrayList<>();
    private String javaOptions = jvmOptions();
    private PostgreSql postgreSql;
    private S3Server bucket;
    private Database database;
    private Administrator administrator;

    public Cluster() throws IOException {
        directory = (KEEP == null ? Files.createTempDirectory("milena-acceptance") : Files.createDirectories(Path.of(KEEP))).toRealPath();
        installation = new Installation(Installation.handOver(directory).resolve("read only"));
        if (KEEP == null) { // The servers are detached, so Ctrl-C does not reach them.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> servers.forEach(Server::kill)));
        }
    }

    /** Turns on recovery points, before the installation. */
    public Cluster withRecoveryPoints() {
        configs.add("milena.backup.interval.ms=10000");
        return this;
    }

    /** Adds an option of the servers' JVMs, before the installation. */
    public Cluster withJavaOption(String option) {
        javaOptions += " " + option;
        return this;
    }

    /** Has the servers start from the archive of {@code bin/milena optimize}. */
    public Cluster withClassArchive() {
        installation.addClassArchive();
        javaOptions = javaOptions.replace(" -Xshare:auto", "");
        return this;
    }

    /** Has all servers begin with the release that this checkout has built with {@code -Pdist}. */
    public Cluster withPreviousRelease(Path checkout) {
        installation.addPreviousRelease(checkout);
        return this;
    }

    /** Creates everything but starts no server. Returns false if an earlier run has left it in place. */
    public boolean install() throws Exception {
        Path portsFile = directory.resolve("ports");
        boolean fresh = !Files.exists(portsFile);
        if (fresh) {
            postgreSql = PostgreSql.startOrSkip();
            Files.writeString(portsFile, postgreSql.port() + "\n" + Ports.reserveBlock(SIZE * Server.PORTS) + "\n" + Ports.reserve() + "\n");
        }
        List<Integer> ports = Files.readAllLines(portsFile).stream().map(Integer::valueOf).toList();
        for (int id = 1; id <= SIZE; id++) {
            servers.add(new Server(installation, directory.resolve("base " + id), id, ports.get(1) + (id - 1) * Server.PORTS));
        }
        bucket = S3Server.s3Proxy(directory.resolve("s3"), ports.get(2), Duration.ZERO);
        database = new Database(ports.get(0), "postgres", security().resolve("ca.pem"));
        if (fresh) {
            installation.unpack();
            for (Server server : servers) {
                configure(server);
                secure(server);
            }
            Database.requireTls(postgreSql, security().resolve("broker.pem"));
            try (Connection connection = database.connect()) {
                Files.createSymbolicLink(directory.resolve("postgresql.pid"), Database.dataDirectory(connection).resolve("postmaster.pid"));
            }
        }
        return fresh;
    }

    private void configure(Server server) throws IOException {
        server.run("milena", "init");
        server.configure("node.id=" + server.id(), "listeners=PLAINTEXT://" + server.kafkaAddress(),
                "milena.datasource.url=" + database.url(), "milena.datasource.user=" + Database.SUPERUSER,
                "default.replication.factor=3", "min.insync.replicas=2", "auto.create.topics.enable=false", "milena.metrics.login=true",
                "offsets.topic.num.partitions=3", "transaction.state.log.num.partitions=3", "log.retention.check.interval.ms=1000");
        server.configure("remote.log.manager.task.interval.ms=1000");
        server.configure(configs.toArray(String[]::new));
        server.configure(bucket.brokerConfigs("acceptance").entrySet().stream().map(Object::toString).toArray(String[]::new));
        server.setVariable("MILENA_WEB_ADDRESS", Server.HOST);
        int offset = server.httpsPort() - 8443;
        server.setVariable("MILENA_PORT_OFFSET", offset);
        server.setVariable("MILENA_SERVICES", applicationServers().contains(server) ? "connect sql" : "none");
        server.setVariable("JAVA_OPTS", javaOptions + " -Xms1g -Xmx1g -Djboss.management.http.port=" + (server.managementPort() - offset));
    }

    private void secure(Server server) throws IOException {
        if (server.id() == 1) {
            server.run("milena", "secure", "--host", Server.HOST);
        } else {
            server.run("milena", "secure", "--host", Server.HOST, "--join", security().resolve("cluster").toString());
        }
    }

    /** Options that make a large JVM cheap to start. */
    public static String jvmOptions() {
        return String.join(" ", CheapJvm.OPTIONS) + " -XX:ReservedCodeCacheSize=160m -XX:MetaspaceSize=384m -XX:+UnlockDiagnosticVMOptions"
                + " -XX:-BytecodeVerificationRemote -Xshare:auto";
    }

    /** Starts the servers that are not running, all at once, and waits until every broker is ready. */
    public void start() throws Exception {
        List<Server> stopped = servers.stream().filter(server -> server.jvm().isEmpty()).toList();
        for (Server server : stopped) {
            ServerStarts.record("start", "wildfly", "acceptance-" + server);
        }
        launch(stopped);
        if (administrator == null) {
            administrator = new Administrator(servers, security());
        }
        servers.forEach(server -> administrator.user().expect(server, "GET", "/milena/health/ready", null, 200));
    }

    /** Stops one server after the other, unless they are to be kept. */
    public void stop() throws IOException {
        if (KEEP == null) {
            for (Server server : servers) {
                server.run("milena", "stop");
                assertThat(server.jvm()).as("the JVM of %s", server).isEmpty();
                assertThat(server.log().lines()).as("an orderly shutdown of %s", server).anyMatch(line -> line.contains("WFLYSRV0050"));
            }
        }
    }

    private static void launch(List<Server> targets) throws IOException {
        List<ExternalProcess> processes = new ArrayList<>();
        try {
            for (Server server : targets) {
                processes.add(server.milena("start"));
            }
            processes.forEach(process -> process.awaitSuccess(TIMEOUT.multipliedBy(2)));
        } finally {
            processes.forEach(ExternalProcess::close);
        }
    }

    /** Waits for a recovery point that begins after this call. */
    public void awaitRecoveryPoint() {
        Instant now = Instant.now();
        Wait.forValue("a recovery point", TIMEOUT, () -> administrator.user().get(liveServer(), Administrator.API + "/backup"),
                backup -> backup.at("/newest/time").isTextual() && Instant.parse(backup.at("/newest/time").asText()).isAfter(now));
    }

    /** PostgreSQL's first process and its children. */
    public List<ProcessHandle> databaseProcesses() throws IOException {
        ProcessHandle first = ProcessHandle.of(Long.parseLong(Files.readAllLines(directory.resolve("postgresql.pid")).get(0))).orElseThrow();
        return Stream.concat(Stream.of(first), first.children()).toList();
    }

    public List<Server> servers() {
        return List.copyOf(servers);
    }

    /** The two servers that run Connect, SQL and applications. One of them is killed. */
    public List<Server> applicationServers() {
        return servers().subList(0, 2);
    }

    /** One of {@link #applicationServers} that is running now. */
    public Server liveServer() {
        return applicationServers().stream().filter(server -> server.jvm().isPresent()).findFirst().orElseThrow();
    }

    public Administrator administrator() {
        return administrator;
    }

    /** The metadata database. */
    public Database database() {
        return database;
    }

    /** A directory that all servers can write, as if they had mounted it. */
    public Path sharedDirectory(String name) throws IOException {
        return Installation.handOver(Files.createDirectories(directory.resolve(name)));
    }

    /** Makes the name of a user, topic or job differ from those of earlier runs on the same servers. */
    public static String unique(String name) {
        return KEEP == null ? name : name + "_" + ProcessHandle.current().pid();
    }

    private Path security() {
        return servers.get(0).base().resolve("security");
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (administrator != null) {
            administrator.close();
        }
        if (bucket != null) {
            bucket.close();
        }
        if (KEEP != null) {
            return;
        }
        try (PostgreSql stopping = postgreSql) {
            servers.forEach(Server::kill);
            for (Server server : servers) {
                Files.writeString(Files.createDirectories(Path.of("target", "servers")).resolve(server + ".log"), server.log());
            }
        } finally {
            Installation.run("chmod", "-R", "u+w", directory);
            Installation.run("rm", "-r", directory);
        }
    }
}
