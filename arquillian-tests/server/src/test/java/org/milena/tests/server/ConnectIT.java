package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.LongRun;
import org.milena.testing.SecondTier;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.console.ConnectPages;
import org.milena.tests.console.Console;
import org.milena.tests.console.MigrationPages;

/** Calls every route of {@code milena-connect.war} beside the EAR, with nothing configured. Also operates it from the console. */
@SecondTier
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConnectIT {
    private static AppServer server;
    private static ConnectOnServer connect;
    private static Path plugins;

    @BeforeAll
    static void deploy() throws Exception {
        server = Servers.SHARED.withMilena();
        connect = new ConnectOnServer(server, Servers.ADMIN_PASSWORD);
        plugins = server.data().resolve("connect/plugins");
        connect.installPlugins(plugins);
        connect.deploy();
        connect.awaitRunning();
    }

    @AfterAll
    static void undeploy() throws Exception {
        if (connect != null) {
            Servers.SHARED.withMilena();
            connect.removePlugins(plugins);
        }
    }

    @Test
    @Order(1)
    @LongRun
    void theConsoleOperatesASinkAndMigratesATopic(@TempDir Path files, @TempDir Path sourceData) throws Exception {
        Assumptions.assumeTrue(AppServer.isWildFly(), "the pages are tested on WildFly");
        Console.requireChromium();
        try (Console console = new Console(server.url() + "/milena", server.bootstrap(), Servers.ADMIN_PASSWORD)) {
            ConnectPages.aSinkIsCreatedRepairedRewoundAndDeleted(console, files);
            try (EmbeddedBroker source = EmbeddedBroker.start(sourceData)) {
                MigrationPages.aTopicAndItsGroupAreMigrated(console, source.bootstrap());
            }
        }
    }

    /** Runs last, because it restarts the worker. */
    @Test
    @Order(2)
    void runsConnectorsBehindMilenasLoginAndHidesTheServerFromPlugins(@TempDir Path scratch) throws Exception {
        assertThat(server.get("/milena-connect/connectors").statusCode()).isEqualTo(401);
        assertThat(server.get("/milena-connect/health").body()).contains("\"status\"");
        assertThat(connect.await("GET", "/", null, 200).body()).contains("\"kafka_cluster_id\"");
        assertThat(connect.await("GET", "/connectors/none", null, 404).body()).contains("\"error_code\":404");
        assertThat(connect.await("GET", "/milena/worker", null, 200).body()).contains("broken.jar", "com.example.Missing");
        assertThat(connect.await("GET", "/connector-plugins", null, 200).body()).contains("MirrorSourceConnector", "FileStreamSinkConnector");

        assertThat(connect.pluginSees("org.postgresql.Driver")).isTrue();
        assertThat(connect.pluginSees("javax.sql.DataSource")).isTrue();
        assertThat(connect.pluginSees("org.apache.kafka.common.utils.Sanitizer")).as("a class that Kafka 4.4 moved").isTrue();
        assertThat(connect.pluginSees("jakarta.transaction.TransactionManager")).isFalse();
        assertThat(connect.pluginSees(AppServer.isWildFly() ? "org.wildfly.transaction.client.ContextTransactionManager"
            : "com.sun.enterprise.transaction.api.JavaEETransactionManager")).isFalse();

        assertThat(connect.createProbe("probe")).isEqualTo(server.url() + "/milena-connect/connectors/probe");
        connect.await("DELETE", "/connectors/probe", null, 204, 404);

        connect.createPipeline("connect-smoke");
        connect.assertCopies("connect-smoke", "first");
        awaitBody(connect, "/milena/figures", "\"lag\"");
        HttpResponse<String> patched = connect.await("PATCH", "/connectors/connect-smoke-out/config", Map.of("errors.tolerance", "all"), 200);
        assertThat(patched.body()).contains("\"errors.tolerance\":\"all\"");
        changeOffsets(connect, "/connectors/connect-smoke-in");
        changeOffsets(connect, "/connectors/connect-smoke-out");
        connect.deletePipeline("connect-smoke");

        operateSourceWithTwoTasks(connect);
        callRoutesOfMigrations(connect);
        callRoutesOfWorker(connect);
        assertThat(ConnectRoutes.missedBy(connect.served(), scratch)).as("routes that this test must call").isEmpty();
    }

    private static void changeOffsets(ConnectOnServer connect, String connector) {
        awaitBody(connect, connector + "/offsets", "\"offset\":");
        connect.await("PUT", connector + "/stop", null, 204);
        awaitBody(connect, connector + "/status", "STOPPED", "\"tasks\":[]");
        String changed = connect.await("GET", connector + "/offsets", null, 200).body().replaceAll("(position|kafka_offset)\":\\d+", "$1\":77");
        connect.await("PATCH", connector + "/offsets", changed, 200);
        awaitBody(connect, connector + "/offsets", "\":77");
        connect.await("DELETE", connector + "/offsets", null, 200);
        awaitBody(connect, connector + "/offsets", "\"offsets\":[]");
    }

    /** The worker fences the former tasks only if there were several. */
    private static void operateSourceWithTwoTasks(ConnectOnServer connect) {
        String connector = "/connectors/two";
        connect.await("POST", "/connectors", Map.of("name", "two", "config", Map.of("connector.class", "ClassProbeConnector",
            "probe", "java.lang.String", "tasks.max", "2", "topic", "connect-first")), 201);
        awaitBody(connect, connector + "/offsets", "connect-first-0", "connect-first-1");
        connect.await("PATCH", connector + "/config", Map.of("topic", "connect-second"), 200);
        awaitBody(connect, connector + "/offsets", "connect-second-0", "connect-second-1");
        for (String view : List.of("", "/config", "/tasks", "/topics")) {
            awaitBody(connect, connector + view, "connect-second");
        }
        connect.await("PUT", connector + "/topics/reset", null, 202);
        connect.await("PUT", connector + "/pause", null, 202);
        awaitBody(connect, connector + "/tasks/1/status", "PAUSED");
        connect.await("PUT", connector + "/resume", null, 202);
        awaitBody(connect, connector + "/tasks/1/status", "RUNNING");
        connect.await("POST", connector + "/restart", null, 204);
        connect.await("POST", connector + "/tasks/1/restart", null, 204);
        awaitBody(connect, connector + "/tasks/1/status", "RUNNING");
        // Only another worker can sign these two.
        assertThat(connect.await("POST", connector + "/tasks", "[]", 400).body()).contains("signature");
        assertThat(connect.await("PUT", connector + "/fence", "{}", 400).body()).contains("signature");
        connect.await("DELETE", connector, null, 204, 404);
    }

    /** The console's test runs a whole migration on the WAR. */
    private static void callRoutesOfMigrations(ConnectOnServer connect) {
        String all = "/milena/migrations";
        awaitBody(connect, all, "[]");
        assertThat(connect.await("POST", all, "{}", 400).body()).contains("source");
        assertThat(connect.await("POST", all + "/inspect", "{}", 400).body()).contains("source");
        assertThat(connect.await("GET", all + "/none/access", null, 404).body()).contains("There is no migration");
        Map.of("GET", "/none", "DELETE", "/none", "POST", "/none/cutover")
            .forEach((method, path) -> assertThat(connect.await(method, all + path, null, 404).body()).contains("There is no migration"));
    }

    private static void callRoutesOfWorker(ConnectOnServer connect) {
        awaitBody(connect, "/health", "healthy");
        awaitBody(connect, "/service/status", "RUNNING");
        awaitBody(connect, "/service/metrics", "milena_connect_up");
        awaitBody(connect, "/connector-plugins/ClassProbeConnector/config", "The class to load");
        connect.await("PUT", "/admin/loggers/com.example?scope=cluster", Map.of("level", "ERROR"), 204);
        awaitBody(connect, "/admin/loggers/com.example", "ERROR");
        awaitBody(connect, "/admin/loggers", "com.example");
        connect.await("POST", "/milena/worker/restart", null, 202);
        connect.awaitRunning();
    }

    private static void awaitBody(ConnectOnServer connect, String path, String... parts) {
        Wait.untilAsserted(path, () -> assertThat(connect.await("GET", path, null, 200).body()).contains(parts));
    }
}
