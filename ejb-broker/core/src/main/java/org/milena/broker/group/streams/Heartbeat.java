package org.milena.broker.group.streams;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.milena.broker.group.RequestInfo;
import org.milena.broker.group.record.StreamsGroupValue.Endpoint;
import org.milena.broker.group.record.StreamsGroupValue.Member;
import org.milena.broker.group.record.StreamsTopology;
import org.milena.broker.group.record.StreamsTopology.CopartitionGroup;
import org.milena.broker.group.record.StreamsTopology.InternalTopic;
import org.milena.broker.group.record.StreamsTopology.Subtopology;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;
import org.milena.broker.group.streams.TransientState.TaskOffsets;

/**
 * A StreamsGroupHeartbeat that is valid whatever the state of its group.
 *
 * @param topology null unless the member is joining
 * @param owned    the tasks that the member is running; null if they are unchanged
 */
record Heartbeat(RequestInfo info, StreamsGroupHeartbeatRequestData request, StreamsTopology topology, Tasks owned) {

    /** @throws ApiException if the request is invalid */
    static Heartbeat of(RequestInfo info, StreamsGroupHeartbeatRequestData request) {
        check(!request.groupId().isBlank(), "GroupId can't be empty.");
        check(!request.memberId().isBlank(), "MemberId can't be empty.");
        check(request.instanceId() == null || !request.instanceId().isBlank(), "InstanceId can't be empty.");
        check(request.rackId() == null || !request.rackId().isBlank(), "RackId can't be empty.");
        check(request.memberEpoch() >= StreamsMember.STATIC_LEAVE_EPOCH, "MemberEpoch is invalid.");
        check(request.memberEpoch() != StreamsMember.STATIC_LEAVE_EPOCH || request.instanceId() != null, "InstanceId can't be null.");
        boolean reports = request.activeTasks() != null;
        check(reports == (request.standbyTasks() != null) && reports == (request.warmupTasks() != null),
                "ActiveTasks, StandbyTasks and WarmupTasks must all be set, or all be null.");
        check(!reports || request.warmupTasks().isEmpty(), "WarmupTasks must be empty, because the coordinator assigns none.");
        Tasks owned = reports ? new Tasks(tasks(request.activeTasks()), tasks(request.standbyTasks())) : null;
        if (request.memberEpoch() != StreamsMember.JOIN_EPOCH) {
            check(request.topology() == null, "Topology can only be provided when (re-)joining.");
            return new Heartbeat(info, request, null, owned);
        }
        check(request.rebalanceTimeoutMs() >= 0, "RebalanceTimeoutMs must be provided in first request.");
        check(owned != null && owned.isEmpty(), "ActiveTasks and StandbyTasks must be empty when (re-)joining.");
        check(request.processId() != null, "ProcessId must be provided in first request.");
        check(request.topology() != null, "Topology must be non-null when (re-)joining.");
        StreamsTopology topology = topology(request.topology());
        TopologyValidation.validate(topology);
        return new Heartbeat(info, request, topology, owned);
    }

    boolean isJoining() {
        return request.memberEpoch() == StreamsMember.JOIN_EPOCH;
    }

    /** A joining member describes itself completely. Later, an omitted field keeps its value, and the member's identity cannot change. */
    Member metadata(Member stored) {
        Member old = isJoining() ? StreamsMember.blank(request.memberId()).metadata() : stored;
        check(isJoining() || request.processId() == null || request.processId().equals(old.processId()), "ProcessId can only change when joining.");
        return new Member(isJoining() ? request.instanceId() : old.instanceId(), request.rackId() == null ? old.rackId() : request.rackId(),
                Objects.requireNonNullElse(info.clientId(), ""), info.clientHost(),
                request.rebalanceTimeoutMs() < 0 ? old.rebalanceTimeoutMs() : request.rebalanceTimeoutMs(),
                isJoining() ? topology.epoch() : old.topologyEpoch(), isJoining() ? request.processId() : old.processId(),
                request.userEndpoint() == null ? old.endpoint() : new Endpoint(request.userEndpoint().host(), request.userEndpoint().port()),
                request.clientTags() == null ? old.clientTags() : pairs(request.clientTags()));
    }

    /** Omits the tasks that the topology does not have, which bounds the memory per member. */
    TaskOffsets taskOffsets(TaskOffsets old, ResolvedTopology resolved) {
        return new TaskOffsets(request.taskOffsets() == null ? old.offsets() : offsets(request.taskOffsets(), resolved),
                request.taskEndOffsets() == null ? old.endOffsets() : offsets(request.taskEndOffsets(), resolved));
    }

    private static SortedMap<TaskId, Long> offsets(List<TaskOffset> reported, ResolvedTopology resolved) {
        SortedMap<TaskId, Long> offsets = new TreeMap<>();
        for (TaskOffset each : reported) {
            TaskId task = new TaskId(each.subtopologyId(), each.partition());
            if (resolved.hasTask(task)) {
                offsets.put(task, each.offset());
            }
        }
        return offsets;
    }

    private static SortedSet<TaskId> tasks(List<TaskIds> reported) {
        check(reported.stream().mapToLong(ids -> ids.partitions().size()).sum() <= TopologyResolver.MAX_TASKS,
                "A member cannot own more than " + TopologyResolver.MAX_TASKS + " tasks.");
        check(reported.stream().allMatch(ids -> ids.subtopologyId().length() <= TopologyValidation.MAX_SUBTOPOLOGY_ID_LENGTH),
                "A subtopology id is too long.");
        SortedSet<TaskId> tasks = new TreeSet<>();
        reported.forEach(ids -> ids.partitions().forEach(partition -> tasks.add(new TaskId(ids.subtopologyId(), partition))));
        return tasks;
    }

    private static StreamsTopology topology(StreamsGroupHeartbeatRequestData.Topology topology) {
        return new StreamsTopology(topology.epoch(), topology.subtopologies().stream().map(each -> new Subtopology(each.subtopologyId(),
                each.sourceTopics(), each.sourceTopicRegex(), topics(each.stateChangelogTopics()), each.repartitionSinkTopics(),
                topics(each.repartitionSourceTopics()), each.copartitionGroups().stream()
                .map(group -> new CopartitionGroup(group.sourceTopics(), group.sourceTopicRegex(), group.repartitionSourceTopics())).toList()))
                .toList());
    }

    private static List<InternalTopic> topics(List<TopicInfo> topics) {
        return topics.stream().map(topic -> new InternalTopic(topic.name(), topic.partitions(), topic.replicationFactor(),
                pairs(topic.topicConfigs()))).toList();
    }

    private static SortedMap<String, String> pairs(List<KeyValue> list) {
        SortedMap<String, String> pairs = new TreeMap<>();
        list.forEach(pair -> pairs.put(pair.key(), pair.value()));
        return Collections.unmodifiableSortedMap(pairs);
    }

    private static void check(boolean valid, String message) {
        if (!valid) {
            throw new InvalidRequestException(message);
        }
    }
}
