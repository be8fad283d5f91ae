package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.milena.testing.Wait;

/** Retention judges a log while an append is at the disk. */
@Timeout(120)
class RetentionDuringAppendTest {

    private final SimulatedDisk disk = new SimulatedDisk();
    private final LogFixture fixture = new LogFixture(disk, Path.of("/logs"));
    private final CountDownLatch writing = new CountDownLatch(1);
    private final CountDownLatch written = new CountDownLatch(1);

    private void holdTheNextWrite() {
        disk.fault((operation, file) -> {
            if (operation == SimulatedDisk.Operation.WRITE && writing.getCount() > 0) {
                writing.countDown();
                try {
                    written.await();
                } catch (InterruptedException e) {
                    throw new IOException(e);
                }
            }
        });
    }

    @Test
    void aRecordThatComesWhileAllOthersAreTooOldStays() throws Exception {
        fixture.config = LogFixture.config(1000, Long.MAX_VALUE, -1, 10_000);
        fixture.open();
        fixture.append("old");
        fixture.now.addAndGet(10_001);
        SegmentedLog log = fixture.log();
        holdTheNextWrite();
        CompletableFuture<LogAppendInfo> append = CompletableFuture.supplyAsync(() -> fixture.append("new"));
        assertThat(writing.await(20, TimeUnit.SECONDS)).isTrue();
        Thread retention = new Thread(() -> log.enforceRetention(fixture.now.get(), Long.MAX_VALUE));
        retention.start();
        Wait.until("the retention thread blocks or ends", () -> !retention.isAlive() || retention.getState() == Thread.State.BLOCKED);
        written.countDown();
        assertThat(append.get().firstOffset()).isEqualTo(1);
        retention.join();
        assertThat(LogFixture.contents(log)).contains("1=new");
    }
}
