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

/** Tracks the logs of each topic, and stores the topic's configs in the directory of each log, see {@link TopicConfigsFile}. */
final class TopicConfigs {

    /** A topic's set is changed only inside the map's compute methods, because the threads of different log directories share it. */
    private final Map<Uuid, Set<SegmentedLog>> logs = new ConcurrentHashMap<>();
    /** The configs by topic id. They are kept in memory for logs that are created later. */
    private final Map<Uuid, Map<String, String>> configs = new ConcurrentHashMap<>();

    void add(SegmentedLog log) {
        logs.compute(log.topicId(), (id, existing) -> {
            Set<SegmentedLog> topicLogs = existing == null ? ConcurrentHashMap.newKeySet() : existing;
            topicLogs.add(log);
            return topicLogs;
        });
    }

    void remove(SegmentedLog log) {
        logs.computeIfPresent(log.topicId(), (id, topicLogs) -> {
            topicLogs.remove(log);
            return topicLogs.isEmpty() ? null : topicLogs;
        });
    }

    /** Like {@link #remove}, which only stops tracking a log, but for a log that is deleted. Deleting a topic's last log also drops its configs. */
    void delete(SegmentedLog log) {
        remove(log);
        logs.compute(log.topicId(), (id, topicLogs) -> {
            if (topicLogs == null) {
                configs.remove(id);
            }
            return topicLogs;
        });
    }

    /** Returns the configs of a topic, or null if they are unknown. */
    Map<String, String> get(Uuid topicId) {
        return configs.get(topicId);
    }

    void remember(Uuid topicId, Map<String, String> topicConfigs) {
        configs.put(topicId, topicConfigs);
    }

    /** Reads the configs from the file in the log's directory; empty if none are stored there. */
    Optional<Map<String, String>> read(SegmentedLog log) {
        try {
            return TopicConfigsFile.read(log.directory().disk(), log.path());
        } catch (IOException e) {
            throw log.directory().fail("reading " + TopicConfigsFile.NAME + " of " + log.topicPartition(), e);
        }
    }

    /**
     * Writes a topic's configs for each of its logs in one log directory.
     *
     * @throws NoSpaceException if the disk is full, in which case the configs are written once there is space
     */
    void save(FileLogDirectory directory, Uuid topicId, Map<String, String> newConfigs) {
        configs.put(topicId, Map.copyOf(newConfigs));
        if (directory.online() && logs.containsKey(topicId)) {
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

    /** Returns the topics that these logs belong to, each with the configs that are stored with its logs. Also remembers those configs. */
    List<FoundTopic> topicsOf(Collection<SegmentedLog> logs) {
        Map<String, List<SegmentedLog>> byTopic = new TreeMap<>();
        logs.forEach(log -> byTopic.computeIfAbsent(log.topicPartition().topic(), t -> new ArrayList<>()).add(log));
        List<FoundTopic> found = new ArrayList<>();
        byTopic.forEach((topic, topicLogs) -> {
            Optional<Map<String, String>> configs = Optional.empty();
            for (SegmentedLog log : topicLogs) {
                configs = configs.or(() -> read(log));
            }
            Uuid id = topicLogs.stream().map(SegmentedLog::topicId).filter(each -> !each.equals(Uuid.ZERO_UUID)).findFirst().orElse(Uuid.ZERO_UUID);
            configs.ifPresent(topicConfigs -> remember(id, topicConfigs)); // for logs of this topic that are created later
            found.add(new FoundTopic(topic, id, topicLogs.stream().map(l -> l.topicPartition().partition()).sorted().toList(), configs));
        });
        return found;
    }
}
