package org.milena.broker.replication;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.BackupStatus;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.Restore;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.common.retry.Backoff;

/**
 * Whether this broker may delete records, on its disks or in the bucket. A fenced cluster may not, because it has the only copy of the records that
 * came after the restored point. A cluster that was down during the restore learns of its fence only from the bucket. So with the backup on, the
 * gate is closed from the start until the bucket has answered, or has failed for ten minutes. Thread-safe; nothing blocks.
 */
public final class DeletionGate {

    private enum Finding { NONE_YET, FENCED, NOT_FENCED }

    /** A bucket that fails must not fill the disks. */
    private static final long PATIENCE_MS = 600_000;
    private static final Backoff RETRY = new Backoff(250, 10_000);

    private final Supplier<BrokerConfig> config;
    private final Supplier<MetadataImage> metadata;
    private final BrokerClock clock;
    /** Asks the bucket whether the cluster is fenced; null until the backup has started. */
    private volatile Supplier<CompletableFuture<Boolean>> fence;
    private volatile long askingSinceMs;
    private volatile Finding finding = Finding.NONE_YET;

    public DeletionGate(Supplier<BrokerConfig> config, Supplier<MetadataImage> metadata, BrokerClock clock) {
        this.config = config;
        this.metadata = metadata;
        this.clock = clock;
    }

    /** For a request to delete something, which does not wait for the bucket. */
    public static void refuseIfFenced(BrokerConfig config, MetadataImage image) {
        if (isFenced(config, image)) {
            throw new PolicyViolationException("This cluster is fenced, because another site has taken its place. It deletes nothing, since it may "
                    + "have records that the other lacks");
        }
    }

    public static boolean isFenced(BrokerConfig config, MetadataImage image) {
        return BackupStatus.of(image).isFenced() && BackupKeys.isEnabled(config);
    }

    /** Asks the bucket until it says that the cluster is not fenced. From then on, the controller looks. */
    public void watch(Supplier<CompletableFuture<Boolean>> isFenced, Timer timer) {
        askingSinceMs = clock.monotonicMillis();
        fence = isFenced;
        ask(timer, 0);
    }

    private void ask(Timer timer, int attempts) {
        fence.get().whenComplete((isFenced, error) -> {
            if (error == null) {
                finding = isFenced ? Finding.FENCED : Finding.NOT_FENCED;
            }
            if (finding != Finding.NOT_FENCED) {
                timer.schedule(RETRY.delayMs(attempts), () -> ask(timer, attempts + 1));
            }
        });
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
