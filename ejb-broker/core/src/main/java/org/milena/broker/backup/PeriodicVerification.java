package org.milena.broker.backup;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.milena.broker.backup.format.BackupBucket;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.PointId;
import org.milena.broker.backup.restore.Findings;
import org.milena.broker.backup.restore.PointCheck;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.remote.TransferPace;
import org.milena.common.retry.Backoff;

/**
 * The controller's proof that the cluster can be restored: it reads the newest point back, at a bounded rate. That happens once a day, and after
 * damage as soon as a new chain has a complete point. A damaged chain is marked, so that a new base follows. Used on the backup's scheduler.
 */
final class PeriodicVerification {

    private static final Logger LOG = System.getLogger(PeriodicVerification.class.getName());

    private static final long INTERVAL_MS = TimeUnit.DAYS.toMillis(1);
    private static final Backoff RETRY = new Backoff(1_000, 60_000);

    private final BackupEnvironment environment;
    private final BackupBucket bucket;
    private final BackupMetadata metadata;
    private final BooleanSupplier isOver;
    private final long bytesPerSecond;
    private final TransferPace pace;
    private boolean isRunning;

    /** @param isOver whether this broker has ceased to be the controller */
    PeriodicVerification(BackupEnvironment environment, BackupMetadata metadata, BooleanSupplier isOver) {
        this.environment = environment;
        this.bucket = environment.bucket();
        this.metadata = metadata;
        this.isOver = isOver;
        this.bytesPerSecond = BackupKeys.verifyRate(environment.config());
        this.pace = new TransferPace(() -> bytesPerSecond, environment.scheduler(), environment.clock());
    }

    void startIfDue() {
        BackupStatus status = metadata.status();
        if (isRunning || !isDue(status)) {
            return;
        }
        isRunning = true;
        BackupStatus.Newest newest = status.newest();
        PointId id = PointId.parse(newest.id());
        CompletableFuture<Void> pass = bucket.snapshot(id).thenComposeAsync(point -> {
            CompletableFuture<Findings> findings = new CompletableFuture<>();
            proceed(new PointCheck(bucket, point, PointCheck.Tiered.EXISTENCE, pace::turn), 0, findings);
            return findings;
        }, environment.scheduler()).thenCompose(found -> record(newest, found.damage().isEmpty() && found.losses().isEmpty() ? List.of()
                : found.describe(), found.losses().isEmpty(), found.needsNewBase()));
        BackupException.ifDamaged(pass, damage -> record(newest, List.of(damage.getMessage() + "."), false, true)).whenComplete((done, error) -> {
            if (error != null) {
                LOG.log(Level.DEBUG, "Recovery point {0} was not verified. This is retried. {1}", id, BackupEnvironment.describe(error));
            }
            environment.scheduler().schedule(RETRY.initialMs(), () -> isRunning = false);
        });
    }

    private boolean isDue(BackupStatus status) {
        BackupStatus.Verified last = status.verified();
        if (bytesPerSecond == 0 || status.isFenced() || status.newest().id().isEmpty()) {
            return false;
        }
        boolean hasNewChain = !last.damage().isEmpty() && !PointId.parse(last.checked()).chain().equals(PointId.parse(status.newest().id()).chain());
        // After an outage, the first pass may have read the last point from before it.
        boolean hasProvedAnOldPoint = last.damage().isEmpty() && status.newest().timeMs() - last.pointMs() >= INTERVAL_MS;
        return hasNewChain || hasProvedAnOldPoint || Math.abs(environment.clock().millis() - last.checkedMs()) >= INTERVAL_MS;
    }

    private void proceed(PointCheck check, int failures, CompletableFuture<Findings> result) {
        if (isOver.getAsBoolean()) {
            result.cancel(false);
        } else if (check.isDone()) {
            result.complete(check.findings());
        } else {
            check.step().whenComplete((done, error) -> {
                if (error == null) {
                    environment.scheduler().schedule(0, () -> proceed(check, 0, result));
                    return;
                }
                LOG.log(failures == 0 ? Level.WARNING : Level.DEBUG, "The newest recovery point cannot be read back; this is retried: " + error);
                environment.scheduler().schedule(RETRY.delayMs(failures), () -> proceed(check, failures + 1, result));
            });
        }
    }

    /** The objects of a point that has left the retention meanwhile are missing by design. */
    private CompletableFuture<Void> record(BackupStatus.Newest point, List<String> damage, boolean isRestorable, boolean needsNewBase) {
        boolean hasExpired = environment.clock().millis() - point.timeMs() >= BackupKeys.retentionMs(environment.config());
        if (hasExpired && !damage.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        String text = String.join(" ", damage).replaceAll(" +", " ");
        if (!damage.isEmpty()) {
            LOG.log(Level.ERROR, "Recovery point {0} is damaged. {1} {2}", point.id(), text,
                    needsNewBase ? "The backup uploads a new base" : "Put the object back, or delete its records with kafka-delete-records");
        }
        long nowMs = environment.clock().millis();
        return (needsNewBase ? bucket.markDamaged(PointId.parse(point.id()).chain()) : CompletableFuture.<Void>completedFuture(null))
                .thenCompose(marked -> metadata.write(status -> status.withVerified(
                        new BackupStatus.Verified(isRestorable ? point.timeMs() : status.verified().pointMs(), nowMs, point.id(), text))))
                .thenRun(() -> { });
    }
}
