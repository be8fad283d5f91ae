package org.milena.broker.replication;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.Flushes;
import org.milena.broker.log.LogConfig;
import org.milena.broker.log.LogManagerOptions;
import org.milena.broker.log.PartitionLog;
import org.milena.broker.log.SimulatedDisk;
import org.milena.broker.testing.ManualTime;

/** The log of one replica on a simulated disk. It is flushed only when the test asks for that. */
final class ReplicaFixture implements DirectoryExecutor {

    static final Uuid TOPIC_ID = new Uuid(1, 2);

    final SimulatedDisk disk = new SimulatedDisk();
    final ManualTime time = new ManualTime();
    final PartitionLog log;
    private final FileLogManager logs;

    ReplicaFixture() {
        LogConfig config = config(Map.of());
        logs = FileLogManager.open(new LogManagerOptions(List.of(Path.of("/logs")), 1, disk, time, path -> this, Runnable::run, 100, 86_400_000,
                config));
        log = logs.getOrCreate(new TopicPartition("orders", 0), TOPIC_ID, config);
    }

    private static LogConfig config(Map<String, String> topicConfigs) {
        return LogConfigs.of(BrokerConfig.of(Map.of()), topicConfigs, false);
    }

    /** Replaces the topic's configs with this one. */
    void configure(String key, String value) {
        log.updateConfig(config(Map.of(key, value)));
    }

    void serveFlushes() {
        Flushes.runPending(logs);
    }

    static ByteBuffer batch(String value) {
        return MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(Utils.utf8(value))).buffer();
    }

    @Override
    public boolean inContext() {
        return true;
    }

    @Override
    public Executor forPartition(TopicPartition partition) {
        return Runnable::run;
    }
}
