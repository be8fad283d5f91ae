package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;

/** Connect's WAR and the EAR come and go independently, connectors resume each time, and an undeployment releases everything. */
@LongRun
class ConnectRedeployIT {
    private static final String PASSWORD = "test-password-1";
    private static final int ROUNDS = Integer.getInteger("milena.test.redeploys", 5);
    /** Well above the 60 s after which idle threads of WildFly's pools end: until then one may hold what it was started for. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    /** An enum, whose constants exist once per class loader. */
    private static final String PHASES = "org.milena.connect.runtime.WorkerState$Phase";
    private static final int PHASES_PER_CLASS_LOADER = 5;
    private static final String PLUGIN_LOADER = "org.milena.connect.isolation.ReleasablePluginClassLoader";
    /** Keeps the WAR only if WildFly happens to deploy both archives on the same thread, so the test looks for the cause as well. */
    private static final String SHARED_REST_CONTEXT = "org.jboss.as.jaxrs.deployment.ResteasyContextHandleFactory$ResteasySetupContextHandle";
    private static final Pattern THREADS = Pattern.compile(
        "milena-connect.*|kafka-.*|.*Herder.*|StartAndStop.*|ForwardRequest.*|(task|connector)-thread.*|KafkaBasedLog.*|HttpClient@.*");

    @Test
    void redeploymentsLeaveNothingBehind() throws Exception {
        try (PostgreSql database = PostgreSql.startOrSkip(); AppServer server = AppServer.underTest("connect-redeploy")) {
            server.jvmOptions().add("-XX:SoftRefLRUPolicyMSPerMB=0"); // soft references are no leak
            server.config().put("group.initial.rebalance.delay.ms", "0");
            server.config().put("milena.admin.password", PASSWORD);
            // With a shared database, a login makes the broker start threads from within Connect's request.
            server.config().put("milena.datasource.url", database.url());
            server.config().put("milena.datasource.user", database.user());
            ConnectOnServer connect = new ConnectOnServer(server, PASSWORD);
            Path plugins = server.data().resolve("connect/plugins");
            connect.installPlugins(plugins);
            if (AppServer.isWildFly()) {
                // An HTTP thread keeps its last request, and so that deployment. With a single thread, any later request replaces it.
                server.editConfiguration("<worker name=\"default\"", "$0 task-core-threads=\"1\" task-max-threads=\"1\"");
            }
            server.start();
            server.get("/");

            connect.deploy();
            connect.await("GET", "/connectors", null, 503);
            server.deploy(AppServer.ear());
            connect.createPipeline("lines");
            assertThat(server.instances(SHARED_REST_CONTEXT)).as("managed threads with RESTEasy's context").isZero();
            for (int round = 0; round < ROUNDS; round++) {
                connect.assertCopies("lines", "round " + round);
                assertThat(connect.pluginSees("org.postgresql.Driver")).isTrue();
                server.undeploy(ConnectOnServer.WAR_NAME);
                assertStopped(server, plugins);
                if (round == ROUNDS - 1) {
                    assertReleased(server);
                }
                connect.deploy();
            }
            connect.assertCopies("lines", "last round");

            // Without a broker, Kafka's clients would wait for ever to flush.
            server.undeploy(AppServer.EAR_NAME);
            server.awaitLog("milena-connect has stopped before the broker");
            server.undeploy(ConnectOnServer.WAR_NAME);
            assertStopped(server, plugins);
        }
    }

    private static void assertStopped(AppServer server, Path plugins) throws IOException {
        ServerProcess process = new ServerProcess(server);
        Wait.forValue("the end of Connect's threads", () -> process.threads().stream().filter(THREADS.asMatchPredicate()).toList(),
            threads -> threads.isEmpty());
        assertThat(process.openFiles(plugins)).isEmpty();
    }

    private static void assertReleased(AppServer server) throws IOException {
        try {
            Wait.until("the release of the class loaders", TIMEOUT,
                () -> server.get("/milena/").statusCode() < 500 && server.instances(PHASES) == 0 && server.instances(PLUGIN_LOADER) == 0,
                () -> server.instances(PLUGIN_LOADER) + " of plugins, " + server.instances(PHASES) / PHASES_PER_CLASS_LOADER + " of the WAR");
        } catch (AssertionError kept) {
            Path dump = server.directory().resolve("kept.hprof");
            new ServerProcess(server).dumpHeap(dump);
            throw new AssertionError(kept.getMessage() + "; the heap is in " + dump, kept);
        }
    }
}
