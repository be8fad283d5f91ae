package org.milena.tests.server;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.testing.server.AppServer;
import org.milena.tests.console.ConnectPages;
import org.milena.tests.console.Console;
import org.milena.tests.console.MigrationPages;

/** The console's pages for Kafka Connect in a browser, with {@code milena-connect.war} beside the EAR. */
class ConnectConsoleIT {

    private static Path plugins;
    private static ConnectOnServer connect;
    private static Console console;

    @BeforeAll
    static void deployConnect() throws Exception {
        Assumptions.assumeTrue(AppServer.isWildFly(), "ConnectIT is the smoke test on Payara");
        Assumptions.assumeTrue(Console.chromium().isPresent(), "no Chromium"); // ConsoleIT fails if it is required
        AppServer server = Servers.SHARED.withMilena();
        console = new Console(server.url() + "/milena", server.bootstrap(), Servers.ADMIN_PASSWORD);
        ConnectPages.explainHowToAddConnect(console);
        plugins = server.data().resolve("connect/plugins");
        connect = new ConnectOnServer(server, Servers.ADMIN_PASSWORD);
        connect.installPlugins(plugins);
        connect.deploy();
        connect.awaitRunning();
    }

    @AfterAll
    static void undeployConnect() throws Exception {
        if (console != null) {
            console.close();
        }
        if (connect != null) {
            Servers.SHARED.withMilena();
            connect.removePlugins(plugins);
        }
    }

    @Test
    void aSinkIsCreatedRepairedRewoundAndDeleted(@TempDir Path directory) throws Exception {
        ConnectPages.aSinkIsCreatedRepairedRewoundAndDeleted(console, directory);
    }

    @Test
    void aTopicAndItsGroupAreMigrated(@TempDir Path directory) throws Exception {
        try (EmbeddedBroker source = EmbeddedBroker.start(directory)) {
            MigrationPages.aTopicAndItsGroupAreMigrated(console, source.bootstrap());
        }
    }
}
