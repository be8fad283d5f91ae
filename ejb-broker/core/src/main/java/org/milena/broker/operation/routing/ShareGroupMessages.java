package org.milena.broker.operation.routing;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData.DescribeShareGroupOffsetsResponseGroup;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.Member;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.ShareGroupOperations;

/** Kafka's admin requests for share groups. Each method sends one request to a coordinator, and fails with the first error in the response. */
public final class ShareGroupMessages {

    /**
     * The position of a share group in a partition.
     *
     * @param lag -1 if the coordinator could not determine it
     */
    public record StartOffset(long offset, long lag) {
    }

    private static final Caller SERVER = new Caller("(server)", Caller.Origin.APPLICATION, null);

    private ShareGroupMessages() {
    }

    /** Runs as the server: the result only selects the request to send, which is then authorized and audited as usual. */
    public static CompletableFuture<Boolean> isShareGroup(RequestTarget coordinator, String group) {
        return coordinator.send(SERVER, describeRequest(group), ShareGroupDescribeResponseData.class).thenApply(response -> {
            ShareGroupDescribeResponseData.DescribedGroup found = response.groups().get(0);
            if (found.errorCode() == Errors.GROUP_ID_NOT_FOUND.code() || found.errorCode() == Errors.INVALID_GROUP_ID.code()) {
                return false;
            }
            Failures.check(found.errorCode(), found.errorMessage());
            return true;
        });
    }

    private static ShareGroupDescribeRequestData describeRequest(String group) {
        return new ShareGroupDescribeRequestData().setGroupIds(List.of(group));
    }

    public static CompletableFuture<GroupDescription> describe(RequestTarget coordinator, Caller caller, String group) {
        return coordinator.send(caller, describeRequest(group), ShareGroupDescribeResponseData.class).thenApply(response -> {
            ShareGroupDescribeResponseData.DescribedGroup found = response.groups().get(0);
            Failures.check(found.errorCode(), found.errorMessage());
            return new GroupDescription(group, ShareGroupOperations.TYPE, found.groupState(), found.assignorName(), found.members().stream()
                    .map(member -> new Member(member.memberId(), null, member.clientId(), member.clientHost(), assigned(member.assignment())))
                    .toList());
        });
    }

    private static List<String> assigned(ShareGroupDescribeResponseData.Assignment assignment) {
        return assignment.topicPartitions().stream().sorted(Comparator.comparing(ShareGroupDescribeResponseData.TopicPartitions::topicName))
                .flatMap(topic -> topic.partitions().stream().sorted().map(partition -> topic.topicName() + "-" + partition)).toList();
    }

    public static CompletableFuture<Map<TopicPartition, StartOffset>> startOffsets(RequestTarget coordinator, Caller caller, String group) {
        DescribeShareGroupOffsetsRequestData request = new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup().setGroupId(group).setTopics(null)));
        return coordinator.send(caller, request, DescribeShareGroupOffsetsResponseData.class).thenApply(response -> {
            DescribeShareGroupOffsetsResponseGroup found = response.groups().get(0);
            Failures.check(found.errorCode(), found.errorMessage());
            Map<TopicPartition, StartOffset> offsets = new HashMap<>();
            found.topics().forEach(topic -> topic.partitions().stream().filter(partition -> partition.startOffset() >= 0).forEach(partition ->
                    offsets.put(new TopicPartition(topic.topicName(), partition.partitionIndex()),
                            new StartOffset(partition.startOffset(), partition.lag()))));
            return offsets;
        });
    }

    /** Creates the group if it does not exist. */
    public static CompletableFuture<Void> alterOffsets(RequestTarget coordinator, Caller caller, String group, List<NewOffset> offsets) {
        AlterShareGroupOffsetsRequestData request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        offsets.stream().collect(Collectors.groupingBy(NewOffset::topic)).forEach((topic, partitions) -> request.topics().add(
                new AlterShareGroupOffsetsRequestTopic().setTopicName(topic).setPartitions(partitions.stream().map(each ->
                        new AlterShareGroupOffsetsRequestPartition().setPartitionIndex(each.partition()).setStartOffset(each.offset())).toList())));
        return coordinator.send(caller, request, AlterShareGroupOffsetsResponseData.class).thenAccept(response -> {
            Failures.check(response.errorCode(), response.errorMessage());
            response.responses().forEach(topic -> topic.partitions().forEach(each -> Failures.check(each.errorCode(), each.errorMessage())));
        });
    }

    public static CompletableFuture<Void> deleteOffsets(RequestTarget coordinator, Caller caller, String group, String topic) {
        DeleteShareGroupOffsetsRequestData request = new DeleteShareGroupOffsetsRequestData().setGroupId(group)
                .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName(topic)));
        return coordinator.send(caller, request, DeleteShareGroupOffsetsResponseData.class).thenAccept(response -> {
            Failures.check(response.errorCode(), response.errorMessage());
            response.responses().forEach(each -> Failures.check(each.errorCode(), each.errorMessage()));
        });
    }
}
