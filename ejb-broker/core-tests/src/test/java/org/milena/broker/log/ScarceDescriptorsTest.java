package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Something else in the server has used up the process's file descriptors, but for those that our idle files hold. */
class ScarceDescriptorsTest {

    private static final Map<String, Map<String, Map<String, String>>> SETTINGS = Map.of("broker", Map.of("1", Map.of("log.retention.ms", "-1")));

    private BooleanSupplier scarce = () -> false;
    private final LogFixture fixture = new LogFixture(new DelegatingDisk(new SimulatedDisk()) {
        @Override
        public Handle open(Path file, Mode mode) throws IOException {
            needDescriptor(file);
            return super.open(file, mode);
        }

        @Override
        public void syncDirectory(Path directory) throws IOException {
            needDescriptor(directory);
            super.syncDirectory(directory);
        }
    }, Path.of("/logs"), Path.of("/more"));

    private void needDescriptor(Path file) throws IOException {
        if (scarce.getAsBoolean()) {
            throw new FileSystemException(file.toString(), null, "Too many open files");
        }
    }

    private int openFiles() {
        return fixture.manager.directories().stream().mapToInt(LogDirectory::openFiles).sum();
    }

    @BeforeEach
    void anIdleFile() {
        fixture.config = LogFixture.config(1000);
        fixture.open();
        fixture.append("a");
        assertThat(fixture.log().directory().openFiles()).isPositive();
        scarce = () -> openFiles() > 0;
    }

    @AfterEach
    void allAreOnline() {
        assertThat(fixture.manager.directories()).extracting(LogDirectory::failure).containsOnly(Optional.empty());
    }

    @Test
    void aCheckpointLeavesTheDirectoryOnline() {
        fixture.manager.checkpoint();
    }

    @Test
    void soDoRollsFlushesAndNewPartitions() {
        for (int i = 0; i < 60; i++) {
            fixture.append("value-" + i);
        }
        fixture.log().flush();
        fixture.log(new TopicPartition("orders", 1)).append(fixture.batch("b"), AppendOrigin.CLIENT, 0);
        fixture.manager.saveTopicConfigs(LogFixture.TOPIC_ID, Map.of("retention.ms", "-1"));
        assertThat(fixture.log().segments()).hasSizeGreaterThan(2);
    }

    @Test
    void aDirectoryWithoutIdleFilesLivesOnThoseOfTheOthers() {
        LogDirectory other = fixture.manager.directories().get(1);
        assertThat(other.openFiles()).isZero();
        fixture.manager.saveSettings(other, SETTINGS);
    }

    @Test
    void whoeverFindsNoneAtTheSameMomentSharesTheRoomThatIsMade() throws Exception {
        CyclicBarrier both = new CyclicBarrier(2);
        AtomicInteger openings = new AtomicInteger();
        scarce = () -> openings.getAndIncrement() < 2 && met(both);
        LogDirectory directory = fixture.log().directory();
        Thread other = new Thread(() -> fixture.manager.saveSettings(directory, SETTINGS));
        other.start();
        fixture.manager.checkpoint(directory);
        other.join();
    }

    private static boolean met(CyclicBarrier barrier) {
        try {
            barrier.await(30, TimeUnit.SECONDS);
            return true;
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    /** Asked in a process of its own that has none left at all. */
    @Test
    void freeSpaceIsKnownWithoutADescriptor() throws Exception {
        Process process = new ProcessBuilder("/bin/sh", "-c", "ulimit -n 200 && exec \"$@\"", "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
                System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")), ScarceDescriptorsTest.class.getName())
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        assertThat(process.waitFor()).isZero();
    }

    public static void main(String[] args) throws IOException {
        Disk disk = new NioDisk();
        disk.usableSpace(Path.of("."));
        List<InputStream> open = new ArrayList<>();
        try {
            while (true) {
                open.add(new FileInputStream("/dev/null"));
            }
        } catch (FileNotFoundException e) {
            disk.usableSpace(Path.of("."));
        }
    }
}
