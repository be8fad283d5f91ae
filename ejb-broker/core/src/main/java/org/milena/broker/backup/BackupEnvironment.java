package org.milena.broker.backup;

import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupSizes;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Scheduler;

/**
 * What both halves of the backup need from their broker.
 *
 * @param scheduler one thread that never blocks
 * @param blocking  may block on a log directory or the metadata database
 */
public record BackupEnvironment(BrokerConfig config, BackupBucket bucket, BackupSizes sizes, Scheduler scheduler, Executor blocking,
                                BrokerClock clock, LogCleaner.Sleeper sleeper) {

    long intervalMs() {
        return BackupKeys.intervalMs(config);
    }

    /** For a message: the cause of a future's failure. */
    static String describe(Throwable error) {
        Throwable cause = Errors.maybeUnwrapException(error);
        return cause.getMessage() == null ? cause.toString() : cause.getMessage();
    }

    /** Completes on the scheduler. */
    CompletableFuture<Void> after(long delayMs) {
        CompletableFuture<Void> elapsed = new CompletableFuture<>();
        scheduler.schedule(delayMs, () -> elapsed.complete(null));
        return elapsed;
    }

    static <T> CompletableFuture<Void> all(Collection<CompletableFuture<T>> futures) {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new));
    }
}
