package org.milena.tests.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.persistence.testing.PostgreSql;
import org.milena.testing.LongRun;
import org.milena.testing.Ports;
import org.milena.testing.SecondTier;
import org.milena.testing.server.AppServer;
import org.milena.testing.server.DeploymentException;

/** A broker that cannot start fails its deployment, logs the reason and releases its resources. */
@SecondTier
@Order(Servers.REPLACES_EAR)
class FailedDeploymentIT {

    /** Payara keeps the health checks of a failed deployment, and its own /health fails, until an application of that name is undeployed. */
    @AfterAll
    static void deployAndUndeploy() throws IOException {
        if (!AppServer.isWildFly()) {
            Servers.SHARED.withMilena();
            Servers.SHARED.empty();
        }
    }

    @Test
    void anInvalidConfigFailsTheDeploymentAndTheLogNamesIt() throws IOException {
        AppServer server = Servers.SHARED.empty();
        server.config().put("num.io.threads", "many");
        assertDeploymentFails(server, "num.io.threads", "many");
    }

    /** The logs are opened concurrently with the database. They must be closed although the server may keep the failed deployment. */
    @Test
    void aMissingDatabaseLeavesNoLogOpen() throws Exception {
        try (PostgreSql database = PostgreSql.startOrSkip()) {
            assertNoLogStaysOpen(database.port());
        }
    }

    /** The broker retries for half a minute first. */
    @Test
    @LongRun
    void anUnreachableDatabaseLeavesNoLogOpen() throws IOException {
        assertNoLogStaysOpen(Ports.reserve());
    }

    private static void assertNoLogStaysOpen(int databasePort) throws IOException {
        AppServer server = Servers.SHARED.empty();
        String url = "jdbc:postgresql://127.0.0.1:" + databasePort + "/none";
        server.config().put("milena.datasource.url", url);
        assertDeploymentFails(server, url);
        Path lock = server.data().resolve("logs/.lock");
        if (Files.exists(lock)) {
            try (FileChannel file = FileChannel.open(lock, StandardOpenOption.WRITE)) {
                assertThat(file.tryLock()).as("the lock of the log directory").isNotNull();
            }
        }
    }

    private static void assertDeploymentFails(AppServer server, String... reason) {
        assertThatThrownBy(() -> server.deploy(AppServer.ear())).isInstanceOf(DeploymentException.class);
        server.await("the reason in the log", () -> server.log().stream()
                .anyMatch(line -> line.contains("Milena does not start: ") && Stream.of(reason).allMatch(line::contains)));
    }
}
