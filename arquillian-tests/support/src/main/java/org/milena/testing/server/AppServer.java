package org.milena.testing.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.milena.testing.CheapJvm;
import org.milena.testing.Ports;
import org.milena.testing.Wait;

/**
 * A WildFly or Payara that a test configures, starts, kills and restarts.
 *
 * <p>An instance owns one directory, which the constructor empties and which remains after the test for diagnosis, and ports from {@link Ports}.
 * It never writes to the unpacked distribution, so any number of servers can run side by side. Configuration takes effect at the next start. The
 * server is a child process, and is killed if the test's JVM exits first. One thread at a time uses an instance.
 */
public abstract sealed class AppServer implements AutoCloseable permits WildFly, Payara {
    public static final String EAR_NAME = "milena.ear";

    /** Only ends a test that hangs: a start of Payara takes minutes on an overloaded machine. */
    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    private static final int LOG_TAIL_LINES = 200;
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** A JVM that lives for a minute spends more on optimizing, verifying and growing its heap than it gains. */
    public static final List<String> SHORT_LIVED_JVM =
            concat(CheapJvm.OPTIONS, List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    private static final List<String> FIXED_HEAP = List.of("-Xms768m", "-Xmx768m", "-XX:MetaspaceSize=512m");

    final Path home;
    final Path directory;
    final int httpPort = Ports.reserve();
    final int managementPort = Ports.reserve();
    /** What {@link #deploy} has left on the server, by file name and in order. */
    final Map<String, Path> deployments = new LinkedHashMap<>();

    private final String kind;
    private final Properties config = new Properties();
    private final List<String> jvmOptions = new ArrayList<>();
    private int kafkaPort = Ports.reserve();
    private List<String> commandPrefix = List.of();
    private String address = "127.0.0.1";
    private Path javaHome = Path.of(System.getProperty("java.home"));
    private boolean stockJvm;
    private volatile Process process;
    private long logStart;

    AppServer(String kind, Path home, Path directory) throws IOException {
        this.kind = kind;
        this.home = home.toAbsolutePath().normalize();
        this.directory = directory.toAbsolutePath().normalize();
        FileTrees.delete(this.directory);
        Files.createDirectories(this.directory);
        Runtime.getRuntime().addShutdownHook(new Thread(this::destroy));
    }

    /** A server of the kind that Failsafe's execution tests, in {@code target/servers}. The label names its directory and its recorded starts. */
    public static AppServer underTest(String label) throws IOException {
        Path home = Path.of(System.getProperty("milena.test.server.home"));
        Path directory = Path.of("target", "servers", System.getProperty("milena.test.server"), label);
        return isWildFly() ? new WildFly(home, directory) : new Payara(home, directory);
    }

    /** Whether {@link #underTest} returns a WildFly. */
    public static boolean isWildFly() {
        return System.getProperty("milena.test.server").equals("wildfly");
    }

    /** Milena's EAR as it was built. */
    public static Path ear() {
        return Path.of(System.getProperty("milena.test.ear"));
    }

    // ---- configuration

    /** The content of {@code milena.properties}, which is written at each start and deployment. {@code listeners} defaults to {@link #bootstrap}. */
    public final Properties config() {
        return config;
    }

    /** Further options of the server's JVM, such as system properties. An option contains no space. */
    public final List<String> jvmOptions() {
        return jvmOptions;
    }

    /** Whether the JVM has the server's own heap, collector, compilers and bytecode verification. By default it has the cheapest ones. */
    public final void stockJvm(boolean stock) {
        stockJvm = stock;
    }

    /** For an application whose code names the broker's port. Fixed ports lie between 28000 and 29999. */
    public final void kafkaPort(int port) {
        kafkaPort = port;
    }

    public final void javaHome(Path jdk) {
        javaHome = jdk;
    }

    /** Runs the server behind a command such as {@code ip netns exec NAME}, with HTTP and Kafka on the address that it has there. */
    public final void runOn(String hostAddress, List<String> prefix) {
        address = hostAddress;
        commandPrefix = List.copyOf(prefix);
    }

    /** Edits {@code standalone.xml} or {@code domain.xml} while the server is stopped. Fails if the regular expression matches nothing. */
    public final void editConfiguration(String regex, String replacement) throws IOException {
        FileTrees.replaceFirst(configurationFile(), regex, replacement);
    }

    /** Installs a JDBC driver while the server is stopped. WildFly knows the driver by {@code name}. */
    public abstract void addDriver(Path jar, String name) throws IOException;

    /** Runs a script of {@code jboss-cli} or {@code asadmin} against the running server. */
    public abstract void administer(Path script) throws IOException;

    // ---- life cycle

    /** Starts the server, and returns when it and Milena's broker, if that is deployed, have started or failed. */
    public final void start() throws IOException {
        launch();
        awaitStarted();
    }

    /** Starts the server's process and returns at once. */
    public final void launch() throws IOException {
        if (isRunning()) {
            throw new IllegalStateException(this + " is already running");
        }
        writeConfig();
        logStart = Files.exists(logFile()) ? Files.size(logFile()) : 0;
        ProcessBuilder builder = command(stockJvm ? List.of() : concat(SHORT_LIVED_JVM, FIXED_HEAP));
        ServerStarts.record("start", kind, label());
        process = run(builder.command(concat(commandPrefix, builder.command())), consoleFile());
    }

    public final void awaitStarted() {
        await("the start", this::hasStarted);
    }

    public final boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Sends SIGTERM, as a service manager does, and waits for the exit. Does nothing if the server is not running. */
    public final void stop() throws IOException {
        if (isRunning()) {
            try {
                jvm().destroy();
                Wait.until("the shutdown of " + this, TIMEOUT, () -> !isRunning(), () -> jcmd("Thread.print") + logTail());
            } finally {
                destroy();
            }
        }
    }

    /** Sends SIGKILL and waits for the exit. Does nothing if the server is not running. */
    public final void kill() throws IOException {
        if (isRunning()) {
            jvm().destroyForcibly();
            awaitExit();
        }
    }

    /** Waits for the exit of a server that halts itself. */
    public final void awaitExit() {
        Wait.until("the exit of " + this, TIMEOUT, () -> !isRunning(), this::logTail);
    }

    @Override
    public final void close() throws IOException {
        stop();
    }

    // ---- deployment

    /** Makes the next start deploy the archive. */
    public final void deployAtBoot(Path archive) throws IOException {
        recordDeployment(archive);
        FileTrees.copyAtomically(archive, scannedDirectory().resolve(archive.getFileName()));
    }

    /**
     * Deploys the archive on the running server, and returns when it has started.
     *
     * @throws DeploymentException if it fails; WildFly then keeps the failed deployment until it is undeployed
     */
    public final void deploy(Path archive) throws IOException {
        writeConfig();
        recordDeployment(archive);
        deployments.put(archive.getFileName().toString(), archive);
        deployNow(archive.toAbsolutePath().normalize());
    }

    /** Writes the config and records the deployment, before another tool such as Arquillian deploys Milena's EAR. */
    public final void prepareForeignDeployment() throws IOException {
        writeConfig();
        recordDeployment(ear());
    }

    /** Undeploys the archive with this file name, and returns when it has stopped. */
    public final void undeploy(String archiveName) throws IOException {
        undeployNow(archiveName);
        deployments.remove(archiveName);
    }

    // ---- observation

    public final String bootstrap() {
        return address + ":" + kafkaPort;
    }

    /** The URL of the web root, without a trailing slash. */
    public final String url() {
        return "http://" + address + ":" + httpPort;
    }

    public final int managementPort() {
        return managementPort;
    }

    /** The server's directory. A test may put its own files there. */
    public final Path directory() {
        return directory;
    }

    /** Milena's data directory. */
    public abstract Path data();

    /** The server's JVM. */
    public abstract ProcessHandle jvm() throws IOException;

    /** The log of all starts. */
    public abstract Path logFile();

    /** The lines logged since the last start. */
    public final List<String> log() throws IOException {
        if (!Files.exists(logFile())) {
            return List.of();
        }
        try (InputStream in = Files.newInputStream(logFile())) {
            in.skipNBytes(logStart);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    /** The warnings, errors and stack traces among the lines, except those that the server logs for every application. */
    public abstract List<String> problems(List<String> log);

    /** Sends a GET for a path under {@link #url}, or for an absolute URL. */
    public final HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send(HttpRequest.newBuilder(URI.create(url()).resolve(path)));
    }

    /** Waits like {@link Wait#until}, but fails as soon as the server exits. A failure shows the end of the log. */
    public final void await(String what, Callable<Boolean> condition) {
        Wait.until(what + " on " + this, TIMEOUT, () -> {
            if (!isRunning()) {
                throw new AssertionError(this + " exited while the test waited for " + what + ":\n" + logTail());
            }
            if (condition.call()) {
                return true;
            }
            if (needsRestart()) {
                System.err.println(this + " could not initialize itself and is restarted:\n" + logTail());
                kill();
                launch();
            }
            return false;
        }, this::logTail);
    }

    public final void awaitLog(String text) {
        await("the log message \"" + text + "\"", () -> logContains(text));
    }

    /** The output of the JDK's {@code jcmd} for the server's JVM. */
    public final String jcmd(String... command) throws IOException {
        return runTool(concat(List.of(javaHome.resolve("bin/jcmd").toString(), String.valueOf(jvm().pid())), List.of(command)));
    }

    /** The number of instances of a class that survive a full collection, over all class loaders. */
    public final long instances(String className) throws IOException {
        return jcmd("GC.class_histogram").lines().map(line -> line.strip().split("\\s+"))
                .filter(columns -> columns.length >= 4 && columns[3].equals(className)).mapToLong(columns -> Long.parseLong(columns[1])).sum();
    }

    @Override
    public final String toString() {
        return kind + " " + label();
    }

    // ---- for the two implementations

    abstract Path configurationFile();

    abstract Path scannedDirectory();

    /** The command that runs the server in the foreground. {@code tuning}, unless it is empty, replaces the stock heap options. */
    abstract ProcessBuilder command(List<String> tuning) throws IOException;

    abstract boolean hasStarted() throws IOException;

    /** Whether this start failed because of a known fault of the server, before it loaded any application's code. */
    boolean needsRestart() throws IOException {
        return false;
    }

    abstract void deployNow(Path archive) throws IOException;

    abstract void undeployNow(String archiveName) throws IOException;

    final String address() {
        return address;
    }

    final Process process() {
        return process;
    }

    /** The process's standard output and error. */
    final Path consoleFile() {
        return directory.resolve("console.log");
    }

    final boolean logContains(String text) throws IOException {
        return log().stream().anyMatch(line -> line.contains(text));
    }

    /** Runs a Java tool to its end and returns its output. Fails unless the exit code is 0. */
    final String runTool(List<String> command) throws IOException {
        Path output = directory.resolve("tool.log");
        Files.deleteIfExists(output);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("JAVA_TOOL_OPTIONS", String.join(" ", SHORT_LIVED_JVM));
        Process tool = run(builder, output);
        try {
            Wait.until("the end of " + command, TIMEOUT, () -> !tool.isAlive(), () -> Files.readString(output));
        } finally {
            destroy(tool);
        }
        if (tool.exitValue() != 0) {
            throw new AssertionError(command + " exited with " + tool.exitValue() + ":\n" + Files.readString(output));
        }
        return Files.readString(output);
    }

    static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HTTP.send(request.timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
    }

    static List<String> concat(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private Process run(ProcessBuilder builder, Path output) throws IOException {
        builder.environment().putAll(Map.of("JAVA_HOME", javaHome.toString(), "AS_JAVA", javaHome.toString()));
        Process started = builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile())).start();
        started.getOutputStream().close();
        return started;
    }

    /** With a byte order mark, as Windows editors save the file. */
    private void writeConfig() throws IOException {
        Properties all = new Properties();
        all.put("listeners", "PLAINTEXT://" + bootstrap());
        all.putAll(config);
        try (Writer out = Files.newBufferedWriter(Files.createDirectories(data()).resolve("milena.properties"))) {
            out.write('\uFEFF');
            for (String key : all.stringPropertyNames()) {
                out.write(key + "=" + all.getProperty(key) + "\n");
            }
        }
    }

    private void recordDeployment(Path archive) throws IOException {
        if (archive.endsWith(EAR_NAME)) {
            ServerStarts.record("deploy", kind, label());
        }
    }

    private String label() {
        return directory.getFileName().toString();
    }

    /** A JVM that fails before it opens its log has written only to the console. */
    private String logTail() throws IOException {
        List<String> lines = log().isEmpty() ? Files.readAllLines(consoleFile()) : log();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size()));
    }

    private void destroy() {
        if (process != null) {
            destroy(process);
        }
    }

    private static void destroy(Process parent) {
        if (parent.isAlive()) {
            parent.descendants().forEach(ProcessHandle::destroyForcibly);
            parent.destroyForcibly();
        }
    }
}
