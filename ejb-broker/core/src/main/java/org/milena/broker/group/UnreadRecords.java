package org.milena.broker.group;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The records that a group has not consumed yet, and those that were deleted before it consumed them.
 *
 * @param lagByTopic    the lag in records for each topic in which the group has committed offsets
 * @param missedByTopic the number of records that were deleted before the group consumed them; omits topics without such records
 * @param sinceCommitMs the longest time since the last offset commit among the partitions that have lag; -1 if none has lag, and for a share group
 * @param uncommittedByTopic for each topic with partitions that the members consume without a committed offset, the records in those partitions
 * @param unavailableTopics  those with a partition of unknown lag: its leader has not responded, or the offset is beyond its end
 */
public record UnreadRecords(Map<String, Long> lagByTopic, Map<String, Long> missedByTopic, long sinceCommitMs, Map<String, Long> uncommittedByTopic,
                            Set<String> unavailableTopics) {

    /** The topics that the group has offsets in or consumes. */
    public Set<String> topics() {
        Set<String> topics = new HashSet<>(lagByTopic.keySet());
        topics.addAll(uncommittedByTopic.keySet());
        topics.addAll(unavailableTopics);
        return topics;
    }

    /** Whether no record of the topic can be unread beyond its lag. */
    public boolean isComplete(String topic) {
        return uncommittedByTopic.getOrDefault(topic, 0L) == 0 && !unavailableTopics.contains(topic);
    }
}
