package org.milena.broker.group.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.broker.group.record.ShareGroupCodecTest.check;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentValue.TaskIds;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.junit.jupiter.api.Test;
import org.milena.broker.group.record.StreamsGroupValue.Current;
import org.milena.broker.group.record.StreamsGroupValue.State;
import org.milena.broker.group.record.StreamsTopology.CopartitionGroup;
import org.milena.broker.group.record.StreamsTopology.InternalTopic;
import org.milena.broker.group.record.StreamsTopology.Subtopology;

/** The records of Streams groups have the same bytes as Apache Kafka's. */
class StreamsGroupCodecTest {

    private static final TaskId FIRST = new TaskId("0", 3);
    private static final TaskId SECOND = new TaskId("1", 0);

    @Test
    void recordsOfTheGroup() {
        for (int validated : List.of(-1, 0)) {
            check(group(RecordType.STREAMS_GROUP_METADATA), new StreamsGroupValue.Metadata(9, -4, validated),
                    new StreamsGroupMetadataKey().setGroupId("g"),
                    new StreamsGroupMetadataValue().setEpoch(9).setMetadataHash(-4).setValidatedTopologyEpoch(validated));
        }
        check(group(RecordType.STREAMS_GROUP_TARGET_ASSIGNMENT_METADATA), new StreamsGroupValue.TargetEpoch(6),
                new StreamsGroupTargetAssignmentMetadataKey().setGroupId("g"), new StreamsGroupTargetAssignmentMetadataValue().setAssignmentEpoch(6));
    }

    @Test
    void theTopology() {
        List<Short> zero = List.of((short) 0);
        Subtopology subtopology = new Subtopology("0", List.of("in"), List.of("r.*"),
                List.of(new InternalTopic("log", 0, (short) 3, new TreeMap<>(Map.of("cleanup.policy", "compact")))), List.of("sink"),
                List.of(new InternalTopic("again", 5, (short) -1, new TreeMap<>())), List.of(new CopartitionGroup(zero, List.of(), zero)));
        StreamsGroupTopologyValue.Subtopology kafka = new StreamsGroupTopologyValue.Subtopology().setSubtopologyId("0")
                .setSourceTopics(List.of("in")).setSourceTopicRegex(List.of("r.*")).setRepartitionSinkTopics(List.of("sink"))
                .setStateChangelogTopics(List.of(new StreamsGroupTopologyValue.TopicInfo().setName("log").setReplicationFactor((short) 3)
                        .setTopicConfigs(List.of(new StreamsGroupTopologyValue.TopicConfig().setKey("cleanup.policy").setValue("compact")))))
                .setRepartitionSourceTopics(List.of(new StreamsGroupTopologyValue.TopicInfo().setName("again").setPartitions(5)
                        .setReplicationFactor((short) -1)))
                .setCopartitionGroups(List.of(new StreamsGroupTopologyValue.CopartitionGroup().setSourceTopics(zero)
                        .setRepartitionSourceTopics(zero)));

        check(group(RecordType.STREAMS_GROUP_TOPOLOGY), new StreamsTopology(2, List.of(subtopology)), new StreamsGroupTopologyKey().setGroupId("g"),
                new StreamsGroupTopologyValue().setEpoch(2).setSubtopologies(List.of(kafka)));
    }

    @Test
    void theMetadataOfAMember() {
        for (boolean hasEndpoint : List.of(true, false)) {
            check(member(RecordType.STREAMS_GROUP_MEMBER_METADATA), new StreamsGroupValue.Member("i", null, "clïent", "/::1", 7, 2, "p",
                            hasEndpoint ? new StreamsGroupValue.Endpoint("h", 60_000) : null, new TreeMap<>(Map.of("zone", "a"))),
                    new StreamsGroupMemberMetadataKey().setGroupId("g").setMemberId("m"),
                    new StreamsGroupMemberMetadataValue().setInstanceId("i").setRackId(null).setClientId("clïent").setClientHost("/::1")
                            .setRebalanceTimeoutMs(7).setTopologyEpoch(2).setProcessId("p")
                            .setUserEndpoint(hasEndpoint ? new StreamsGroupMemberMetadataValue.Endpoint().setHost("h").setPort(60_000) : null)
                            .setClientTags(List.of(new StreamsGroupMemberMetadataValue.KeyValue().setKey("zone").setValue("a"))));
        }
    }

    @Test
    void theAssignmentsOfAMember() {
        check(member(RecordType.STREAMS_GROUP_TARGET_ASSIGNMENT_MEMBER), new StreamsGroupValue.Target(tasks(FIRST, SECOND)),
                new StreamsGroupTargetAssignmentMemberKey().setGroupId("g").setMemberId("m"), new StreamsGroupTargetAssignmentMemberValue()
                        .setActiveTasks(List.of(new StreamsGroupTargetAssignmentMemberValue.TaskIds().setSubtopologyId("0")
                                .setPartitions(List.of(3))))
                        .setStandbyTasks(List.of(new StreamsGroupTargetAssignmentMemberValue.TaskIds().setSubtopologyId("1")
                                .setPartitions(List.of(0)))));
        check(member(RecordType.STREAMS_GROUP_CURRENT_MEMBER_ASSIGNMENT),
                new Current(5, 4, State.UNREVOKED_TASKS, tasks(FIRST, SECOND), tasks(SECOND, FIRST), Map.of(FIRST, 2, SECOND, 3)),
                new StreamsGroupCurrentMemberAssignmentKey().setGroupId("g").setMemberId("m"),
                new StreamsGroupCurrentMemberAssignmentValue().setMemberEpoch(5).setPreviousMemberEpoch(4).setState((byte) 2)
                        .setActiveTasks(ids(FIRST, List.of(2))).setStandbyTasks(ids(SECOND, List.of()))
                        .setActiveTasksPendingRevocation(ids(SECOND, List.of(3))).setStandbyTasksPendingRevocation(ids(FIRST, List.of())));
    }

    @Test
    void aTaskWithoutAnAssignmentEpochHasTheMembersEpoch() {
        ApiMessage kafka = new StreamsGroupCurrentMemberAssignmentValue().setMemberEpoch(5).setState((byte) 1).setActiveTasks(ids(FIRST, null));

        Current current = (Current) GroupRecordCodec.decodeValue(member(RecordType.STREAMS_GROUP_CURRENT_MEMBER_ASSIGNMENT),
                MessageUtil.toVersionPrefixedByteBuffer((short) 0, kafka));

        assertThat(current.assignmentEpochs()).isEqualTo(Map.of(FIRST, 5));
    }

    private static List<TaskIds> ids(TaskId task, List<Integer> epochs) {
        return List.of(new TaskIds().setSubtopologyId(task.subtopologyId()).setPartitions(List.of(task.partition())).setAssignmentEpochs(epochs));
    }

    private static Tasks tasks(TaskId active, TaskId standby) {
        return new Tasks(new TreeSet<>(Set.of(active)), new TreeSet<>(Set.of(standby)));
    }

    private static GroupKey group(RecordType type) {
        return new GroupKey.StreamsGroup(type, "g");
    }

    private static GroupKey member(RecordType type) {
        return new GroupKey.StreamsGroupMember(type, "g", "m");
    }
}
