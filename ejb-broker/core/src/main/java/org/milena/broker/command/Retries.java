package org.milena.broker.command;

import java.io.PrintWriter;
import java.util.function.Supplier;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.restore.RestoreContext;
import org.milena.broker.objects.ObjectStoreException;
import org.milena.common.retry.Backoff;

/** Repeats work while the bucket fails. An outage is reported when it begins, once a minute, and when it ends. One thread uses it. */
final class Retries {

    private static final long PATIENCE_MS = 300_000;
    private static final long REMINDER_MS = 60_000;
    private static final Backoff BACKOFF = new Backoff(500, 5_000);

    private final RestoreContext context;
    private final Progress progress;
    private final PrintWriter err;

    Retries(RestoreContext context, Progress progress, PrintWriter err) {
        this.context = context;
        this.progress = progress;
        this.err = err;
    }

    /** Gives up after five minutes without progress, and at once if an object is damaged. */
    <T> T limited(Supplier<T> work) {
        Outage outage = new Outage();
        while (true) {
            long bytesBefore = progress.furthestBytes();
            try {
                return work.get();
            } catch (ObjectStoreException e) {
                if (progress.furthestBytes() > bytesBefore) {
                    outage.sinceMs = nowMs();
                }
                if (outage.failures > 0 && nowMs() - outage.sinceMs >= PATIENCE_MS) {
                    throw new BackupException("The bucket has failed for " + PATIENCE_MS / 60_000 + " minutes: " + e.getMessage()
                            + ". When it works again, repeat this command; a restore resumes where it was", e);
                }
                outage.await(e);
            }
        }
    }

    /** Also waits for a missing or damaged object: a replicated bucket may show a point before its packs, and a later chain replaces it. */
    <T> T forever(Supplier<T> work) {
        Outage outage = new Outage();
        while (true) {
            try {
                T result = work.get();
                if (outage.failures > 0) {
                    err.println("milena: The bucket works again, after " + Progress.duration((nowMs() - outage.sinceMs) / 1000) + ".");
                }
                return result;
            } catch (ObjectStoreException | BackupException.Damaged e) {
                outage.await(e);
            }
        }
    }

    private long nowMs() {
        return context.clock().monotonicMillis();
    }

    /** The failed attempts of one piece of work. */
    private final class Outage {
        private int failures;
        private long sinceMs;
        private long reportedMs;

        void await(RuntimeException failure) {
            if (failures == 0) {
                sinceMs = nowMs();
            }
            if (failures == 0 || nowMs() - reportedMs >= REMINDER_MS) {
                reportedMs = nowMs();
                err.println("milena: " + failure.getMessage() + ". Retrying.");
            }
            context.sleep(BACKOFF.delayMs(failures++));
            progress.restart();
        }
    }
}
