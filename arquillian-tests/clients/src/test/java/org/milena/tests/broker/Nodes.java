package org.milena.tests.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.ServerStarts;

/**
 * A cluster of application servers that share one PostgreSQL database, controlled through the script {@code arquillian-tests/cluster/nodes}. Each
 * server (node) runs one broker, in its own network namespace unless it is {@link #onLoopback}. Nodes are numbered from 1. Requires root.
 */
public final class Nodes implements AutoCloseable {

    /** The root of this checkout. */
    public static final Path THIS_BUILD = Path.of("../..").toAbsolutePath().normalize();
    private static final Path SCRIPT = Path.of("../cluster/nodes").toAbsolutePath().normalize();
    private static final int DATABASE_HOST = 254;

    private enum Network { NAMESPACES, LOOPBACK }

    private final Path dir;
    private final int count;
    private final String server;
    private final Path build;
    private final List<String> services;
    private final Map<String, String> configs;
    private final Network network;

    /** Starts WildFly servers. The directory must either not exist or hold the data of an earlier cluster with the same number of nodes. */
    public Nodes(Path dir, int count) throws IOException, InterruptedException {
        this(dir, count, System.getProperty("milena.test.wildfly"));
    }

    /** @param server the home directory of a WildFly or Payara installation */
    public Nodes(Path dir, int count, String server) throws IOException, InterruptedException {
        this(dir, count, server, THIS_BUILD, List.of(), Map.of());
    }

    /**
     * @param build    the built checkout whose archives are deployed initially
     * @param services "connect", "sql", both or neither
     * @param configs  of all brokers; no value may contain a space
     */
    public Nodes(Path dir, int count, String server, Path build, List<String> services, Map<String, String> configs)
            throws IOException, InterruptedException {
        this(dir, count, server, build, services, configs, Network.NAMESPACES);
    }

    private Nodes(Path dir, int count, String server, Path build, List<String> services, Map<String, String> configs, Network network)
            throws IOException, InterruptedException {
        requirePrerequisites();
        this.configs = configs;
        this.network = network;
        this.server = server;
        this.build = build.toAbsolutePath();
        this.services = services;
        this.dir = dir.toAbsolutePath();
        this.count = count;
        try {
            run("up", String.valueOf(count));
        } catch (IOException e) {
            try (Nodes started = this) { // Stop the servers that did start, or the next test would find their addresses in use.
                throw e;
            }
        }
    }

    /** Starts WildFly servers that reach what a test runs on the loopback address. Their networks and disks cannot be made to fail. */
    public static Nodes onLoopback(Path dir, int count, Map<String, String> configs) throws IOException, InterruptedException {
        return new Nodes(dir, count, System.getProperty("milena.test.wildfly"), THIS_BUILD, List.of(), configs, Network.LOOPBACK);
    }

    private String address(int host) {
        return network == Network.LOOPBACK ? "127.0.0.1" : "10.98.0." + host;
    }

    public String bootstrap() {
        return IntStream.rangeClosed(1, count).mapToObj(node -> address(node) + ":" + (19090 + node)).collect(Collectors.joining(","));
    }

    public String console(int node) {
        return "http://" + address(node) + ":" + (18080 + 100 * node) + "/milena";
    }

    /** Returns the data directory of a WildFly node. Listeners set in its {@code milena.properties} replace the plaintext one at the next start. */
    public Path dataDir(int node) {
        return dir.resolve("node-" + node + "/data/milena");
    }

    public String databaseUrl() {
        return "jdbc:postgresql://" + address(DATABASE_HOST) + ":20990/postgres";
    }

    /** Skips the test if root, {@code ip} or PostgreSQL is missing. With {@code -Dmilena.clients.required=true}, fails it instead. */
    private static void requirePrerequisites() {
        String missing = !"root".equals(System.getProperty("user.name")) ? "root" : Stream.of("/usr/sbin/ip", "/usr/lib/postgresql")
                .filter(file -> !Files.exists(Path.of(file))).findFirst().orElse(null);
        if (missing != null) {
            System.out.println("[SKIPPED] A cluster under faults needs " + missing + "; -Dmilena.clients.required=true makes this a failure");
            assertThat(System.getProperty("milena.clients.required", "")).isNotEqualTo("true");
            Assumptions.abort("needs " + missing);
        }
    }

    /**
     * Returns the number of leader elections in the partitions of non-internal topics, including the initial ones. It is read from the leader epoch
     * checkpoints, so epochs in which nothing was written are not counted.
     */
    public long elections() throws IOException {
        Map<String, Long> epochs = new HashMap<>();
        for (Path logs : logDirs().values()) {
            try (Stream<Path> partitions = Files.list(logs)) {
                for (Path file : partitions.map(partition -> partition.resolve("leader-epoch-checkpoint")).filter(Files::exists).toList()) {
                    long lines = Files.readAllLines(file).size();
                    // The first two lines hold the version and the number of entries.
                    epochs.merge(file.getParent().getFileName().toString(), lines - 2, Math::max);
                }
            }
        }
        return epochs.entrySet().stream().filter(each -> !each.getKey().startsWith("__")).mapToLong(Map.Entry::getValue).sum();
    }

    /** Returns the number of lines that match the regular expression in the server logs of all nodes. */
    public long countLogLines(String pattern) throws IOException {
        return logMatches(pattern).size();
    }

