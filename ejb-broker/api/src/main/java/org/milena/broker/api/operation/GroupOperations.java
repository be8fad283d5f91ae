package org.milena.broker.api.operation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Administrative operations on groups and their committed offsets. For a {@linkplain ShareGroupOperations share group}, the start offset of a
 * partition takes the place of the committed offset, except in {@link #committedOffsets} and {@link #commitOffsets}.
 */
public interface GroupOperations {

    /** Requests all groups from the group coordinators and returns one page of them. */
    CompletionStage<Page<Group>> list(Caller caller, ListQuery query);

    /** Lists groups with their lag. The result may be cached for two seconds. Groups that their coordinator is still loading are omitted. */
    CompletionStage<Page<GroupOverview>> overview(Caller caller, GroupQuery query, NameLimits limits);

    /** Like {@link #overview}, and names the brokers whose groups are omitted. */
    default CompletionStage<ClusterGroups> clusterOverview(Caller caller, GroupQuery query, NameLimits limits) {
        return overview(caller, query, limits).thenApply(page -> new ClusterGroups(page, List.of()));
    }

    /** Returns the groups that need an operator's attention. The result may be cached for two seconds. */
    CompletionStage<Troubles> troubles(Caller caller, NameLimits limits);

    /** Describes a group and its members. Fails with {@code GROUP_ID_NOT_FOUND} if the group does not exist. */
    CompletionStage<GroupDescription> describe(Caller caller, String group);

    /** Returns the committed offset and lag of each partition for which the group has a committed offset, sorted by topic and partition. */
    CompletionStage<List<Progress>> progress(Caller caller, String group);

    /**
     * Like {@link #progress}, and also returns the partitions that are assigned to a member but have no committed offset. For a group without
     * members, these are the other partitions of its topics. Their offset is -1, and their lag is unknown unless they are empty.
     */
    default CompletionStage<List<Progress>> progressOfAllPartitions(Caller caller, String group) {
        return progress(caller, group);
    }

    /** Returns the lag history of each group, in the order given. The history is empty if the group is unknown or the caller may not see it. */
    default CompletionStage<List<LagHistory>> lagHistories(Caller caller, List<String> groups) {
        return CompletableFuture.completedStage(groups.stream().map(LagHistory::empty).toList());
    }

    /**
     * Returns the message listeners of this group, sorted by application, name and server. A listener is a method of a Jakarta EE application to
     * which Milena's resource adapter (the connector) delivers the group's records. It is listed if it has reported its status to the group's
     * coordinator in the last 35 seconds. The group need not exist. The text of a listener's last error is returned only if the caller may read every
     * topic of the group.
     */
    default CompletionStage<List<GroupListener>> listeners(Caller caller, String group) {
        return CompletableFuture.completedStage(List.of());
    }

    /**
     * Returns what groups hold back from retention, and what consumer groups have skipped. It covers only the topics and groups that both the caller
     * and {@code limits} may see, and may be a few seconds old.
     */
    default CompletionStage<RetentionStatus> retention(Caller caller, NameLimits limits) {
        return CompletableFuture.completedStage(RetentionStatus.EMPTY);
    }

    /** Returns the tasks of a Streams group, sorted by subtopology and partition. Fails if the group has another type. */
    default CompletionStage<List<StreamsTask>> tasks(Caller caller, String group) {
        return CompletableFuture.completedStage(List.of());
    }

    /** Computes the offsets that a reset would commit, without changing anything. A group that does not exist is treated as having no offsets. */
    CompletionStage<List<PlannedOffset>> planOffsets(Caller caller, String group, List<PartitionName> partitions, OffsetTarget target);

    /**
     * Sets the committed offsets of a group, either for all given partitions or for none.
     *
     * <p>Fails with {@code UNSTABLE_OFFSET_COMMIT} if an in-doubt XA branch contains an offset commit of the group, and with
     * {@code OFFSET_OUT_OF_RANGE} if an offset is outside the range of its partition. Also fails if the group is not in the state that
     * {@code members} requires; see {@link Members}.
     *
     * <p>A share group must be empty, also with {@link Members#REJOIN}. The reset discards the delivery state of the given partitions, so every
     * record from the new offset on is delivered again.
     *
     * @param members whether the group must be new or empty, or may have members, which are then removed
     * @return the number of members that were removed
     */
    CompletionStage<Integer> setOffsets(Caller caller, String group, List<NewOffset> offsets, Members members);

    /** Returns the committed offsets of a group with their metadata. The list is empty if the group does not exist. */
    CompletionStage<List<CommittedOffset>> committedOffsets(Caller caller, String group);

    /**
     * Commits offsets for a group without members, like a consumer that uses manual partition assignment. The first commit creates the group.
     * Unlike a consumer's offsets, these do not expire: they remain until the topic or the group is deleted. Fails with
     * {@code UNKNOWN_MEMBER_ID} if the group has members.
     */
    CompletionStage<Void> commitOffsets(Caller caller, String group, List<CommittedOffset> offsets);

    /** Deletes a group's committed offsets for a topic. Fails with {@code GROUP_SUBSCRIBED_TO_TOPIC} if the group is subscribed to the topic. */
    CompletionStage<Void> forgetOffsets(Caller caller, String group, String topic);

    /**
     * Removes a member from a group. Its partitions are reassigned to the other members immediately; a consumer that is still running rejoins.
     * Fails with {@code UNKNOWN_MEMBER_ID} if the member does not exist.
     */
    CompletionStage<Void> removeMember(Caller caller, String group, String member);

    /** Deletes a group and its committed offsets. Fails with {@code NON_EMPTY_GROUP} if the group has members. */
    CompletionStage<Void> delete(Caller caller, String group);

    /**
     * A group as it appears in {@link GroupOperations#list}.
     *
     * @param type the group protocol, {@code classic}, {@code consumer} or {@code share}
     * @param state Kafka's name of the group state, such as {@code Stable} or {@code Empty}
     */
    record Group(String name, String type, String state) {
    }

    /** A detailed description of a group. */
    record GroupDescription(String name, String type, String state, String assignor, List<Member> members) {

        public GroupDescription {
            members = List.copyOf(members);
        }
    }

    /**
     * A member of a group.
     *
     * @param instance its {@code group.instance.id}; null if it has none
     * @param client its {@code client.id}
     * @param assigned its assigned partitions, each formatted as {@code topic-partition}
     */
    record Member(String id, String instance, String client, String host, List<String> assigned) {

        public Member {
            assigned = List.copyOf(assigned);
        }
    }

    /**
     * A group with its key metrics.
     *
     * @param members the number of members
     * @param topics the number of topics for which it has committed offsets
     * @param lag the total lag of all its partitions
     * @param uncommitted the records in the partitions that it consumes without a committed offset; any of them may be unread
     * @param complete false if there are such records, if a partition is unavailable or ends before its offset, or if the group has no partition
     */
    record GroupOverview(String name, String type, String state, int members, int topics, long lag, long uncommitted, boolean complete) {

        /** Creates a group that has a committed offset in each of its partitions. */
        public GroupOverview(String name, String type, String state, int members, int topics, long lag) {
            this(name, type, state, members, topics, lag, 0, topics > 0);
        }
    }

    /**
     * The consumer groups that need an operator's attention. Each list has at most {@value #MOST} entries, most severe first.
     *
     * @param stuck the groups whose committed offset has stalled
     * @param missed the groups that lost records because they were deleted before being consumed
     */
    record Troubles(List<StuckGroup> stuck, List<MissedRecords> missed) {

        /** The maximum number of entries in each list. */
        public static final int MOST = 10;

        public Troubles {
            stuck = List.copyOf(stuck);
            missed = List.copyOf(missed);
        }
    }

    /**
     * A group with a {@linkplain LagHistory.Stall stalled} committed offset. Its consumers may be failing on a record.
     *
     * @param waited how long the committed offset has not advanced: at least five minutes
     */
    record StuckGroup(String group, Duration waited) {
    }

    /**
     * Records that were deleted before a group consumed them.
     *
     * @param records the number of such records in the topic
     */
    record MissedRecords(String group, String topic, long records) {
    }

    /** A topic name and partition number. */
    record PartitionName(String topic, int partition) {
    }

    /**
     * The position of a group in a partition.
     *
     * @param offset the committed offset, which is the offset of the next record to consume; -1 if there is none
     * @param start the log start offset; -1 if currently unavailable
     * @param end the high watermark; -1 if currently unavailable
     * @param age the age of the oldest unconsumed record; zero if there is no lag, null if unknown
     * @param held whether an open transaction blocks the oldest unconsumed record for {@code read_committed} consumers
     * @param finished for a share group, the number of records after the offset that will not be delivered again and so do not count as lag
     */
    record Progress(String topic, int partition, long offset, long start, long end, Duration age, boolean held, long finished) {

        /** Creates the position of a consumer group, for which {@code finished} is always 0. */
        public Progress(String topic, int partition, long offset, long start, long end, Duration age, boolean held) {
            this(topic, partition, offset, start, end, age, held, 0);
        }

        /** Creates a position that no open transaction blocks. */
        public Progress(String topic, int partition, long offset, long start, long end, Duration age) {
            this(topic, partition, offset, start, end, age, false);
        }

        /**
         * Returns the lag, or -1 if it is unknown. The lag is {@code end - max(start, offset) - finished}. Unlike in Kafka's tools, it is 0 if only
         * transaction markers and aborted records remain.
         */
        public long lag() {
            return end < 0 || uncommitted() > 0 ? -1 : Duration.ZERO.equals(age) ? 0 : Math.max(0, end - Math.max(start, offset) - finished);
        }

        /** Returns the number of records in a partition without a committed offset, and otherwise 0. */
        public long uncommitted() {
            return offset >= 0 || Duration.ZERO.equals(age) ? 0 : end - start;
        }
    }

    /**
     * The result that an offset reset would have for one partition.
     *
     * @param before the current committed offset; -1 if there is none
     * @param after the new offset; -1 if none can be set, in which case {@code remark} gives the reason
     */
    record PlannedOffset(String topic, int partition, long before, long after, Remark remark) {
    }

    /** Explains why a {@link PlannedOffset} differs from the requested target. */
    enum Remark {
        NONE,
        /** The target is before the log start offset, so the log start offset is used. */
        MOVED_TO_START,
        /** The target is after the last record, so the high watermark is used. */
        MOVED_TO_END,
        /** There is no committed offset to shift or to copy. */
        NO_OFFSET,
        /** The partition is currently unavailable. */
        NOT_AVAILABLE
    }

    /**
     * An offset to commit.
     *
     * @param offset the offset of the next record to consume
     */
    record NewOffset(String topic, int partition, long offset) {
    }

    /**
     * A committed offset of a group.
     *
     * @param metadata the metadata committed with the offset, up to {@code offset.metadata.max.bytes}; "" if there is none
     */
    record CommittedOffset(String topic, int partition, long offset, String metadata) {
    }

    /** Specifies whether {@link GroupOperations#setOffsets} expects a new group, an empty group, or a group whose members it may remove. */
    enum Members {
        /** The group is created without members. Fails with {@code INVALID_REQUEST} if the group already exists. */
        NEW_GROUP,
        /**
         * The group must be empty. Fails with {@code NON_EMPTY_GROUP} if it has members, and with {@code GROUP_ID_NOT_FOUND} if it does not
         * exist.
         */
        NONE,
        /**
         * All members are removed in the same step and rejoin automatically. Their commits for records consumed before the reset are rejected.
         * This lets a running group skip a record that its members cannot process.
         */
        REJOIN
    }
}
