package org.milena.broker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;
import org.milena.broker.log.LogManager.FoundTopic;

/**
 * Keeps a copy of each topic's configs on this broker's disks: one {@link TopicConfigsFile} in the directory of each of the topic's partition logs.
 * To know where to write, this class tracks which logs belong to each topic. It also caches the configs, so that a log that is created later gets the
 * file too.
 *
 * <p>The threads of different log directories share one instance.
 */
final class LocalTopicConfigStore {

    /** The tracked logs by topic id. Each set is changed only inside the map's compute methods, because several threads share it. */
    private final Map<Uuid, Set<SegmentedLog>> logs = new ConcurrentHashMap<>();
    /** The cached configs by topic id. */
    private final Map<Uuid, Map<String, String>> configs = new ConcurrentHashMap<>();

    /** Tracks the log under its current topic id, so that {@link #save} writes the topic's configs to it. Writes nothing itself. */
    void trackLog(SegmentedLog log) {
        logs.compute(log.topicId(), (id, existing) -> {
            Set<SegmentedLog> topicLogs = existing == null ? ConcurrentHashMap.newKeySet() : existing;
            topicLogs.add(log);
            return topicLogs;
        });
    }

    /** Stops tracking the log. The topic's configs stay cached, even if this was its last log. */
    void untrackLog(SegmentedLog log) {
        logs.computeIfPresent(log.topicId(), (id, topicLogs) -> {
            topicLogs.remove(log);
            return topicLogs.isEmpty() ? null : topicLogs;
        });
    }

    /** Stops tracking a log that is being deleted. If this was the topic's last log, also drops the cached configs. Deletes no file. */
    void untrackDeletedLog(SegmentedLog log) {
        untrackLog(log);
        logs.compute(log.topicId(), (id, topicLogs) -> {
            if (topicLogs == null) {
                configs.remove(id);
            }
            return topicLogs;
        });
    }

    /** Returns the cached configs of a topic, or null if there are none. Does not read from disk. */
    Map<String, String> cachedConfigs(Uuid topicId) {
        return configs.get(topicId);
    }

    /** Caches the configs of a topic without writing them to disk. */
    void cacheConfigs(Uuid topicId, Map<String, String> topicConfigs) {
        configs.put(topicId, topicConfigs);
    }

    /** Reads the configs from the file in the log's directory, bypassing the cache. Returns empty if none are stored there. */
    Optional<Map<String, String>> readConfigs(SegmentedLog log) {
        try {
            return TopicConfigsFile.read(log.directory().disk(), log.path());
        } catch (IOException e) {
            throw log.directory().fail("reading " + TopicConfigsFile.NAME + " of " + log.topicPartition(), e);
        }
    }

    /**
     * Caches a topic's configs, and writes them for each of the topic's tracked logs in {@code directory}. Writes nothing if the directory is
     * offline.
     *
     * @throws NoSpaceException if the disk is full, in which case the configs are written once there is space
     */
    void save(FileLogDirectory directory, Uuid topicId, Map<String, String> newConfigs) {
        configs.put(topicId, Map.copyOf(newConfigs));
        if (directory.online() && logs.containsKey(topicId)) {
            // lateWrites() runs the write now, and repeats it later if the disk is full.
            directory.lateWrites().write("writing " + TopicConfigsFile.NAME + " of topic id " + topicId, () -> write(directory, topicId));
        }
    }

    private void write(FileLogDirectory directory, Uuid topicId) throws IOException {
        Map<String, String> current = configs.get(topicId);
        for (SegmentedLog log : logs.getOrDefault(topicId, Set.of())) {
            if (log.directory() == directory && current != null) {
                TopicConfigsFile.write(directory.disk(), log.path(), current);
            }
        }
    }

    /**
     * Groups the logs by topic name, and returns each topic with its id, its partitions and the configs of the first log that has any on disk. Also
     * caches those configs. The id is {@link Uuid#ZERO_UUID} if none of the topic's logs has one.
     */
    List<FoundTopic> readTopics(Collection<SegmentedLog> logs) {
        Map<String, List<SegmentedLog>> byTopic = new TreeMap<>();
        logs.forEach(log -> byTopic.computeIfAbsent(log.topicPartition().topic(), t -> new ArrayList<>()).add(log));
        List<FoundTopic> found = new ArrayList<>();
        byTopic.forEach((topic, topicLogs) -> {
            Optional<Map<String, String>> configs = Optional.empty();
            for (SegmentedLog log : topicLogs) {
                configs = configs.or(() -> readConfigs(log));
            }
            Uuid id = topicLogs.stream().map(SegmentedLog::topicId).filter(each -> !each.equals(Uuid.ZERO_UUID)).findFirst().orElse(Uuid.ZERO_UUID);
            configs.ifPresent(topicConfigs -> cacheConfigs(id, topicConfigs)); // for logs of this topic that are created later
            found.add(new FoundTopic(topic, id, topicLogs.stream().map(l -> l.topicPartition().partition()).sorted().toList(), configs));
        });
        return found;
    }
}
