package org.milena.broker.operation.group;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.CommittedOffset;
import org.milena.broker.operation.routing.CoordinatorClient;
import org.milena.broker.operation.routing.Failures;

/**
 * Commits and fetches the offsets of a group without joining it, as a consumer with manual partition assignment does. Sends OffsetCommit and
 * OffsetFetch.
 */
final class CommittedOffsetRequests {

    private final CoordinatorClient coordinators;

    CommittedOffsetRequests(CoordinatorClient coordinators) {
        this.coordinators = coordinators;
    }

    /**
     * Commits the offsets with unlimited retention, which Kafka's current clients do not request. Otherwise, the offsets of a group without members
     * would expire, by default after a week.
     */
    CompletionStage<Void> commit(Caller caller, String group, List<CommittedOffset> offsets) {
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(group).setRetentionTimeMs(Long.MAX_VALUE);
        offsets.stream().collect(Collectors.groupingBy(CommittedOffset::topic)).forEach((topic, partitions) -> request.topics().add(
                new OffsetCommitRequestTopic().setName(topic)
                .setPartitions(partitions.stream().map(CommittedOffsetRequests::toRequestPartition).toList())));
        return Failures.wrap("Offsets of group " + group + " can't be committed", () -> coordinators.call(coordinator ->
                coordinator.send(caller, request, OffsetCommitResponseData.class).thenAccept(response -> response.topics().forEach(topic ->
                        topic.partitions().forEach(partition -> Failures.check(partition.errorCode(), null))))));
    }

    private static OffsetCommitRequestPartition toRequestPartition(CommittedOffset offset) {
        return new OffsetCommitRequestPartition().setPartitionIndex(offset.partition()).setCommittedOffset(offset.offset())
                .setCommittedMetadata(offset.metadata());
    }

    CompletionStage<List<CommittedOffset>> fetch(Caller caller, String group) {
        OffsetFetchRequestData request = new OffsetFetchRequestData()
                .setGroups(List.of(new OffsetFetchRequestGroup().setGroupId(group).setTopics(null)));
        return Failures.wrap("Offsets of group " + group + " can't be read", () -> coordinators.call(coordinator ->
                coordinator.send(caller, request, OffsetFetchResponseData.class).thenApply(response -> {
                    Failures.check(response.groups().get(0).errorCode(), null);
                    return response.groups().get(0).topics().stream().flatMap(topic -> topic.partitions().stream()
                            .filter(partition -> partition.committedOffset() >= 0)
                            .map(partition -> new CommittedOffset(topic.name(), partition.partitionIndex(), partition.committedOffset(),
                                    partition.metadata())))
                            .sorted(Comparator.comparing(CommittedOffset::topic).thenComparing(CommittedOffset::partition)).toList();
                })));
    }
}
