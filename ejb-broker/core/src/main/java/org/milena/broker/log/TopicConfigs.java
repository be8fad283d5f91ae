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

/** The configs of topics, kept beside each of their logs, see {@link TopicConfigsFile}. Knows which logs a topic has. */
final class TopicConfigs {

    private final Map<Uuid, Set<SegmentedLog>> logs = new ConcurrentHashMap<>();
    /** For the logs that are made later, too. */
    private final Map<Uuid, Map<String, String>> configs = new ConcurrentHashMap<>();

    void add(SegmentedLog log) {
        logs.computeIfAbsent(log.topicId(), id -> ConcurrentHashMap.newKeySet()).add(log);
    }

    void remove(SegmentedLog log) {
        logs.computeIfPresent(log.topicId(), (id, ofTopic) -> {
            ofTopic.remove(log);
            return ofTopic.isEmpty() ? null : ofTopic;
        });
    }

    /** As {@link #remove}, of a log that is deleted: with a topic's last log its configs are forgotten. */
    void delete(SegmentedLog log) {
        remove(log);
        if (!logs.containsKey(log.topicId())) {
            configs.remove(log.topicId());
        }
    }

    /** Null when they are not known. */
    Map<String, String> of(Uuid topicId) {
        return configs.get(topicId);
    }

    void found(Uuid topicId, Map<String, String> known) {
        configs.put(topicId, known);
    }

    Optional<Map<String, String>> read(SegmentedLog log) {
        try {
            return TopicConfigsFile.read(log.directory().disk(), log.path());
        } catch (IOException e) {
            throw log.directory().fail("reading " + TopicConfigsFile.NAME + " of " + log.topicPartition(), e);
        }
    }

    /**
     * Writes them beside the topic's logs in one directory.
     *
     * @throws NoSpaceException they are written once there is space
     */
    void save(FileLogDirectory directory, Uuid topicId, Map<String, String> next) {
        configs.put(topicId, Map.copyOf(next));
        if (directory.online() && logs.containsKey(topicId)) {
            directory.lateWrites().write("writing " + TopicConfigsFile.NAME + " of topic id " + topicId, () -> write(directory, topicId));
        }
    }

    private void write(FileLogDirectory directory, Uuid topicId) throws IOException {
        Map<String, String> now = configs.get(topicId);
        for (SegmentedLog log : logs.getOrDefault(topicId, Set.of())) {
            if (log.directory() == directory && now != null) {
                TopicConfigsFile.write(directory.disk(), log.path(), now);
            }
        }
    }

    /** The topics that these logs belong to, with the configs saved beside them. */
    List<FoundTopic> topicsOf(Collection<SegmentedLog> logs) {
        Map<String, List<SegmentedLog>> byTopic = new TreeMap<>();
        logs.forEach(log -> byTopic.computeIfAbsent(log.topicPartition().topic(), t -> new ArrayList<>()).add(log));
        List<FoundTopic> found = new ArrayList<>();
        byTopic.forEach((topic, parts) -> {
            Optional<Map<String, String>> configs = Optional.empty();
            for (SegmentedLog log : parts) {
                configs = configs.or(() -> read(log));
            }
            Uuid id = parts.stream().map(SegmentedLog::topicId).filter(each -> !each.equals(Uuid.ZERO_UUID)).findFirst().orElse(Uuid.ZERO_UUID);
            configs.ifPresent(known -> found(id, known)); // for logs of this topic that are made later
            found.add(new FoundTopic(topic, id, parts.stream().map(l -> l.topicPartition().partition()).sorted().toList(), configs));
        });
        return found;
    }
}
