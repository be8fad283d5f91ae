package org.milena.broker.platform;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.Disk;
import org.milena.broker.log.LastStop;
import org.milena.broker.resource.FileDescriptors;
import org.milena.broker.time.BrokerClock;

/** The machine that a broker runs on. The composition root reaches threads, time, disks and sockets only through this interface. */
public interface Platform {

    BrokerClock clock();

    Threads threads();

    /** Holds all log directories. */
    Disk disk();

    FileDescriptors descriptors();

    /** How the previous process ended. Must be called before the logs are opened, which removes the clean-shutdown marker. */
    LastStop lastStop(List<Path> logDirs);

    /** Starts the event loops and adds them to {@code resources}. */
    Network openNetwork(BrokerConfig config, Resources resources);

    /** Creates the segment cache and adds it to {@code resources}. */
    Caching openCache(Supplier<BrokerConfig> config, Resources resources);
}
