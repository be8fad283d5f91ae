package org.milena.broker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import org.milena.broker.api.operation.BrokerOperations.CacheUse;
import org.milena.broker.cache.CacheCounters;
import org.milena.broker.cache.SegmentCache;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.CordonedLogDirs;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.Disk;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.LastShutdown;
import org.milena.broker.log.LogDirectory;
import org.milena.broker.log.LogManagerOptions;
import org.milena.broker.log.TieredHistory;
import org.milena.broker.metrics.MeasuredDisk;
import org.milena.broker.platform.Caching;
import org.milena.broker.platform.Network;
import org.milena.broker.platform.Platform;
import org.milena.broker.resource.DescriptorBudget;
import org.milena.broker.resource.DiskSpaceGuard;

/** The first stage of a broker's start: the event loops, the segment cache, and the open and recovered logs. */
record LogStage(Network network, Caching caching, FileLogManager manager, LastShutdown lastStop, DiskSpaceGuard diskSpace,
                DescriptorBudget descriptors) {

    private static final long FLUSHER_STOP_MS = 15_000;

    static LogStage start(BrokerContext context) {
        Platform platform = context.environment().platform();
        platform.loadNativeCodecs();
        BrokerConfig config = context.config().get();
        TieredHistory.check(platform.disk(), config.logDirs(), config.flag("milena.adopt.without.remote.records"));
        DescriptorBudget descriptors = new DescriptorBudget(platform.descriptors());
        Network network = platform.openNetwork(config, context.resources());
        LastShutdown lastStop = platform.lastStop(config.logDirs());
        Caching caching = platform.openCache(context.config(), context.resources());
        FileLogManager logs = open(context, network, descriptors, caching);
        if (logs.directories().stream().anyMatch(directory -> directory.damage().hasLostRecords())) {
            lastStop.markLoss();
        }
        logs.cordon(() -> CordonedLogDirs.of(context.config().get()));
        startFlushers(context, logs);
        DiskSpaceGuard diskSpace = new DiskSpaceGuard(logs.directories(), () -> context.config().get().longValue("milena.log.dir.min.free"),
                LogDirectory::usableSpace);
        descriptors.observeLogFiles(() -> logs.directories().stream().mapToInt(LogDirectory::openFiles).sum());
        context.metrics().observe(descriptors);
        context.metrics().observe(caching.cache());
        context.metrics().observe(diskSpace);
        context.metrics().observeDamage(logs.directories(), context.clock());
        network.monitor(context.pulse(), context.metrics());
        return new LogStage(network, caching, logs, lastStop, diskSpace, descriptors);
    }

    private static FileLogManager open(BrokerContext context, Network network, DescriptorBudget descriptors, Caching caching) {
        BrokerConfig config = context.config().get();
        int directories = config.logDirs().size();
        int readers = directories == 1 ? 0 : 1;
        int loopsPerDirectory = Math.max(1 + readers, config.intValue("num.io.threads") / directories);
        Disk disk = new MeasuredDisk(context.environment().platform().disk(), context.clock(), context.metrics());
        ExecutorService recovery = context.threads().pool("recovery", config.intValue("num.recovery.threads.per.data.dir") * directories);
        try {
            return FileLogManager.open(new LogManagerOptions(config.logDirs(), config.nodeId(), disk, context.clock(),
                    directory -> network.newDirectoryLoops(loopsPerDirectory, readers), recovery, descriptors.logFiles(),
                    config.intValue("producer.id.expiration.ms"), LogConfigs.of(config, Map.of(), false), caching.cache()));
        } finally {
            recovery.shutdown();
        }
    }

    /** Closing the logs ends the flushers, so they are joined after that. */
    private static void startFlushers(BrokerContext context, FileLogManager logs) {
        List<Thread> flushers = new ArrayList<>();
        context.resources().add(() -> {
            for (Thread flusher : flushers) {
                flusher.join(FLUSHER_STOP_MS);
            }
        });
        context.resources().add(logs);
        for (Runnable flusher : logs.flushers()) {
            Thread thread = context.threads().factory("flusher-" + flushers.size()).newThread(flusher);
            flushers.add(thread);
            thread.start();
        }
    }

    CacheUse cacheUse() {
        SegmentCache cache = caching.cache();
        CacheCounters counters = cache.counters();
        return new CacheUse(cache.storedBytes(), cache.limit(), counters.totalHitBytes(), counters.totalMissedBytes(),
                counters.adoptedBytes() + counters.remoteReceivedBytes());
    }
}
