package org.milena.broker.remote;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.milena.broker.config.BackupKeys;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.replication.DeletionGate;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Scheduler;

/** What all remote logs of a broker share. */
final class RemoteEnvironment {

    /** May block on a log's disk before it returns. */
    interface DiskWork<T> {
        CompletableFuture<T> run() throws IOException;
    }

    /** Leaves some of the store's threads for small calls to the renewal of the ownership, however many partitions have just got a leader. */
    private static final int MANIFEST_CALLS = 6;

    private final RemoteLogManager.Parts parts;
    private final BucketLayout layout;
    private final Slots manifestSlots;
    private final Slots uploadSlots;
    private final TransferPace uploadPace;
    private final TransferPace downloadPace;
    private final SecureRandom random = new SecureRandom();
    private volatile long lastManifestLoadMs = Long.MIN_VALUE;
    private volatile boolean closed;

    RemoteEnvironment(RemoteLogManager.Parts parts) {
        this.parts = parts;
        layout = new BucketLayout(parts.metadata().image().clusterId());
        manifestSlots = new Slots(MANIFEST_CALLS, parts.scheduler());
        uploadSlots = new Slots(config().intValue(RemoteStorageKeys.COPY_THREADS), parts.scheduler());
        uploadPace = new TransferPace(() -> config().longValue(RemoteStorageKeys.COPY_RATE), parts.scheduler(), parts.clock());
        downloadPace = new TransferPace(() -> config().longValue(RemoteStorageKeys.FETCH_RATE), parts.scheduler(), parts.clock());
    }

    BrokerConfig config() {
        return parts.config().get();
    }

    MetadataImage image() {
        return parts.metadata().image();
    }

    ObjectStore store() {
        return parts.store();
    }

    BrokerClock clock() {
        return parts.clock();
    }

    /** For work that may block on a log's disk. */
    Executor disk() {
        return parts.disk();
    }

    <T> CompletableFuture<T> onDisk(DiskWork<T> work) {
        return CompletableFuture.completedFuture(work).thenComposeAsync(each -> {
            try {
                return each.run();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, disk());
    }

    /** For work that does not block. */
    Scheduler scheduler() {
        return parts.scheduler();
    }

    ReconciliationRequests reconciliations() {
        return parts.reconciliations();
    }

    DeletionGate deletions() {
        return parts.deletions();
    }

    /** Whether {@code remote.log.storage.system.enable} is set. */
    boolean isEnabled() {
        return !(parts.store() instanceof DisabledStore);
    }

    void manifestLoaded() {
        lastManifestLoadMs = clock().monotonicMillis();
    }

    long lastManifestLoadMs() {
        return lastManifestLoadMs;
    }

    BucketLayout layout() {
        return layout;
    }

    Slots manifestSlots() {
        return manifestSlots;
    }

    Slots uploadSlots() {
        return uploadSlots;
    }

    TransferPace uploadPace() {
        return uploadPace;
    }

    TransferPace downloadPace() {
        return downloadPace;
    }

    long randomId() {
        return random.nextLong();
    }

    long intervalMs() {
        return config().longValue(RemoteStorageKeys.TASK_INTERVAL_MS);
    }

    long deleteDelayMs() {
        return Math.min(config().longValue(RemoteStorageKeys.DELETE_DELAY_MS), Long.MAX_VALUE / 4);
    }

    /** How long an object stays after it has left its log. Recovery points name it for as long as they are kept. */
    long garbageDelayMs() {
        return BackupKeys.isEnabled(config()) ? BackupKeys.keepMs(config()) : deleteDelayMs();
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
    }
}
