package org.milena.broker.replication;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.Restore;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;

/**
 * Whether this broker may delete records, on its disks or in the bucket. A fenced cluster may not, because it has the only copy of the records that
 * came after the restored point. A cluster that was down during the restore learns of its fence only from the bucket. So with the backup on, the
 * gate is closed from the start until the bucket has answered, or has failed for ten minutes. While the bucket fails, the cluster may be replaced
 * unnoticed, so retention and compaction {@linkplain #keepsWhatBackupLacks keep what the backup lacks}.
 *
 * <p>The controller puts a fence into the metadata. Each broker also keeps asking the bucket, because the cluster may have been replaced for the very
 * reason that it has no database or no controller. Thread-safe; nothing blocks.
 */
public final class DeletionGate {

    private enum Finding { NONE_YET, FENCED, NOT_FENCED }

    private static final Logger LOG = System.getLogger(DeletionGate.class.getName());
    /** A bucket that fails must not keep an operator from deleting records. */
    private static final long PATIENCE_MS = 600_000;
    private static final long POLL_MS = 5_000;
    /** A response that is older says nothing about a fence. */
    private static final long TRUSTED_MS = 3 * POLL_MS;
    /** While the gate is closed, something waits for it. */
    private static final long CLOSED_POLL_MS = 1_000;

    private final Supplier<BrokerConfig> config;
    private final Supplier<MetadataImage> metadata;
    private final BrokerClock clock;
    /** Asks the bucket whether the cluster is fenced; null until the backup has started. */
    private volatile Supplier<CompletableFuture<Boolean>> fence;
    private volatile long askingSinceMs;
    private volatile Finding finding = Finding.NONE_YET;
    private volatile long answeredMs;
    private volatile boolean isSilenceLogged;

    public DeletionGate(Supplier<BrokerConfig> config, Supplier<MetadataImage> metadata, BrokerClock clock) {
        this.config = config;
        this.metadata = metadata;
        this.clock = clock;
    }

    /** Refuses a request to delete something unless the gate is open. */
    public void ensureOpen() {
        if (isFenced()) {
            throw new PolicyViolationException("This cluster is fenced, because another site has taken its place. It deletes nothing, since it may "
                    + "have records that the other lacks");
        }
        if (!isOpen()) {
            throw new TimeoutException("This broker deletes nothing until the backup's bucket has confirmed that no other site has taken the "
                    + "cluster's place. It waits for that for up to ten minutes after its start");
        }
    }

    /** Whether the metadata or the bucket says so. */
    public boolean isFenced() {
        return canBeFenced() && (finding == Finding.FENCED || BackupStatus.of(metadata.get()).isFenced());
    }

    /**
     * Asks the bucket every few seconds, until the timer stops.
     *
     * @param onChange runs on any thread when the bucket gives another answer than before
     */
    public void watch(Supplier<CompletableFuture<Boolean>> isFenced, Timer timer, Runnable onChange) {
        askingSinceMs = clock.monotonicMillis();
        answeredMs = askingSinceMs;
        fence = isFenced;
        ask(timer, onChange);
    }

    private void ask(Timer timer, Runnable onChange) {
        fence.get().whenComplete((isFenced, error) -> {
            Finding before = finding;
            if (error == null) {
                answeredMs = clock.monotonicMillis();
                finding = isFenced ? Finding.FENCED : Finding.NOT_FENCED;
            }
            logSilence(error);
            if (finding != before) {
                onChange.run();
            }
            timer.schedule(isOpen() ? POLL_MS : CLOSED_POLL_MS, () -> ask(timer, onChange));
        });
    }

    /** @param error null if the bucket has responded */
    private void logSilence(Throwable error) {
        if (error == null && isSilenceLogged) {
            isSilenceLogged = false;
            LOG.log(Level.INFO, "The backup's bucket responds again");
        } else if (error != null && !isSilenceLogged && isSilent()) {
            isSilenceLogged = true;
            LOG.log(Level.WARNING, "The backup's bucket does not respond, so another site may take this cluster's place unnoticed. Retention and "
                    + "compaction keep the records after the newest recovery point, which can fill the disks. Restore the bucket, or turn the backup "
                    + "off: " + error);
        }
    }

    private boolean isSilent() {
        return clock.monotonicMillis() - answeredMs > TRUSTED_MS;
    }

    /** Whether retention and compaction must keep the records that the newest point lacks. Without a point, no site can take this one's place. */
    public boolean keepsWhatBackupLacks() {
        boolean isKnownUnfenced = finding == Finding.NOT_FENCED && !isSilent();
        return canBeFenced() && !isKnownUnfenced && !BackupStatus.of(metadata.get()).newest().id().isEmpty();
    }

    private boolean canBeFenced() {
        return BackupKeys.isEnabled(config.get()) && !Restore.isRehearsal(metadata.get());
    }

    public boolean isOpen() {
        if (!canBeFenced()) {
            return true;
        }
        boolean hasGivenUp = finding == Finding.NONE_YET && fence != null && clock.monotonicMillis() - askingSinceMs >= PATIENCE_MS;
        return (finding == Finding.NOT_FENCED || hasGivenUp) && !BackupStatus.of(metadata.get()).isFenced();
    }

    /**
     * As {@link #isOpen}, after a look at the bucket. A successor sets its fence before it writes anything else. So this is exact for a deletion
     * that something in the bucket has caused.
     */
    public CompletableFuture<Boolean> confirmOpen() {
        Supplier<CompletableFuture<Boolean>> isFenced = fence;
        return isFenced == null || !canBeFenced() ? CompletableFuture.completedFuture(isOpen()) : isFenced.get().thenApply(found -> !found);
    }
}
