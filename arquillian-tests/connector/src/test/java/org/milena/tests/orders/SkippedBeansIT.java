package org.milena.tests.orders;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.file.Path;
import org.jboss.byteman.agent.submit.Submit;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.DeploymentException;

/** A garbage collection at the wrong moment makes Payara ignore the annotations of a deployment. */
@LongRun
class SkippedBeansIT {

    private static final String RULE = """
            RULE collect the deployment's class loader
            CLASS org.glassfish.deployment.common.DeploymentContextImpl
            METHOD createDeploymentClassLoader
            AT EXIT
            IF TRUE
            DO java.lang.System.gc()
            ENDRULE
            """;

    @Test
    void theEarIsRefusedUntilItIsDeployedAgainAndSqlStartsAnyway() throws Exception {
        assumeFalse(AppServer.isWildFly(), "only Payara loses the class loader");
        try (AppServer server = AppServer.underTest("skipped-beans")) {
            Byteman.install(server);
            server.start();
            // The server's first deployment would fail earlier, with NCLS-SECURITY-01144.
            server.deploy(AppServer.ear());
            server.undeploy(AppServer.EAR_NAME);
            Submit byteman = Byteman.submit("collection", RULE);
            assertThatThrownBy(() -> server.deploy(AppServer.ear())).isInstanceOf(DeploymentException.class)
                    .hasMessageContaining("has skipped its beans");
            byteman.deleteAllRules();
            server.deploy(AppServer.ear());
            server.await("the broker", () -> server.log().stream().filter(line -> line.contains("Welcome to Milena")).count() == 2);

            Byteman.submit("collection", RULE);
            server.deploy(Path.of(System.getProperty("milena.test.sql")));
            server.await("SQL", () -> server.log().stream().anyMatch(line -> line.contains("The SQL service is ready")));
        }
    }
}
