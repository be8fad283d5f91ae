package org.milena.tests.broker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Assumptions;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.WildFly;

/**
 * One broker: the built EAR in a stock WildFly, with a data directory of its own. Closing stops the server and fails if its log holds a stack
 * trace, because a broker that responds correctly but logs an exception has a bug too.
 */
public final class Standalone implements AutoCloseable {
    public static final String ADMIN_PASSWORD = "password-for-client-tests";

    private static final Pattern STACK_TRACE = Pattern.compile("^\\s+at [\\w.$/@]+\\([^)]*\\)");
    private static final String STARTED_WITH_ERRORS = "WFLYSRV0026";

    private final AppServer server;
    /** Not the launcher's data directory, where it would overwrite the {@code milena.properties} of a released one. */
    private final Path data;

    /** Starts the server, or skips the test if the run tests a given broker. The label names the directory under {@code target/servers}. */
    public Standalone(String label) throws IOException {
        this(label, empty -> { });
    }

    /** @param before fills the data directory for the first start */
    public Standalone(String label, Consumer<Path> before) throws IOException {
        Assumptions.assumeTrue(System.getProperty("milena.bootstrap", "").isEmpty(), "needs a server of its own");
        server = new WildFly(Path.of(System.getProperty("milena.test.wildfly")),
                Path.of(System.getProperty("milena.test.target", "target"), "servers", label));
        data = server.directory().resolve("milena-data");
        server.jvmOptions().addAll(List.of("-Dmilena.data.dir=" + data, "-Dlisteners=PLAINTEXT://" + bootstrap(),
                "-Dadvertised.listeners=PLAINTEXT://" + bootstrap(), "-Dmilena.admin.password=" + ADMIN_PASSWORD));
        BrokerUnderTest.CONFIG.forEach((key, value) -> server.jvmOptions().add("-D" + key + "=" + value));
        server.deployAtBoot(AppServer.ear());
        before.accept(data);
        start();
    }

    /** Returns when the broker serves clients. The web console, which starts afterwards, is not needed here. */
    private void start() throws IOException {
        server.launch();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap(), "reconnect.backoff.max.ms", 200))) {
            server.await("the broker", () -> isServing(admin));
        } catch (AssertionError e) {
            server.kill();
            throw e;
        }
    }

    private boolean isServing(Admin admin) throws IOException {
        try {
            return !Cluster.get(admin.describeCluster(new DescribeClusterOptions().timeoutMs(2_000)).nodes()).isEmpty();
        } catch (TimeoutException notYet) {
            List<String> log = server.log();
            if (log.stream().anyMatch(line -> line.contains(STARTED_WITH_ERRORS))) {
                throw new AssertionError(server + " started with errors:\n" + String.join("\n", server.problems(log)));
            }
            return false;
        }
    }

    /** {@code kill -9} of the server, and a start on the data that it left. */
    public void killAndRestart() throws IOException {
        killAndRestart(unchanged -> { });
    }

    /** @param meanwhile changes the data directory while the server is down */
    public void killAndRestart(Consumer<Path> meanwhile) throws IOException {
        server.kill();
        meanwhile.accept(data);
        start();
    }

    public String bootstrap() {
        return server.bootstrap();
    }

    /** Waits for the web application, which starts after the broker. */
    public String registryUrl() {
        server.await("the schema registry", () -> server.get("/milena/registry/").statusCode() == 401);
        return server.url() + "/milena/registry";
    }

    @Override
    public void close() throws IOException {
        try (server) {
            server.awaitStarted(); // WildFly logs stack traces if it is stopped while it starts
        }
        List<String> log = Files.readAllLines(server.logFile());
        for (int line = 0; line < log.size(); line++) {
            if (STACK_TRACE.matcher(log.get(line)).find()) {
                throw new AssertionError("The log of " + server + " holds a stack trace:\n"
                        + String.join("\n", log.subList(Math.max(0, line - 4), Math.min(log.size(), line + 40))));
            }
        }
    }
}
