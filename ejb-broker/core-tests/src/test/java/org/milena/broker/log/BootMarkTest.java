package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a broker in a cluster determines whether its last shutdown may have lost data. */
class BootMarkTest {

    private static final Path LOGS = Path.of("/logs");

    private final SimulatedDisk disk = new SimulatedDisk();

    private BootMark start(String bootId) {
        return BootMark.read(disk, List.of(LOGS), bootId);
    }

    private void stopCleanly() throws IOException {
        disk.replace(LOGS.resolve(LogNames.CLEAN_SHUTDOWN), new byte[0], true);
    }

    @BeforeEach
    void joinCluster() throws IOException {
        disk.createDirectories(LOGS.resolve("orders-0"));
        start("first").markReported();
    }

    @Test
    void logsAreIntactAfterAProcessCrashOrACleanShutdown() throws IOException {
        assertThat(start("first").isIntact()).isTrue();
        stopCleanly();
        assertThat(start("second").isIntact()).isTrue();
    }

    @Test
    void aPowerFailureIsRememberedAcrossACleanShutdownUntilItIsReported() throws IOException {
        assertThat(start("second").isIntact()).isFalse();
        stopCleanly();
        assertThat(start("second").isIntact()).isFalse();
        start("second").markReported();
        assertThat(start("second").isIntact()).isTrue();
    }
}
