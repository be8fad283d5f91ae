package org.milena.broker.controller.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.milena.broker.config.CordonedLogDirs;
import org.milena.broker.config.RemoteStorageKeys;
import org.milena.broker.controller.context.AdminContext;
import org.milena.broker.controller.context.BrokerLogDirs;
import org.milena.broker.metadata.MetadataStore.Snapshot;

/**
 * Records this broker's log directories in the metadata store, to detect a wrong {@code log.dirs} at the next start. If the directories were replaced
 * by others that hold none of the broker's partitions, the start fails: all topics would otherwise appear without their records.
 */
public final class LogDirChangeCheck {

    private final AdminContext context;
    private final String brokerId;
    private final List<Path> configuredDirs;
    private List<Path> previousDirs = List.of();
    private String previousCordon;
    private boolean hadTieredStorage;

    public LogDirChangeCheck(AdminContext context) {
        this.context = context;
        this.brokerId = String.valueOf(context.config().get().nodeId());
        this.configuredDirs = context.config().get().logDirs();
    }

    /**
     * Compares the configured directories with those of the last start. The check passes if directories were only added or only removed. It also
     * passes if a directory has kept its path but is empty, as after a disk replacement. The check is skipped while a log directory is offline.
     *
     * @throws KafkaStorageException if directories were both removed and added, and no directory holds any of this broker's partitions
     */
    public void check(Snapshot snapshot) {
        Map<String, String> last = snapshot.configs().getOrDefault(BrokerLogDirs.RESOURCE_TYPE, Map.of()).getOrDefault(brokerId, Map.of());
        String stored = last.get(BrokerLogDirs.LOG_DIRS);
        previousCordon = last.get(CordonedLogDirs.KEY);
        hadTieredStorage = last.containsKey(RemoteStorageKeys.SYSTEM_ENABLE);
        previousDirs = stored == null ? List.of() : Arrays.stream(stored.split(",")).map(Path::of).toList();
        List<Path> removed = without(previousDirs, configuredDirs);
        List<Path> added = without(configuredDirs, previousDirs);
        // allOnline() is false if a log directory of this broker is offline; that directory may hold the partitions.
        if (removed.isEmpty() || added.isEmpty() || !context.allOnline()) {
            return;
        }
        int partitions = 0;
        for (var topic : snapshot.topics()) {
            for (var row : topic.partitions()) {
                if (row.replicas().contains(Integer.valueOf(brokerId))) {
                    if (context.logs().holds(new TopicPartition(topic.name(), row.index()), topic.id())) {
                        return;
                    }
                    partitions++;
                }
            }
        }
        if (partitions > 0) {
            throw new KafkaStorageException("The log directories were " + previousDirs + " at the last start, but log.dirs or log.dir is now "
                    + configuredDirs + ", which contains none of this broker's " + partitions + " partitions. Configure the previous directories "
                    + "again, or move their contents to the new ones. If their records are permanently lost, start once with both the previous and "
                    + "the new directories in log.dirs, and then with only the new ones");
        }
    }

    /**
     * Stores the configured directories and, for {@link BrokerLogDirs}, the static {@code cordoned.log.dirs} and whether tiered storage is
     * enabled. Called after {@link #check}, when the start has reached the point where logs may be created in them.
     */
    public void save() {
        if (!configuredDirs.equals(previousDirs)) {
            context.store().alterConfigs(BrokerLogDirs.RESOURCE_TYPE, brokerId,
                    Map.of(BrokerLogDirs.LOG_DIRS, String.join(",", configuredDirs.stream().map(Path::toString).toList())));
        }
        String cordon = CordonedLogDirs.staticValue(context.config().get());
        if (!Objects.equals(cordon, previousCordon)) {
            context.store().alterConfigs(BrokerLogDirs.RESOURCE_TYPE, brokerId, Collections.singletonMap(CordonedLogDirs.KEY, cordon));
        }
        if (context.config().get().flag(RemoteStorageKeys.SYSTEM_ENABLE) != hadTieredStorage) {
            context.store().alterConfigs(BrokerLogDirs.RESOURCE_TYPE, brokerId,
                    Collections.singletonMap(RemoteStorageKeys.SYSTEM_ENABLE, hadTieredStorage ? null : "true"));
        }
    }

    private static List<Path> without(List<Path> directories, List<Path> others) {
        return directories.stream().filter(directory -> others.stream().noneMatch(other -> isSame(directory, other))).toList();
    }

    /** Whether both paths name the same directory, possibly through a symbolic link. */
    private static boolean isSame(Path one, Path other) {
        try {
            return one.equals(other) || Files.exists(one) && Files.exists(other) && Files.isSameFile(one, other);
        } catch (IOException e) {
            return false;
        }
    }
}
