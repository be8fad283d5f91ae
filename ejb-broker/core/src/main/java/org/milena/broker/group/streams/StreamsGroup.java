package org.milena.broker.group.streams;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.milena.broker.group.Group;
import org.milena.broker.group.record.GroupKey;
import org.milena.broker.group.record.GroupRecord;
import org.milena.broker.group.record.GroupValue;
import org.milena.broker.group.record.StreamsGroupValue.Current;
import org.milena.broker.group.record.StreamsGroupValue.Member;
import org.milena.broker.group.record.StreamsGroupValue.Metadata;
import org.milena.broker.group.record.StreamsGroupValue.State;
import org.milena.broker.group.record.StreamsGroupValue.Target;
import org.milena.broker.group.record.StreamsGroupValue.TargetEpoch;
import org.milena.broker.group.record.StreamsTopology;
import org.milena.broker.group.record.StreamsTopology.Subtopology;
import org.milena.broker.group.record.TaskId;

/**
 * The topology, members, epochs and assignments of one Streams group. Only {@link #replay} changes them; what is not stored is in
 * {@link #transientState}. Used only on the shard's executor.
 *
 * <p>Replay does not depend on the order of different keys. After compaction, a task's new owner may be loaded before the record in which its
 * previous owner released it.
 */
final class StreamsGroup implements Group {

    /** Member epoch 0 means "joining", so a member that joins before the first assignment needs a higher one. */
    private static final int INITIAL_EPOCH = 1;

    private final String groupId;
    private final SortedMap<String, StreamsMember> members = new TreeMap<>();
    /** The member id of each static member, by instance id. */
    private final Map<String, String> staticMembers = new HashMap<>();
    /** The ids of the members that hold each task, in any role. */
    private final Map<TaskId, Set<String>> holders = new HashMap<>();
    /** The id of the subtopology that consumes each topic. */
    private final Map<String, String> consumingSubtopologies = new HashMap<>();
    private final TransientState transientState = new TransientState();
    private Metadata metadata = new Metadata(INITIAL_EPOCH, 0, -1);
    private int assignmentEpoch = INITIAL_EPOCH;
    private StreamsTopology topology = new StreamsTopology(0, List.of());
    private long changedMs;

    StreamsGroup(String groupId) {
        this.groupId = groupId;
    }

    /** @param value null for a tombstone. A member's tombstones are always written together, so the first one removes it */
    void replay(GroupKey key, GroupValue value) {
        transientState.endpointsChanged();
        if (key instanceof GroupKey.StreamsGroupMember memberKey) {
            replayMember(memberKey.memberId(), value);
        } else if (value instanceof Metadata next) {
            metadata = next;
        } else if (value instanceof TargetEpoch next) {
            assignmentEpoch = next.assignmentEpoch();
        } else if (value instanceof StreamsTopology next) {
            topology = next;
            consumingSubtopologies.clear();
            for (Subtopology subtopology : next.subtopologies()) {
                subtopology.inputTopics().forEach(topic -> consumingSubtopologies.put(topic, subtopology.id()));
            }
        }
    }

    private void replayMember(String memberId, GroupValue value) {
        StreamsMember member = members.getOrDefault(memberId, StreamsMember.blank(memberId));
        if (value instanceof Target target) {
            members.put(memberId, member.withTarget(target.tasks()));
        } else if (value instanceof Member next) {
            staticMembers.remove(member.metadata().instanceId(), memberId);
            members.put(memberId, member.with(next));
            if (next.instanceId() != null) {
                staticMembers.put(next.instanceId(), memberId);
            }
        } else if (value instanceof Current next) {
            release(member);
            members.put(memberId, member.with(next));
            member.with(next).heldTasks().forEach(task -> holders.computeIfAbsent(task, id -> new HashSet<>(2)).add(memberId));
        } else {
            release(member);
            staticMembers.remove(member.metadata().instanceId(), memberId);
            members.remove(memberId);
            transientState.memberRemoved(memberId);
        }
        // A request to shut down ends with the last running member, so that the application can be started again.
        if (transientState.shutdownRequester() != null && !hasRunningMember()) {
            transientState.cancelShutdown();
        }
    }

