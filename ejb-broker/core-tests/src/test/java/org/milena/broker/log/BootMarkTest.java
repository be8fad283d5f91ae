package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a member of a cluster can tell of its last stop. */
class BootMarkTest {

    private static final Path LOGS = Path.of("/logs");

    private final SimulatedDisk disk = new SimulatedDisk();

    private BootMark start(String boot) {
        return BootMark.read(disk, List.of(LOGS), boot);
    }

    private void stopCleanly() throws IOException {
        disk.replace(LOGS.resolve(LogNames.CLEAN_SHUTDOWN), new byte[0], true);
    }

    @BeforeEach
    void beAMember() throws IOException {
        disk.createDirectories(LOGS.resolve("orders-0"));
        start("first").reckonedWith();
    }

    @Test
    void nothingIsLostWithTheProcessAloneOrAfterACleanStop() throws IOException {
        assertThat(start("first").isIntact()).isTrue();
        stopCleanly();
        assertThat(start("second").isIntact()).isTrue();
    }

    @Test
    void aPowerCutIsRememberedThroughACleanStopUntilAControllerHasHeardOfIt() throws IOException {
        assertThat(start("second").isIntact()).isFalse();
        stopCleanly();
        assertThat(start("second").isIntact()).isFalse();
        start("second").reckonedWith();
        assertThat(start("second").isIntact()).isTrue();
    }
}
