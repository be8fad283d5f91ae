package org.milena.broker.group.streams;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.Topology;
import org.milena.broker.group.record.StreamsGroupValue;
import org.milena.broker.group.record.StreamsTopology.InternalTopic;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.group.record.Tasks;
import org.milena.broker.group.streams.TransientState.TaskOffsets;
import org.milena.broker.metadata.MetadataImage;

/** Builds the response to StreamsGroupDescribe for one group. */
final class StreamsDescription {

    private StreamsDescription() {
    }

    static DescribedGroup of(StreamsGroup group, int standbyReplicas, MetadataImage image) {
        Map<String, Integer> partitionCounts = group.transientState().resolve(group.topology(), standbyReplicas, image).partitionCounts();
        List<Subtopology> subtopologies = group.topology().subtopologies().stream().map(each -> new Subtopology().setSubtopologyId(each.id())
                .setSourceTopics(each.sourceTopics()).setRepartitionSinkTopics(each.repartitionSinkTopics())
                .setStateChangelogTopics(topics(each.changelogTopics(), partitionCounts))
                .setRepartitionSourceTopics(topics(each.repartitionSourceTopics(), partitionCounts))).toList();
        return new DescribedGroup().setGroupId(group.groupId()).setGroupState(group.state()).setGroupEpoch(group.metadata().epoch())
                .setAssignmentEpoch(group.assignmentEpoch()).setAssignorName(StickyTaskAssignor.NAME)
                .setTopology(new Topology().setEpoch(group.topology().epoch()).setSubtopologies(subtopologies))
                .setMembers(group.members().stream().map(member -> member(member, group.transientState().taskOffsets(member.memberId()))).toList());
    }

    private static List<TopicInfo> topics(List<InternalTopic> topics, Map<String, Integer> partitionCounts) {
        return topics.stream().map(topic -> new TopicInfo().setName(topic.name()).setReplicationFactor(topic.replicationFactor())
                .setPartitions(partitionCounts.getOrDefault(topic.name(), topic.partitions())).setTopicConfigs(pairs(topic.configs()))).toList();
    }

    private static Member member(StreamsMember member, TaskOffsets offsets) {
        StreamsGroupValue.Member metadata = member.metadata();
        Endpoint endpoint = metadata.endpoint() == null ? null
                : new Endpoint().setHost(metadata.endpoint().host()).setPort(metadata.endpoint().port());
        return new Member().setMemberId(member.memberId()).setMemberEpoch(member.epoch()).setInstanceId(metadata.instanceId())
                .setRackId(metadata.rackId()).setClientId(metadata.clientId()).setClientHost(metadata.clientHost())
                .setTopologyEpoch(metadata.topologyEpoch()).setProcessId(metadata.processId()).setUserEndpoint(endpoint)
                .setClientTags(pairs(metadata.clientTags()))
                .setTaskOffsets(offsets(offsets.offsets())).setTaskEndOffsets(offsets(offsets.endOffsets()))
                .setAssignment(assignment(member.current().assigned())).setTargetAssignment(assignment(member.target()));
    }

    private static List<KeyValue> pairs(Map<String, String> pairs) {
        return pairs.entrySet().stream().map(pair -> new KeyValue().setKey(pair.getKey()).setValue(pair.getValue())).toList();
    }

    private static List<TaskOffset> offsets(Map<TaskId, Long> offsets) {
        return offsets.entrySet().stream().map(entry -> new TaskOffset().setSubtopologyId(entry.getKey().subtopologyId())
                .setPartition(entry.getKey().partition()).setOffset(entry.getValue())).toList();
    }

    private static Assignment assignment(Tasks tasks) {
        return new Assignment().setActiveTasks(taskIds(tasks.active())).setStandbyTasks(taskIds(tasks.standby()));
    }

    private static List<TaskIds> taskIds(SortedSet<TaskId> tasks) {
        return TaskId.bySubtopology(tasks).entrySet().stream()
                .map(entry -> new TaskIds().setSubtopologyId(entry.getKey()).setPartitions(entry.getValue())).toList();
    }
}