    /** Returns the first match of the regular expression in each line of the server logs of all nodes. */
    public List<MatchResult> logMatches(String pattern) throws IOException {
        Pattern compiled = Pattern.compile(pattern);
        List<MatchResult> matches = new ArrayList<>();
        for (int node = 1; node <= count; node++) {
            try (Stream<String> lines = Files.lines(dir.resolve("node-" + node + ".log"))) {
                lines.map(compiled::matcher).filter(Matcher::find).map(Matcher::toMatchResult).forEach(matches::add);
            }
        }
        return matches;
    }

    /** Returns the log directory ({@code log.dirs}) of each node. */
    public Map<Integer, Path> logDirs() {
        return IntStream.rangeClosed(1, count).boxed().collect(Collectors.toMap(node -> node, this::logDir));
    }

    private Path logDir(int node) {
        return network == Network.LOOPBACK ? dataDir(node).resolve("logs") : dir.resolve("disk-" + node + "/logs");
    }

    /** Snapshots the data directories of running servers that are {@link #onLoopback}, and dumps the database. */
    public void backUp() throws IOException, InterruptedException {
        run("backup");
    }

    /** Replaces the data directories and the database with the backup. All servers must be stopped. */
    public void restore() throws IOException, InterruptedException {
        run("restore");
    }

    /** Kills the server with SIGKILL, to simulate a crash. */
    public void kill(int node) throws IOException, InterruptedException {
        run("kill", String.valueOf(node));
    }

    /** Shuts the server down gracefully. */
    public void stop(int node) throws IOException, InterruptedException {
        run("stop", String.valueOf(node));
    }

    /** Starts the servers and waits until they accept client connections. */
    public void start(int... nodes) throws IOException, InterruptedException {
        run("start", IntStream.of(nodes).mapToObj(String::valueOf).toArray(String[]::new));
    }

    /** Replaces an archive (the EAR or a WAR) of a stopped WildFly with this version of it. */
    public void install(int node, Path archive) throws IOException, InterruptedException {
        run("install", String.valueOf(node), archive.toAbsolutePath().toString());
    }

    /** Undeploys the EAR from a WildFly, which keeps running. */
    public void undeploy(int node) throws IOException, InterruptedException {
        run("undeploy", String.valueOf(node));
    }

    /** Deploys the EAR and waits until the broker accepts client connections. */
    public void deploy(int node) throws IOException, InterruptedException {
        run("deploy", String.valueOf(node));
    }

    /** Runs the JDK's {@code jcmd} against a node's JVM and returns its output. */
    public String jcmd(int node, String command) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Files.readString(dir.resolve("node-" + node + "/pid")).strip(), command).redirectErrorStream(true).start();
        String output = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(jcmd.waitFor()).as(output).isZero();
        return output;
    }

    /** Suspends the server's process with SIGSTOP until {@link #resume} is called. */
    public void hang(int node) throws IOException, InterruptedException {
        run("hang", String.valueOf(node));
    }

    public void resume(int node) throws IOException, InterruptedException {
        run("resume", String.valueOf(node));
    }

    public void setDatabaseRunning(boolean up) throws IOException, InterruptedException {
        run("database", up ? "start" : "stop");
    }

    /** Drops all packets in one direction until {@link #heal} is called. Each argument is a node number or "database". */
    public void dropPackets(String from, String to) throws IOException, InterruptedException {
        run("cut", from, to);
    }

    /** Restores all network links. */
    public void heal() throws IOException, InterruptedException {
        run("heal");
    }

    /** @param action "fill", "free", "fail", or "replace", which installs an empty disk and requires that the node is stopped */
    public void disk(int node, String action) throws IOException, InterruptedException {
        run("disk", String.valueOf(node), action);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        run("down");
    }

    /** Milena's own keys already have the prefix that a system property needs. */
    private String configOptions() {
        return configs.entrySet().stream().map(config -> " -Dmilena." + config.getKey().replaceFirst("^milena\\.", "") + "=" + config.getValue())
                .collect(Collectors.joining());
    }

    private String serviceOptions() {
        return services.isEmpty() ? "" : " -Dmilena.admin.password=" + Standalone.ADMIN_PASSWORD
                + " -Dmilena.sql.checkpoint.dir=" + dir.resolve("checkpoints") + " -Dmilena.sql.engine.jvm.options=-XX:TieredStopAtLevel=1";
    }

    private void run(String action, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(SCRIPT.toString(), action, dir.toString()));
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile("nodes", ".out");
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        process.environment().put("SERVER", server);
        process.environment().put("HOSTS", network == Network.NAMESPACES ? "1" : "");
        process.environment().put("NODE_OPTS", "-Dmilena.min.insync.replicas=2" + configOptions() + serviceOptions());
        process.environment().put("BUILD", build.toString());
        process.environment().put("SERVICES", String.join(" ", services));
        process.environment().put("MILENA_TEST_STARTS", ServerStarts.FILE.toString());
        // Without these options, the optimizing JIT compiler alone would use half of the machine's CPU after each start.
        process.environment().put("JAVA_TOOL_OPTIONS", String.join(" ", AppServer.SHORT_LIVED_JVM) + " -XX:MetaspaceSize=512m"
                + " -XX:SoftRefLRUPolicyMSPerMB=0"); // Soft references to an undeployed class loader must not count as a leak.
        process.environment().put("MIN_HEAP", "512m");
        if (!services.isEmpty()) {
            process.environment().put("HEAP", "1g");
        }
        Process running = process.start();
        boolean exited = running.waitFor(10, TimeUnit.MINUTES);
        String outputText = Files.readString(output);
        Files.delete(output);
        if (!exited || running.exitValue() != 0) {
            throw new IOException(command + ": " + outputText);
        }
    }
}
