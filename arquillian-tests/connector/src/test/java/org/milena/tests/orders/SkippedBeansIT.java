package org.milena.tests.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import org.jboss.byteman.agent.submit.Submit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.DeploymentException;
import org.milena.tests.server.Servers;

/** A garbage collection at the wrong moment makes Payara ignore the annotations of a deployment. */
@LongRun
class SkippedBeansIT {

    private static final String RULE = """
            RULE collect the deployment's class loader
            CLASS org.glassfish.deployment.common.DeploymentContextImpl
            METHOD createDeploymentClassLoader
            AT EXIT
            IF %s
            DO java.lang.System.gc(), java.util.logging.Logger.getGlobal().info("The rule has collected")
            ENDRULE
            """;
    private static final String EVERY_LOADER = RULE.formatted("TRUE");
    private static final String FIRST_LOADER_OF_THE_EAR =
            RULE.formatted("callerEquals(\"prepare\") AND $0.getSource().getName().equals(\"milena\")");

    @BeforeEach
    void requirePayara() {
        assumeFalse(AppServer.isWildFly(), "only Payara loses the class loader");
    }

    @Test
    void theEarIsRefusedUntilItIsDeployedAgainAndSqlStartsAnyway() throws Exception {
        try (AppServer server = AppServer.underTest("skipped-beans")) {
            Byteman.install(server);
            server.start();
            // The server's first deployment would fail earlier, with NCLS-SECURITY-01144.
            server.deploy(AppServer.ear());
            server.undeploy(AppServer.EAR_NAME);
            Submit byteman = Byteman.submit("collection", EVERY_LOADER);
            assertThatThrownBy(() -> server.deploy(AppServer.ear())).isInstanceOf(DeploymentException.class)
                    .hasMessageContaining("has skipped its beans");
            byteman.deleteAllRules();
            server.deploy(AppServer.ear());
            server.await("the broker", () -> count(server, "Welcome to Milena") == 2);

            Byteman.submit("collection", EVERY_LOADER);
            server.deploy(Path.of(System.getProperty("milena.test.sql")));
            server.await("SQL", () -> server.log().stream().anyMatch(line -> line.contains("The SQL service is ready")));
        }
    }

    @Test
    void theStandaloneAdapterReplacesALostClassLoaderAndRefusesWhenThatFails() throws Exception {
        try (AppServer server = AppServer.underTest("guarded-beans")) {
            Byteman.install(server);
            server.start();
            server.deploy(Servers.RAR);
            Submit byteman = Byteman.submit("collection", EVERY_LOADER);
            assertThatThrownBy(() -> server.deploy(AppServer.ear())).isInstanceOf(DeploymentException.class)
                    .hasMessageContaining("class loader to a garbage collection");
            byteman.deleteAllRules();

            long collections = count(server, "The rule has collected");
            Byteman.submit("collection", FIRST_LOADER_OF_THE_EAR);
            server.deploy(AppServer.ear());
            server.awaitLog("Milena is ready");
            assertThat(count(server, "The rule has collected")).isEqualTo(collections + 1);

            server.stop();
            Byteman.submitAtStart(server, FIRST_LOADER_OF_THE_EAR);
            server.start();
            assertThat(count(server, "The rule has collected")).isOne();
            assertThat(count(server, "Milena is ready")).isOne();
        }
    }

    @Test
    void anApplicationThatEmbedsTheAdapterFailsUntilItIsDeployedAgain() throws Exception {
        try (AppServer server = Sample.server("embedded-adapter", null)) {
            Sample.install(server, Database.h2(), null);
            server.undeploy(Sample.EAR.getFileName().toString());
            Submit byteman = Byteman.submit("collection", EVERY_LOADER);
            assertThatThrownBy(() -> server.deploy(Sample.EAR)).isInstanceOf(DeploymentException.class);
            byteman.deleteAllRules();
            server.deploy(Sample.EAR);
            Sample.awaitReady(server);
        }
    }

    private static long count(AppServer server, String text) throws IOException {
        return server.log().stream().filter(line -> line.contains(text)).count();
    }
}
