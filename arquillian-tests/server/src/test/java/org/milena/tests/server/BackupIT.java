package org.milena.tests.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;
import org.milena.tests.console.BackupPages;
import org.milena.tests.console.Console;

/** The console and the REST API of a server whose backup is on. */
@LongRun
@Order(Servers.REPLACES_EAR)
class BackupIT {

    @Test
    void aDeletedTopicIsRestoredAndAFenceIsShown() throws Exception {
        Console.requireChromium();
        AppServer server = Servers.emptyWithoutTieredStorage();
        Path bucket = Files.createTempDirectory(server.directory(), "backup");
        server.config().putAll(Map.of("milena.remote.url", "file:" + bucket, "milena.backup.interval.ms", "1000"));
        server.deploy(AppServer.ear());
        try (Console console = new Console(server.url() + "/milena", server.bootstrap(), Servers.ADMIN_PASSWORD)) {
            BackupPages pages = new BackupPages(console, bucket);
            pages.aDeletedTopicIsRestored();
            pages.aFailedRestoreIsShownAndCancelled();
            pages.heldTopicsAreReleased();
            pages.aFenceIsShownOnEveryPage();
        }
        Servers.SHARED.empty();
    }
}
