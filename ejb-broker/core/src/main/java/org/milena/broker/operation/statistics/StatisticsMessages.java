package org.milena.broker.operation.statistics;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.TopicOperations.Follower;
import org.milena.broker.api.operation.TopicOperations.Retention;
import org.milena.broker.group.Group;
import org.milena.broker.group.GroupLag;
import org.milena.broker.group.GroupSummary.Readable;
import org.milena.broker.group.UnreadRecords;
import org.milena.protocol.message.GroupStatisticsResponseData;
import org.milena.protocol.message.GroupStatisticsResponseData.GroupFigures;
import org.milena.protocol.message.GroupStatisticsResponseData.TopicCount;
import org.milena.protocol.message.TopicStatisticsResponseData;
import org.milena.protocol.message.TopicStatisticsResponseData.FollowerLag;
import org.milena.protocol.message.TopicStatisticsResponseData.PartitionRange;
import org.milena.protocol.message.TopicStatisticsResponseData.TopicFigures;

/** Converts between the responses to TopicStatistics and GroupStatistics, and {@link TopicStatistics} and {@link GroupLag}. */
public final class StatisticsMessages {

    private StatisticsMessages() {
    }

    public static TopicStatisticsResponseData topicsResponse(Map<String, TopicStatistics> topics) {
        return new TopicStatisticsResponseData().setTopics(topics.entrySet().stream().map(each -> write(each.getKey(), each.getValue())).toList());
    }

    private static TopicFigures write(String name, TopicStatistics statistics) {
        Retention retention = statistics.retention();
        return new TopicFigures().setName(name).setBytes(statistics.bytes())
                .setRecordsPerSecond(statistics.rate().records()).setBytesPerSecond(statistics.rate().bytes())
                .setDelete(retention.delete()).setCompact(retention.compact()).setRetentionMs(retention.ms())
                .setRetentionBytes(retention.bytes()).setHeld(retention.held())
                .setBehind(statistics.laggingFollowers().stream()
                        .map(each -> new FollowerLag().setPartition(each.partition()).setBroker(each.broker()).setRecords(each.behind())).toList())
                .setPartitions(statistics.partitions().entrySet().stream().map(each -> new PartitionRange().setPartition(each.getKey())
                        .setStart(each.getValue().start()).setEnd(each.getValue().end())).toList());
    }

    static Map<String, TopicStatistics> readTopics(TopicStatisticsResponseData response) {
        return response.topics().stream().collect(Collectors.toMap(TopicFigures::name, topic -> new TopicStatistics(topic.bytes(),
                new TopicRates.Rate(topic.recordsPerSecond(), topic.bytesPerSecond()),
                new Retention(topic.delete(), topic.compact(), topic.retentionMs(), topic.retentionBytes(), topic.held()),
                topic.partitions().stream().collect(Collectors.toMap(PartitionRange::partition, each -> new Readable(each.start(), each.end()))),
                topic.behind().stream().map(each -> new Follower(each.partition(), each.broker(), each.records())).toList())));
    }

    public static GroupStatisticsResponseData groupsResponse(Collection<GroupLag> groups, boolean complete) {
        return new GroupStatisticsResponseData().setComplete(complete).setGroups(groups.stream().map(group -> new GroupFigures()
                .setName(group.groupId()).setType(group.type().name()).setState(group.state()).setMembers(group.members())
                .setAbsentMs(group.absentMs()).setStandingMs(group.unread().sinceCommitMs()).setTopics(write(group.lagByTopic()))
                .setMissed(write(group.unread().missedByTopic())).setUncommitted(write(group.unread().uncommittedByTopic()))
                .setUnavailable(List.copyOf(group.unread().unavailableTopics()))).toList());
    }

    private static List<TopicCount> write(Map<String, Long> byTopic) {
        return byTopic.entrySet().stream().map(topic -> new TopicCount().setName(topic.getKey()).setRecords(topic.getValue())).toList();
    }

    static List<GroupLag> readGroups(GroupStatisticsResponseData response) {
        return response.groups().stream().map(group -> {
            UnreadRecords unread = new UnreadRecords(read(group.topics()), read(group.missed()), group.standingMs(), read(group.uncommitted()),
                    Set.copyOf(group.unavailable()));
            return new GroupLag(group.name(), Group.Type.valueOf(group.type()), group.state(), group.members(), group.absentMs(), unread);
        }).toList();
    }

    private static Map<String, Long> read(List<TopicCount> counts) {
        return counts.stream().collect(Collectors.toMap(TopicCount::name, TopicCount::records));
    }
}
