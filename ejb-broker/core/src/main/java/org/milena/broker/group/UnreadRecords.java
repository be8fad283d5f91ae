package org.milena.broker.group;

import java.util.Map;

/**
 * The records that a group has not consumed yet, and those that were deleted before it consumed them.
 *
 * @param lagByTopic    the lag in records for each topic in which the group has committed offsets
 * @param missedByTopic the number of records that were deleted before the group consumed them; omits topics without such records
 * @param sinceCommitMs the longest time since the last offset commit among the partitions that have lag; -1 if none has lag, and for a share group
 */
public record UnreadRecords(Map<String, Long> lagByTopic, Map<String, Long> missedByTopic, long sinceCommitMs) {
}
