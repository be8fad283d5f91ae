package org.milena.broker.platform;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.log.Disk;
import org.milena.broker.log.LastShutdown;
import org.milena.broker.log.MachineCrashDetector;
import org.milena.broker.network.EventLoops;
import org.milena.broker.objects.ObjectStore;
import org.milena.broker.resource.FileDescriptors;
import org.milena.broker.time.BrokerClock;

/** Real threads, sockets and direct memory. */
public class JvmPlatform implements Platform {

    private final ThreadFactory factory;
    private final Threads threads;
    private final BrokerClock clock;
    private final Disk disk;

    /** @param factory creates every thread of the broker: in an application server, its managed thread factory */
    public JvmPlatform(ThreadFactory factory, BrokerClock clock, Disk disk) {
        this.factory = factory;
        this.threads = new JvmThreads(factory, clock);
        this.clock = clock;
        this.disk = disk;
    }

    @Override
    public BrokerClock clock() {
        return clock;
    }

    @Override
    public Threads threads() {
        return threads;
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public FileDescriptors descriptors() {
        return FileDescriptors.PROCESS;
    }

    @Override
    public LastShutdown lastStop(List<Path> logDirs) {
        return MachineCrashDetector.read(disk, logDirs);
    }

    @Override
    public Network openNetwork(BrokerConfig config, Resources resources) {
        return new NettyNetwork(config, resources.add(new EventLoops(factory, config.intValue("num.network.threads"))), threads, clock, resources);
    }

    @Override
    public Caching openCache(Supplier<BrokerConfig> config, Resources resources) {
        return resources.add(new DirectMemoryCaching(config, threads));
    }

    @Override
    public ObjectStore openObjectStore(BrokerConfig config, Resources resources) {
        return ObjectStores.open(config, threads, resources);
    }
}
