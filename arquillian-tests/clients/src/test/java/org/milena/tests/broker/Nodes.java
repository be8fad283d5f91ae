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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.ServerStarts;

/** Several servers, each a host of its own, that are one cluster over one PostgreSQL: {@code arquillian-tests/cluster/nodes}. Needs root. */
public final class Nodes implements AutoCloseable {

    /** The root of this checkout. */
    public static final Path THIS_BUILD = Path.of("../..").toAbsolutePath().normalize();
    private static final Path SCRIPT = Path.of("../cluster/nodes").toAbsolutePath().normalize();

    private final Path dir;
    private final int count;
    private final String server;
    private final Path build;
    private final List<String> services;

    /** Starts WildFly servers. The directory must not exist, or hold what an earlier cluster of as many nodes has left. */
    public Nodes(Path dir, int count) throws IOException, InterruptedException {
        this(dir, count, System.getProperty("milena.test.wildfly"));
    }

    /** @param server the home of a WildFly or of a Payara */
    public Nodes(Path dir, int count, String server) throws IOException, InterruptedException {
        this(dir, count, server, THIS_BUILD, List.of());
    }

    /**
     * @param build    the built checkout whose archives the nodes begin with
     * @param services "connect", "sql", both or neither
     */
    public Nodes(Path dir, int count, String server, Path build, List<String> services) throws IOException, InterruptedException {
        requireHosts();
        this.server = server;
        this.build = build.toAbsolutePath();
        this.services = services;
        this.dir = dir.toAbsolutePath();
        this.count = count;
        try {
            run("up", String.valueOf(count));
        } catch (IOException e) {
            try (Nodes started = this) { // servers that did start would keep the addresses from the next test
                throw e;
            }
        }
    }

    public String bootstrap() {
        return IntStream.rangeClosed(1, count).mapToObj(node -> "10.98.0." + node + ":" + (19090 + node)).collect(Collectors.joining(","));
    }

    public String console(int node) {
        return "http://10.98.0." + node + ":" + (18080 + 100 * node) + "/milena";
    }

    /** Of a WildFly. Listeners in its {@code milena.properties} replace the plaintext one at the next start. */
    public Path dataDir(int node) {
        return dir.resolve("node-" + node + "/data/milena");
    }

    public String databaseUrl() {
        return "jdbc:postgresql://10.98.0.254:20990/postgres";
    }

    /** Skips the test where hosts can't be made, or fails where all tools are required. */
    private static void requireHosts() {
        String missing = !"root".equals(System.getProperty("user.name")) ? "root" : Stream.of("/usr/sbin/ip", "/usr/lib/postgresql")
                .filter(file -> !Files.exists(Path.of(file))).findFirst().orElse(null);
        if (missing != null) {
            System.out.println("[SKIPPED] A cluster under faults needs " + missing + "; -Dmilena.clients.required=true makes this a failure");
            assertThat(System.getProperty("milena.clients.required", "")).isNotEqualTo("true");
            Assumptions.abort("needs " + missing);
        }
    }

    /** How often the partitions of users' topics have been given a leader, their first included: epochs in which nobody wrote don't count. */
    public long elections() throws IOException {
        Map<String, Long> epochs = new HashMap<>();
        for (Path logs : logs().values()) {
            try (Stream<Path> partitions = Files.list(logs)) {
                for (Path file : partitions.map(partition -> partition.resolve("leader-epoch-checkpoint")).filter(Files::exists).toList()) {
                    long lines = Files.readAllLines(file).size();
                    epochs.merge(file.getParent().getFileName().toString(), lines - 2, Math::max); // version and count first
                }
            }
        }
        return epochs.entrySet().stream().filter(each -> !each.getKey().startsWith("__")).mapToLong(Map.Entry::getValue).sum();
    }

    /** How many lines of all nodes' logs match. */
    public long logged(String pattern) throws IOException {
        long found = 0;
        for (int node = 1; node <= count; node++) {
            try (Stream<String> lines = Files.lines(dir.resolve("node-" + node + ".log"))) {
                found += lines.filter(Pattern.compile(pattern).asPredicate()).count();
            }
        }
        return found;
    }

