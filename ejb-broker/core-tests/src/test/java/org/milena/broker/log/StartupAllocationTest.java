package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests heap allocation at startup. A broker may open ten thousand small logs, so it must not allocate a large buffer for each. */
class StartupAllocationTest {

    private static final int LOGS = 40;
    private static final int MAX_BYTES_PER_LOG = 300_000;

    @TempDir
    Path dir;

    @Test
    void openingAShortLogTakesLittleMemory() throws IOException {
        LogFixture fixture = new LogFixture(new NioDisk(), dir);
        fixture.open();
        for (int i = 0; i < LOGS; i++) {
            fixture.log(new TopicPartition("t", i)).append(fixture.batch("value"), AppendOrigin.CLIENT, 0);
        }
        fixture.close();
        assertThat(allocatedByOpening(fixture) / LOGS).as("bytes for each log after a clean stop").isLessThan(MAX_BYTES_PER_LOG);
        fixture.close();
        Files.delete(dir.resolve(LogNames.CLEAN_SHUTDOWN));
        assertThat(allocatedByOpening(fixture) / LOGS).as("bytes for each log after a crash").isLessThan(MAX_BYTES_PER_LOG);
        fixture.close();
    }

    private static long allocatedByOpening(LogFixture fixture) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getThreadAllocatedBytes(Thread.currentThread().getId());
        fixture.open();
        return threads.getThreadAllocatedBytes(Thread.currentThread().getId()) - before;
    }
}
