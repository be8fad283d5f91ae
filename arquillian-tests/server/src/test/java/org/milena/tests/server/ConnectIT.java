package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.milena.testing.SecondTier;
import org.milena.testing.server.AppServer;

/** The smoke test of {@code milena-connect.war} beside the EAR, with nothing configured. The second tier runs it on both servers. */
@SecondTier
class ConnectIT {
    @Test
    void runsConnectorsBehindMilenasLoginAndHidesTheServerFromPlugins() throws Exception {
        AppServer server = Servers.SHARED.withMilena();
        ConnectOnServer connect = new ConnectOnServer(server, Servers.ADMIN_PASSWORD);
        Path plugins = server.data().resolve("connect/plugins");
        connect.installPlugins(plugins);
        try {
            connect.deploy();
            connect.awaitRunning();
            assertThat(server.get("/milena-connect/connectors").statusCode()).isEqualTo(401);
            assertThat(server.get("/milena-connect/health").body()).contains("\"status\"");
            assertThat(connect.await("GET", "/", null, 200).body()).contains("\"kafka_cluster_id\"");
            assertThat(connect.await("GET", "/connectors/none", null, 404).body()).contains("\"error_code\":404");
            assertThat(connect.await("GET", "/milena/worker", null, 200).body()).contains("broken.jar", "com.example.Missing");
            assertThat(connect.await("GET", "/connector-plugins", null, 200).body()).contains("MirrorSourceConnector", "FileStreamSinkConnector");

            assertThat(connect.pluginSees("org.postgresql.Driver")).isTrue();
            assertThat(connect.pluginSees("javax.sql.DataSource")).isTrue();
            assertThat(connect.pluginSees("jakarta.transaction.TransactionManager")).isFalse();
            assertThat(connect.pluginSees(AppServer.isWildFly() ? "org.wildfly.transaction.client.ContextTransactionManager"
                : "com.sun.enterprise.transaction.api.JavaEETransactionManager")).isFalse();

            assertThat(connect.createProbe("probe")).isEqualTo(server.url() + "/milena-connect/connectors/probe");
            connect.await("DELETE", "/connectors/probe", null, 204, 404);

            connect.createPipeline("connect-smoke");
            connect.assertCopies("connect-smoke", "first");
            server.await("the sink's figures", () -> connect.send("GET", "/milena/figures", null).body().contains("\"lag\""));
            HttpResponse<String> patched = connect.await("PATCH", "/connectors/connect-smoke-out/config", Map.of("errors.tolerance", "all"), 200);
            assertThat(patched.body()).contains("\"errors.tolerance\":\"all\"");
            connect.deletePipeline("connect-smoke");
        } finally {
            server.undeploy(ConnectOnServer.WAR_NAME);
            connect.removePlugins(plugins);
        }
    }
}