    /** Where each node has its logs. */
    public Map<Integer, Path> logs() {
        return IntStream.rangeClosed(1, count).boxed().collect(Collectors.toMap(node -> node, node -> dir.resolve("disk-" + node + "/logs")));
    }

    /** Ends like a process that crashes. */
    public void kill(int node) throws IOException, InterruptedException {
        run("kill", String.valueOf(node));
    }

    /** As its operator does it. */
    public void stop(int node) throws IOException, InterruptedException {
        run("stop", String.valueOf(node));
    }

    /** Returns when they serve clients. */
    public void start(int... nodes) throws IOException, InterruptedException {
        run("start", IntStream.of(nodes).mapToObj(String::valueOf).toArray(String[]::new));
    }

    /** Gives a WildFly that is stopped another version of the archive with this file name. */
    public void install(int node, Path archive) throws IOException, InterruptedException {
        run("install", String.valueOf(node), archive.toAbsolutePath().toString());
    }

    /** Takes the EAR out of a WildFly that goes on running. */
    public void undeploy(int node) throws IOException, InterruptedException {
        run("undeploy", String.valueOf(node));
    }

    /** Returns when it serves clients. */
    public void deploy(int node) throws IOException, InterruptedException {
        run("deploy", String.valueOf(node));
    }

    /** What the JDK's {@code jcmd} says of a node's JVM. */
    public String jcmd(int node, String command) throws IOException, InterruptedException {
        Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Files.readString(dir.resolve("node-" + node + "/pid")).strip(), command).redirectErrorStream(true).start();
        String said = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(jcmd.waitFor()).as(said).isZero();
        return said;
    }

    /** The process does nothing any more, but is there. */
    public void hang(int node) throws IOException, InterruptedException {
        run("hang", String.valueOf(node));
    }

    public void resume(int node) throws IOException, InterruptedException {
        run("resume", String.valueOf(node));
    }

    public void database(boolean up) throws IOException, InterruptedException {
        run("database", up ? "start" : "stop");
    }

    /** What one sends to the other is lost from now on; either may be "database". */
    public void cut(String from, String to) throws IOException, InterruptedException {
        run("cut", from, to);
    }

    /** No packet is lost any more. */
    public void heal() throws IOException, InterruptedException {
        run("heal");
    }

    /** "fill", "free", "fail", or "replace" by an empty one while the node is stopped. */
    public void disk(int node, String what) throws IOException, InterruptedException {
        run("disk", String.valueOf(node), what);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        run("down");
    }

    private String serviceOptions() {
        return services.isEmpty() ? "" : " -Dmilena.admin.password=" + Standalone.ADMIN_PASSWORD
                + " -Dmilena.sql.checkpoint.dir=" + dir.resolve("checkpoints") + " -Dmilena.sql.engine.jvm.options=-XX:TieredStopAtLevel=1";
    }

    private void run(String what, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(SCRIPT.toString(), what, dir.toString()));
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile("nodes", ".out");
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        process.environment().put("SERVER", server);
        process.environment().put("HOSTS", "1");
        process.environment().put("NODE_OPTS", "-Dmilena.min.insync.replicas=2" + serviceOptions());
        process.environment().put("BUILD", build.toString());
        process.environment().put("SERVICES", String.join(" ", services));
        process.environment().put("MILENA_TEST_STARTS", ServerStarts.FILE.toString());
        // The optimizing compiler alone would take half of the machine after each start.
        process.environment().put("JAVA_TOOL_OPTIONS", String.join(" ", AppServer.SHORT_LIVED_JVM) + " -XX:MetaspaceSize=512m"
                + " -XX:SoftRefLRUPolicyMSPerMB=0"); // soft references to an undeployed class loader are no leak
        process.environment().put("MIN_HEAP", "512m");
        if (!services.isEmpty()) {
            process.environment().put("HEAP", "1g");
        }
        Process running = process.start();
        boolean ended = running.waitFor(10, TimeUnit.MINUTES);
        String said = Files.readString(output);
        Files.delete(output);
        if (!ended || running.exitValue() != 0) {
            throw new IOException(command + ": " + said);
        }
    }
}
