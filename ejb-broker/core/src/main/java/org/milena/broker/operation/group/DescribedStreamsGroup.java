package org.milena.broker.operation.group;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData.TopicInfo;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.Member;
import org.milena.broker.api.operation.StreamsTask;
import org.milena.broker.group.Group;
import org.milena.broker.group.record.TaskId;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.routing.RequestTarget;

/** A response to StreamsGroupDescribe, in the forms of the public API. A member's partitions are those that its active tasks consume. */
final class DescribedStreamsGroup {

    private final DescribedGroup group;
    /** The partitions of each task. A subtopology whose topics are missing or hidden from the caller has no entries. */
    private final SortedMap<TaskId, List<String>> partitions = new TreeMap<>();

    private DescribedStreamsGroup(DescribedGroup group, MetadataImage image) {
        this.group = group;
        group.topology().subtopologies().forEach(each -> Stream.concat(each.sourceTopics().stream(),
                        each.repartitionSourceTopics().stream().map(TopicInfo::name)).sorted().map(image::topic).filter(Objects::nonNull)
                .forEach(topic -> topic.partitions().forEach(partition -> partitions
                        .computeIfAbsent(new TaskId(each.subtopologyId(), partition.index()), task -> new ArrayList<>(1))
                        .add(topic.name() + "-" + partition.index()))));
    }

    static CompletableFuture<DescribedStreamsGroup> fetch(RequestTarget coordinator, Caller caller, String groupId, MetadataImage image) {
        return coordinator.send(caller, new StreamsGroupDescribeRequestData().setGroupIds(List.of(groupId)), StreamsGroupDescribeResponseData.class)
                .thenApply(response -> {
                    DescribedGroup described = response.groups().get(0);
                    Failures.check(described.errorCode(), described.errorMessage());
                    return new DescribedStreamsGroup(described, image);
                });
    }

    GroupDescription description() {
        return new GroupDescription(group.groupId(), Group.Type.STREAMS.toString(), group.groupState(), group.assignorName(),
                group.members().stream().map(this::toMember).toList());
    }

    List<StreamsTask> tasks() {
        Map<TaskId, Member> owners = new HashMap<>();
        Map<TaskId, List<Member>> standbys = new HashMap<>();
        for (StreamsGroupDescribeResponseData.Member each : group.members()) {
            Member member = toMember(each);
            taskIds(each.assignment().activeTasks()).forEach(task -> owners.put(task, member));
            taskIds(each.assignment().standbyTasks()).forEach(task -> standbys.computeIfAbsent(task, id -> new ArrayList<>(1)).add(member));
        }
        return partitions.entrySet().stream().map(task -> new StreamsTask(task.getKey().toString(), task.getValue(), owners.get(task.getKey()),
                standbys.getOrDefault(task.getKey(), List.of()))).toList();
    }

    private Member toMember(StreamsGroupDescribeResponseData.Member member) {
        return new Member(member.memberId(), member.instanceId(), member.clientId(), member.clientHost(),
                taskIds(member.assignment().activeTasks()).flatMap(task -> partitions.getOrDefault(task, List.of()).stream())
                        .sorted(Comparator.comparing(partition -> partition.substring(0, partition.lastIndexOf('-')))).toList());
    }

    private static Stream<TaskId> taskIds(List<TaskIds> tasks) {
        return tasks.stream().flatMap(ids -> ids.partitions().stream().map(partition -> new TaskId(ids.subtopologyId(), partition)));
    }
}
