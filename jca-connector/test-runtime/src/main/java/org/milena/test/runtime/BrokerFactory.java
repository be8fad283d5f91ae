package org.milena.test.runtime;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.milena.broker.Broker;
import org.milena.broker.BrokerEnvironment;
import org.milena.broker.access.MemoryAccessStore;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.metadata.MemoryMetadataStore;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.platform.JvmPlatform;
import org.milena.broker.testing.BrokerStages;
import org.milena.broker.testing.UnsyncedDisk;
import org.milena.broker.time.BrokerClock;
import org.milena.test.bridge.RunningBroker;

/** Starts standalone brokers whose configs favour a short start and short rebalances. docs/develop/testing.md lists these configs. */
public final class BrokerFactory implements RunningBroker.Factory {

    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("listeners", "PLAINTEXT://127.0.0.1:0"),
            Map.entry("offsets.topic.num.partitions", "1"),
            Map.entry("transaction.state.log.num.partitions", "1"),
            Map.entry("group.initial.rebalance.delay.ms", "0"),
            Map.entry("group.consumer.assignment.interval.ms", "0"),
            Map.entry("group.consumer.heartbeat.interval.ms", "200"),
            Map.entry("group.consumer.min.heartbeat.interval.ms", "1"),
            Map.entry("group.share.heartbeat.interval.ms", "200"),
            Map.entry("group.share.min.heartbeat.interval.ms", "1"),
            Map.entry("group.coordinator.threads", "1"),
            Map.entry("num.network.threads", "1"),
            Map.entry("num.io.threads", "1"),
            Map.entry("milena.segment.cache.bytes", "0"),
            Map.entry("milena.log.dir.min.free", "0"));

    public BrokerFactory() {
        QuietLogs.apply();
    }

    @Override
    public RunningBroker start(Path directory, Map<String, String> configs) {
        Map<String, String> all = new HashMap<>(DEFAULTS);
        all.put("milena.data.dir", directory.toString());
        all.putAll(configs);
        try {
            return start(BrokerConfig.of(all));
        } catch (ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static RunningBroker start(BrokerConfig config) {
        MetadataStore metadata = new MemoryMetadataStore();
        MemoryAccessStore users = new MemoryAccessStore();
        users.addAdministrator(LocalBroker.ADMINISTRATOR.name());
        BrokerThreads threads = new BrokerThreads();
        Broker broker = new Broker(new BrokerEnvironment(config, new QuickPlatform(threads), () -> metadata, Optional::empty, null));
        try {
            BrokerStages.startAll(broker, users);
            return new LocalBroker(broker, new RegistryServer(broker, threads), threads);
        } catch (RuntimeException | Error e) {
            broker.close();
            threads.join();
            throw e;
        }
    }

    /** Neither calls fsync nor extracts LZ4's native library. */
    private static final class QuickPlatform extends JvmPlatform {

        QuickPlatform(BrokerThreads threads) {
            super(threads, BrokerClock.SYSTEM, new UnsyncedDisk());
        }

        @Override
        public void loadNativeCodecs() {
            // LZ4 falls back to its Java implementation.
        }
    }
}
