package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.milena.broker.testing.Logged;

/** Tests how a broker in a cluster determines whether its last shutdown may have lost data. */
class MachineCrashDetectorTest {

    private static final Path LOGS = Path.of("/logs");

    private final SimulatedDisk disk = new SimulatedDisk();

    private MachineCrashDetector start(String bootId) {
        return MachineCrashDetector.read(disk, List.of(LOGS), bootId);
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

    @Test
    void aPowerFailureIsRememberedOnAFullDisk() throws IOException {
        start("a boot id of the usual length").markReported();
        disk.capacity(disk.used());
        assertThat(start("second").isIntact()).isFalse();
        disk.capacity(Long.MAX_VALUE);
        stopCleanly();
        assertThat(start("second").isIntact()).isFalse();
    }

    @Test
    void aPowerFailureThatCannotBeRecordedIsLoggedWithItsEffect() {
        disk.fault((operation, file) -> {
            if (operation == SimulatedDisk.Operation.WRITE) {
                throw new IOException("Input/output error");
            }
        });
        try (Logged log = new Logged(MachineCrashDetector.class.getName())) {
            assertThat(start("second").isIntact()).isFalse();
            assertThat(log.messages()).singleElement().asString().contains("the next start does not detect the loss");
        }
    }
}
