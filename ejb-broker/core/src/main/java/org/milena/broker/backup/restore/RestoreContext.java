package org.milena.broker.backup.restore;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.Disk;
import org.milena.broker.log.clean.LogCleaner;
import org.milena.broker.time.BrokerClock;

/**
 * The node on which a tool runs.
 *
 * @param config the static configs of the server that will start there
 */
public record RestoreContext(BrokerConfig config, Disk disk, BrokerClock clock, LogCleaner.Sleeper sleeper, Listener listener) {

    /** Informs the operator. */
    public interface Listener {

        Listener SILENT = new Listener() {
            @Override
            public void message(String text) {
                // The caller reports the result.
            }

            @Override
            public void progress(long bytes, long totalBytes) {
                // Likewise.
            }
        };

        void message(String text);

        /** Called often. The bytes are those of all partitions, also of the ones that other nodes get. */
        void progress(long bytes, long totalBytes);
    }

    /** @throws BackupException if the thread is interrupted */
    public void sleep(long ms) {
        try {
            sleeper.sleep(ms);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /** Throws the future's own exception. */
    public static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            throw interrupted(e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new BackupException(e.getMessage(), e.getCause());
        }
    }

    private static BackupException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new BackupException("Interrupted", cause);
    }
}
