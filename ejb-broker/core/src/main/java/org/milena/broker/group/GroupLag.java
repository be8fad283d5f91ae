package org.milena.broker.group;

import java.util.Map;

/**
 * A snapshot of a group's lag, for the console. Immutable. It may reflect coordinator writes that are not committed yet.
 *
 * @param state    Kafka's name of the group state, such as {@code Stable}
 * @param members  the number of members
 * @param absentMs how long the group has had no members; 0 while it has members, {@link #NEVER} if it never had any
 */
public record GroupLag(String groupId, Group.Type type, String state, int members, long absentMs, UnreadRecords unread) {

    public static final long NEVER = Long.MAX_VALUE;

    /** Returns the lag in records for each topic in which the group has committed offsets. */
    public Map<String, Long> lagByTopic() {
        return unread.lagByTopic();
    }
}