    /** A static member that has left until its restart is not running. */
    boolean hasRunningMember() {
        return members().stream().anyMatch(member -> member.epoch() != StreamsMember.STATIC_LEAVE_EPOCH);
    }

    private void release(StreamsMember member) {
        member.heldTasks().forEach(task -> holders.computeIfPresent(task, (id, memberIds) -> {
            memberIds.remove(member.memberId());
            return memberIds.isEmpty() ? null : memberIds;
        }));
    }

    Metadata metadata() {
        return metadata;
    }

    int assignmentEpoch() {
        return assignmentEpoch;
    }

    /** It has no subtopologies before the first member has joined. */
    StreamsTopology topology() {
        return topology;
    }

    TransientState transientState() {
        return transientState;
    }

    /** Null if there is none. */
    StreamsMember member(String memberId) {
        return members.get(memberId);
    }

    /** @throws UnknownMemberIdException if there is none */
    StreamsMember existingMember(String memberId) {
        StreamsMember member = memberId == null ? null : members.get(memberId);
        if (member == null) {
            throw new UnknownMemberIdException("Member " + memberId + " is not a member of group " + groupId + ".");
        }
        return member;
    }

    /** Null if there is none. */
    StreamsMember staticMember(String instanceId) {
        String memberId = staticMembers.get(instanceId);
        return memberId == null ? null : members.get(memberId);
    }

    /** A live view, sorted by member id. */
    Collection<StreamsMember> members() {
        return members.values();
    }

    /** The members that may be running the task, in any role. */
    Stream<StreamsMember> holders(TaskId task) {
        return holders.getOrDefault(task, Set.of()).stream().map(members::get);
    }

    /** The task that consumes the partition; null if the topology does not read the topic. */
    TaskId taskOf(String topic, int partition) {
        String subtopologyId = consumingSubtopologies.get(topic);
        return subtopologyId == null ? null : new TaskId(subtopologyId, partition);
    }

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public Type type() {
        return Type.STREAMS;
    }

    @Override
    public String state() {
        if (isEmpty()) {
            return "Empty";
        }
        if (metadata.validatedTopologyEpoch() != topology.epoch()) {
            return "NotReady";
        }
        if (metadata.epoch() > assignmentEpoch) {
            return "Assigning";
        }
        return members().stream().allMatch(member -> member.epoch() == assignmentEpoch && member.current().state() == State.STABLE)
                ? "Stable" : "Reconciling";
    }

    @Override
    public String protocolType() {
        return "streams";
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    @Override
    public boolean isEmpty() {
        return members.isEmpty();
    }

    @Override
    public Set<String> subscribedTopics() {
        return isEmpty() ? Set.of() : consumingSubtopologies.keySet();
    }

    @Override
    public boolean isSubscribedToTopic(String topic) {
        return !isEmpty() && consumingSubtopologies.containsKey(topic);
    }

    @Override
    public CommitPartitionValidator validateOffsetCommit(String memberId, String groupInstanceId, int memberEpoch, boolean transactional,
                                                         short apiVersion) {
        return TaskFencing.commit(this, memberId, groupInstanceId, memberEpoch, transactional, apiVersion);
    }

    @Override
    public void validateOffsetFetch(String memberId, int memberEpoch) {
        TaskFencing.fetch(this, memberId, memberEpoch);
    }

    @Override
    public void validateOffsetDelete() {
        // The caller refuses the topics to which the group is subscribed.
    }

    @Override
    public void validateDeleteGroup() {
        if (!isEmpty()) {
            throw new GroupNotEmptyException("The group is not empty.");
        }
    }

    @Override
    public void addTombstones(List<GroupRecord> records) {
        records.addAll(StreamsRecords.groupTombstones(groupId));
    }

    @Override
    public void changedAt(long monotonicMs) {
        changedMs = monotonicMs;
    }

    /** As for consumer groups, retention starts when the last member leaves, or at the commit if that is later. */
    @Override
    public Optional<OffsetExpiration> offsetExpiration() {
        return Optional.of(committedMs -> isEmpty() ? Math.max(changedMs, committedMs) : committedMs);
    }
}
