package org.milena.broker.cluster;

import static org.milena.broker.cluster.Invariant.RECOVERY_POINT;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.backup.format.Catalog;
import org.milena.broker.backup.format.Copy;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.Nodes;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.config.LogConfigs;
import org.milena.broker.log.DelegatingDisk;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.log.Disk;
import org.milena.broker.log.FileLogManager;
import org.milena.broker.log.LogManagerOptions;
import org.milena.broker.log.PartitionLog;

/** Compares the logs that a tool has left on a machine with the records that were committed at the point's instant. */
final class RestoredLogs {

    private static final DirectoryExecutor CALLER = new DirectoryExecutor() {
        @Override
        public boolean inContext() {
            return true;
        }

        @Override
        public Executor forPartition(TopicPartition partition) {
            return Runnable::run;
        }
    };

    private RestoredLogs() {
    }

    /** Opens a copy of the disk, as a broker would. */
    static void check(SimCluster site, SimNode machine, Snapshot point, CommitTimeline timeline, boolean hasBucket) {
        BrokerConfig config = machine.config();
        Disk disk = new DelegatingDisk(machine.backUp()) {
            @Override
            public long usableSpace(Path directory) {
                return machine.space().bytes;
            }
        };
        FileLogManager logs = FileLogManager.open(new LogManagerOptions(config.logDirs(), machine.id, disk, site.world, path -> CALLER, Runnable::run,
                512, Integer.MAX_VALUE, LogConfigs.of(config, Map.of(), false)));
        Map<PartitionId, List<KeyedEntry>> expected = timeline.at(point);
        Map<PartitionId, PartitionLog> found = logs.logs().stream()
                .collect(Collectors.toMap(log -> new PartitionId(log.topicId(), log.topicPartition().partition()), log -> log));
        Nodes nodes = SimTool.nodesOf(site);
        for (Catalog.Topic topic : point.catalog().topics()) {
            topic.partitionIds().filter(partition -> nodes.replicas(topic, partition.index()).contains(machine.id)).forEach(partition -> {
                String name = topic.name() + "-" + partition.index() + " of point " + point.id() + " on node " + machine.id;
                PartitionLog log = found.remove(partition);
                RECOVERY_POINT.check(log != null, () -> name + " has no log");
                checkOffsets(name, log, point.copy(partition), hasBucket);
                long from = Math.max(log.logStartOffset(), log.localStartOffset());
                if (point.copy(partition).isComplete()) {
                    compare(name, topic, KeyedEntry.read(log, from, log.logEndOffset()), expected.get(partition), from);
                }
            });
        }
        RECOVERY_POINT.check(found.isEmpty(), () -> "node " + machine.id + " has logs that point " + point.id() + " does not give it: " + found);
    }

    private static void checkOffsets(String name, PartitionLog log, Copy copy, boolean hasBucket) {
        long remoteEnd = Math.max(copy.logStartOffset(), copy.remote().endOffset());
        long highestStart = hasBucket ? copy.logStartOffset() : remoteEnd;
        boolean hasStart = log.logStartOffset() <= highestStart && log.logStartOffset() >= (hasBucket ? highestStart : log.localStartOffset());
        RECOVERY_POINT.check(hasStart && log.localStartOffset() <= remoteEnd && log.logEndOffset() == copy.endOffset(),
                () -> name + " has the offsets " + List.of(log.logStartOffset(), log.localStartOffset(), log.logEndOffset()) + " for " + copy);
    }

    /** A compacted log may lack the records that no longer count. */
    static void compare(String name, Catalog.Topic topic, List<KeyedEntry> actual, List<KeyedEntry> committed, long from) {
        List<KeyedEntry> expected = committed.stream().filter(entry -> entry.offset() >= from).toList();
        if (topic.configs().getOrDefault("cleanup.policy", "").contains("compact")) {
            RECOVERY_POINT.check(Set.copyOf(expected).containsAll(actual), () -> name + " has " + actual + ", but was " + expected);
            checkEqual(name, KeyedEntry.live(actual), KeyedEntry.live(expected));
        } else {
            checkEqual(name, actual, expected);
        }
    }

    private static void checkEqual(String name, List<KeyedEntry> actual, List<KeyedEntry> expected) {
        RECOVERY_POINT.check(actual.equals(expected), () -> name + " lacks " + without(expected, actual) + ", and must not have "
                + without(actual, expected));
    }

    private static List<KeyedEntry> without(List<KeyedEntry> entries, List<KeyedEntry> others) {
        return entries.stream().filter(entry -> !others.contains(entry)).limit(10).toList();
    }
}
