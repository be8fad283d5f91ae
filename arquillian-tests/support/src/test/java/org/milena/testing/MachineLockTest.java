package org.milena.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The lock between this JVM and a second one. */
@Timeout(120)
class MachineLockTest {
    @TempDir
    private Path directory;
    private Path file;
    private MachineLock lock;

    @BeforeEach
    void open() throws IOException {
        file = directory.resolve("machine.lock");
        lock = new MachineLock(file);
    }

    @Test
    void sharedHoldersRunTogether() throws Exception {
        lock.acquire(false);
        lock.acquire(false);
        try (OtherJvm other = new OtherJvm("shared", file.toString())) {
            assertThat(other.readLine()).isEqualTo("acquired");
        }
    }

    @Test
    void anExclusiveHolderKeepsOthersOut() throws Exception {
        lock.acquire(true);
        try (OtherJvm other = new OtherJvm("shared", file.toString())) {
            Wait.until("the other JVM to queue", lock::anotherProcessWaits);
            assertThat(other.hasPrinted()).isFalse();
            lock.release();
            assertThat(other.readLine()).isEqualTo("acquired");
        }
    }

    @Test
    void laterSharedHoldersDoNotOvertakeAnExclusiveOne() throws Exception {
        FutureTask<Void> later = new FutureTask<>(() -> {
            lock.acquire(false);
            return null;
        });
        lock.acquire(false);
        try (OtherJvm other = new OtherJvm("exclusive", file.toString())) {
            Wait.until("the other JVM to queue", lock::anotherProcessWaits);
            Thread thread = new Thread(later);
            thread.start();
            Wait.until("the later holder to queue", () -> thread.getState() == Thread.State.WAITING);
            lock.release();
            assertThat(other.readLine()).isEqualTo("acquired");
            assertThat(later).isNotDone();
        }
        later.get();
    }

    @Test
    void theLockBelongsToTheCheckout() throws IOException {
        Path root = directory.resolve("milena");
        Path module = Files.createDirectories(root.resolve("ejb-broker/core"));
        Files.createFile(root.resolve("pom.xml"));
        Files.createFile(root.resolve("ejb-broker/pom.xml"));
        assertThat(MachineSharing.checkout(module)).isEqualTo(root);
    }
}
