package org.milena.broker.operation.group;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.operation.QueueStatus.Waiting;
import org.milena.broker.operation.group.ShareStatisticsMessages.Report;
import org.milena.protocol.message.ShareGroupStatisticsRequestData;
import org.milena.protocol.message.ShareGroupStatisticsRequestData.LogStart;
import org.milena.protocol.message.ShareGroupStatisticsResponseData;
import org.milena.protocol.message.ShareGroupStatisticsResponseData.SkippedCount;
import org.milena.protocol.message.ShareGroupStatisticsResponseData.WaitingCounts;

/** Reads and writes what version 1 of ShareGroupStatistics adds to the messages of {@link ShareStatisticsMessages}. */
final class QueueStatisticsMessages {

    static final int VERSION = 1;

    /** A share-partition. */
    record Key(String group, TopicPartition partition) {
    }

    /** What a leader reports about a share-partition. */
    record AtLeader(Waiting waiting, int limit, boolean limitReached) {

        static final AtLeader UNKNOWN = new AtLeader(Waiting.NONE, -1, false);
    }

    /** What one broker reports as a leader, and the skipped offsets of the groups that it coordinates. */
    record Queues(Map<Key, AtLeader> led, Map<Key, Long> skipped) {
    }

    private QueueStatisticsMessages() {
    }

    static ShareGroupStatisticsRequestData request(Set<String> groups, Map<TopicPartition, Long> logStartOffsets) {
        return new ShareGroupStatisticsRequestData().setGroupIds(List.copyOf(groups)).setLogStarts(logStartOffsets.entrySet().stream().map(each ->
                new LogStart().setTopic(each.getKey().topic()).setPartition(each.getKey().partition()).setLogStartOffset(each.getValue())).toList());
    }

    static Map<TopicPartition, Long> logStartOffsets(ShareGroupStatisticsRequestData request) {
        return request.logStarts().stream()
                .collect(Collectors.toMap(each -> new TopicPartition(each.topic(), each.partition()), LogStart::logStartOffset));
    }

    static ShareGroupStatisticsResponseData response(Report report, Queues queues) {
        ShareGroupStatisticsResponseData response = ShareStatisticsMessages.response(report);
        queues.led().forEach((key, led) -> response.waiting().add(write(key, led)));
        queues.skipped().forEach((key, records) -> response.skipped().add(new SkippedCount().setGroupId(key.group())
                .setTopic(key.partition().topic()).setPartition(key.partition().partition()).setRecords(records)));
        return response;
    }

    private static WaitingCounts write(Key key, AtLeader led) {
        Waiting waiting = led.waiting();
        return new WaitingCounts().setGroupId(key.group()).setTopic(key.partition().topic()).setPartition(key.partition().partition())
                .setForTime(waiting.forTime()).setForKey(waiting.forKey()).setForMember(waiting.forMember())
                .setWithoutValidTime(waiting.withoutValidTime()).setSelectorFailures(waiting.selectorFailures())
                .setNextDueTimestamp(waiting.nextDue() == null ? -1L : waiting.nextDue().toEpochMilli())
                .setWaitingLimit(led.limit()).setLimitReached(led.limitReached());
    }

    static Queues queues(ShareGroupStatisticsResponseData response) {
        Queues queues = new Queues(new HashMap<>(), new HashMap<>());
        response.waiting().forEach(each -> queues.led().put(new Key(each.groupId(), new TopicPartition(each.topic(), each.partition())), read(each)));
        response.skipped().forEach(each ->
                queues.skipped().put(new Key(each.groupId(), new TopicPartition(each.topic(), each.partition())), each.records()));
        return queues;
    }

    private static AtLeader read(WaitingCounts counts) {
        Instant nextDue = counts.nextDueTimestamp() < 0 ? null : Instant.ofEpochMilli(counts.nextDueTimestamp());
        return new AtLeader(new Waiting(counts.forTime(), counts.forKey(), counts.forMember(), counts.withoutValidTime(), nextDue,
                counts.selectorFailures()), counts.waitingLimit(), counts.limitReached());
    }
}
