package org.milena.broker.group;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/**
 * A group at one moment, for metrics and console. Immutable; may show what is not committed yet.
 *
 * @param state   Kafka's name, e.g. {@code Stable}
 * @param offsets the committed offsets
 * @param uncommitted the partitions that the members consume without one
 */
public record GroupSummary(String groupId, Group.Type type, String state, String protocolType, int members,
                           Map<TopicPartition, Long> offsets, Set<TopicPartition> uncommitted) {

    public GroupSummary {
        offsets = Map.copyOf(offsets);
    }

    /** The offsets that consumers can read: from the log start offset to before the high watermark. */
    public record Readable(long start, long end) {

        /** How many there are from a committed offset on. */
        public long from(long offset) {
            return Math.max(0, end - Math.max(start, offset));
        }
    }

    /**
     * How many records the group has yet to read, by partition. Those that retention or DeleteRecords has removed are not among them.
     *
     * @param readable what can be read of a partition now, or null when it is not known (it is left out then)
     */
    public Map<TopicPartition, Long> lag(Function<TopicPartition, Readable> readable) {
        Map<TopicPartition, Long> lag = new HashMap<>();
        offsets.forEach((partition, offset) -> {
            Readable now = readable.apply(partition);
            if (now != null) {
                lag.put(partition, now.from(offset));
            }
        });
        return Map.copyOf(lag);
    }

    /** How many groups are in each state, of each type: {@code classic.Stable} → 3. */
    public static Map<String, Long> countsByState(List<GroupSummary> groups) {
        return groups.stream().collect(java.util.stream.Collectors.groupingBy(
                g -> g.type() + "." + g.state(), java.util.TreeMap::new, java.util.stream.Collectors.counting()));
    }
}
