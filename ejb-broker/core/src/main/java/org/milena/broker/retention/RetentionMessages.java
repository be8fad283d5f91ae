package org.milena.broker.retention;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.milena.broker.api.operation.RetentionStatus;
import org.milena.broker.api.operation.RetentionStatus.Hold;
import org.milena.broker.api.operation.RetentionStatus.PartitionCounts;
import org.milena.broker.api.operation.RetentionStatus.Skipped;
import org.milena.broker.group.GroupPositions.PartitionId;
import org.milena.broker.log.DeletionHistory;
import org.milena.broker.log.DeletionHistory.MissedFetch;
import org.milena.broker.log.DeletionHistory.Move;
import org.milena.protocol.message.DescribeRetentionResponseData;
import org.milena.protocol.message.DescribeRetentionResponseData.GroupHold;
import org.milena.protocol.message.DescribeRetentionResponseData.GroupSkip;
import org.milena.protocol.message.RetentionOffsetsRequestData;
import org.milena.protocol.message.RetentionOffsetsRequestData.WantedGroup;
import org.milena.protocol.message.RetentionOffsetsRequestData.WantedPartition;
import org.milena.protocol.message.RetentionOffsetsResponseData;
import org.milena.protocol.message.RetentionOffsetsResponseData.FetchBelowStart;
import org.milena.protocol.message.RetentionOffsetsResponseData.GroupOffsets;
import org.milena.protocol.message.RetentionOffsetsResponseData.GroupPosition;
import org.milena.protocol.message.RetentionOffsetsResponseData.PartitionDeletions;
import org.milena.protocol.message.RetentionOffsetsResponseData.StartMove;

/** Reads and writes the messages of RetentionOffsets and DescribeRetention. */
public final class RetentionMessages {

    private RetentionMessages() {
    }

    static RetentionOffsetsRequestData request(Map<String, Set<Uuid>> groups, Collection<TopicPartition> partitions) {
        return new RetentionOffsetsRequestData()
                .setGroups(groups.entrySet().stream()
                        .map(group -> new WantedGroup().setGroupId(group.getKey()).setTopicIds(List.copyOf(group.getValue()))).toList())
                .setPartitions(partitions.stream().map(each -> new WantedPartition().setTopic(each.topic()).setPartition(each.partition())).toList());
    }

    static List<TopicPartition> wantedPartitions(RetentionOffsetsRequestData request) {
        return request.partitions().stream().map(each -> new TopicPartition(each.topic(), each.partition())).toList();
    }

    static RetentionOffsetsResponseData response(Map<String, Map<PartitionId, Long>> groups, Map<TopicPartition, DeletionHistory> deletions) {
        RetentionOffsetsResponseData response = new RetentionOffsetsResponseData();
        groups.forEach((group, positions) -> response.groups().add(new GroupOffsets().setGroupId(group)
                .setPositions(positions.entrySet().stream().map(each -> new GroupPosition().setTopicId(each.getKey().topicId())
                        .setPartition(each.getKey().partition()).setOffset(each.getValue())).toList())));
        deletions.forEach((partition, history) -> response.deletions().add(write(partition, history)));
        return response;
    }

    private static PartitionDeletions write(TopicPartition partition, DeletionHistory history) {
        return new PartitionDeletions().setTopic(partition.topic()).setPartition(partition.partition())
                .setMoves(history.moves().stream().map(move -> new StartMove().setTimestamp(move.timestamp()).setLogStartOffset(move.oldStart()))
                        .toList())
                .setMissedFetches(history.missedFetches().stream()
                        .map(fetch -> new FetchBelowStart().setOffset(fetch.offset()).setLogStartOffset(fetch.logStartOffset())).toList());
    }

    static Map<String, Map<PartitionId, Long>> positions(RetentionOffsetsResponseData response) {
        return response.groups().stream().collect(Collectors.toMap(GroupOffsets::groupId, group -> group.positions().stream()
                .collect(Collectors.toMap(each -> new PartitionId(each.topicId(), each.partition()), GroupPosition::offset))));
    }

    static Map<TopicPartition, DeletionHistory> deletions(RetentionOffsetsResponseData response) {
        return response.deletions().stream().collect(Collectors.toMap(each -> new TopicPartition(each.topic(), each.partition()),
                each -> new DeletionHistory(each.moves().stream().map(move -> new Move(move.timestamp(), move.logStartOffset())).toList(),
                        each.missedFetches().stream().map(fetch -> new MissedFetch(fetch.offset(), fetch.logStartOffset())).toList())));
    }

    public static DescribeRetentionResponseData response(RetentionStatus status) {
        return new DescribeRetentionResponseData().setHolds(status.holds().stream().map(RetentionMessages::write).toList())
                .setSkipped(status.skipped().stream().map(each -> new GroupSkip().setTopic(each.topic()).setGroupId(each.group())
                        .setRecords(each.records()).setTimestamp(each.latest().toEpochMilli())).toList());
    }

    private static GroupHold write(Hold hold) {
        PartitionCounts counts = hold.partitions();
        return new GroupHold().setTopic(hold.topic()).setGroupId(hold.group()).setRecords(hold.records()).setBytes(hold.bytes())
                .setLargestPartitionBytes(hold.largestPartitionBytes()).setMaxBytes(hold.maxBytes())
                .setTimestamp(hold.oldest() == null ? -1 : hold.oldest().toEpochMilli()).setPartitions(counts.total()).setAtLimit(counts.atLimit())
                .setOverdue(counts.overdue()).setWithoutOffset(counts.withoutOffset()).setUnknown(counts.unknown());
    }

    public static RetentionStatus status(DescribeRetentionResponseData response) {
        List<Skipped> skipped = response.skipped().stream()
                .map(each -> new Skipped(each.topic(), each.groupId(), each.records(), Instant.ofEpochMilli(each.timestamp()))).toList();
        return new RetentionStatus(response.holds().stream().map(RetentionMessages::hold).toList(), skipped, List.of());
    }

    private static Hold hold(GroupHold each) {
        Instant oldest = each.timestamp() < 0 ? null : Instant.ofEpochMilli(each.timestamp());
        PartitionCounts counts = new PartitionCounts(each.partitions(), each.atLimit(), each.overdue(), each.withoutOffset(), each.unknown());
        return new Hold(each.topic(), each.groupId(), each.records(), each.bytes(), each.largestPartitionBytes(), each.maxBytes(), oldest, counts);
    }
}
