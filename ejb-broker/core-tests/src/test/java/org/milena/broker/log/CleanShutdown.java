package org.milena.broker.log;

import java.nio.file.Path;
import java.util.List;
import org.milena.broker.time.BrokerClock;

/** Leaves log directories as a clean shutdown does, for simulations, whose single thread cannot wait for the logs to close. */
public final class CleanShutdown {

    private CleanShutdown() {
    }

    /** @param ended the logs of a process that has just been killed, for their high watermarks */
    public static void of(LogManager ended, Disk disk, List<Path> directories, int broker, BrokerClock clock) {
        try (FileLogManager logs = FileLogManager.open(new LogManagerOptions(directories, broker, disk, clock, path -> LogFixture.sameThread(),
                Runnable::run, 100, 86_400_000, LogFixture.config(1 << 20), LogCache.NONE))) {
            for (PartitionLog log : logs.logs()) {
                long highWatermark = ended.log(log.topicPartition()).map(PartitionLog::lastHighWatermark).orElse(0L);
                log.boundBy(() -> highWatermark);
            }
        }
    }
}
