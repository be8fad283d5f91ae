package org.milena.broker.platform;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.milena.broker.access.AccessControl;
import org.milena.broker.backup.format.BackupSizes;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.Disk;
import org.milena.broker.log.LastShutdown;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.resource.FileDescriptors;
import org.milena.broker.log.validate.NativeCodecs;
import org.milena.broker.time.BrokerClock;
import org.milena.broker.time.Timer;
import org.milena.broker.transaction.TransactionMarkers;

/** The machine that a broker runs on. The composition root reaches threads, time, disks and sockets only through this interface. */
public interface Platform {

    BrokerClock clock();

    Threads threads();

    /** Holds all log directories. */
    Disk disk();

    FileDescriptors descriptors();

    /** How the previous process ended. Must be called before the logs are opened, which removes the clean-shutdown marker. */
    LastShutdown lastStop(List<Path> logDirs);

    /** Starts the event loops and adds them to {@code resources}. */
    Network openNetwork(BrokerConfig config, Resources resources);

    /** Creates the segment cache and adds it to {@code resources}. */
    Caching openCache(Supplier<BrokerConfig> config, Resources resources);

    /** Opens the bucket without a request to it, and adds it to {@code resources}. Tiered storage and the backup each call it if they are enabled. */
    default ObjectStore openObjectStore(BrokerConfig config, Resources resources) {
        throw new UnsupportedOperationException("This platform has no object store");
    }

    /** Tests use smaller sizes. */
    default BackupSizes backupSizes() {
        return BackupSizes.DEFAULT;
    }

    /** Called before the logs are opened. A broker whose start matters more than its throughput loads nothing. */
    default void loadNativeCodecs() {
        NativeCodecs.load();
    }

    /** Called once, with the transaction coordinator's marker writer. Tests return one that delays the markers. */
    default TransactionMarkers intercept(TransactionMarkers markers, Timer timer) {
        return markers;
    }

    /** The PBKDF2 iterations for a password that a person chose. Tests use fewer. */
    default int passwordIterations() {
        return AccessControl.PASSWORD_ITERATIONS;
    }
}
