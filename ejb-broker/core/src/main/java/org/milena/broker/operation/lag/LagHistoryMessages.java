package org.milena.broker.operation.lag;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.milena.broker.api.operation.LagHistory.PendingOffset;
import org.milena.broker.api.operation.LagHistory.Stall;
import org.milena.broker.operation.lag.LagSeries.Point;
import org.milena.protocol.message.DescribeLagHistoryResponseData;
import org.milena.protocol.message.DescribeLagHistoryResponseData.GroupHistory;
import org.milena.protocol.message.DescribeLagHistoryResponseData.LagSample;
import org.milena.protocol.message.DescribeLagHistoryResponseData.PartitionStall;
import org.milena.protocol.message.DescribeLagHistoryResponseData.TransactionalOffset;

/** Reads and writes the messages of DescribeLagHistory. */
final class LagHistoryMessages {

    private LagHistoryMessages() {
    }

    static DescribeLagHistoryResponseData response(List<LagSeries> groups) {
        return new DescribeLagHistoryResponseData().setGroups(groups.stream().map(LagHistoryMessages::write).toList());
    }

    private static GroupHistory write(LagSeries series) {
        return new GroupHistory().setGroupId(series.group()).setTopics(series.topics())
                .setSamples(series.points().stream()
                        .map(point -> new LagSample().setTimestamp(point.timestamp()).setLags(Arrays.stream(point.lags()).boxed().toList())).toList())
                .setStalls(series.stalls().stream().map(stall -> new PartitionStall().setTopic(stall.topic()).setPartition(stall.partition())
                        .setOffset(stall.offset()).setDurationMs(stall.duration().toMillis())).toList())
                .setPendingOffsets(series.pending().stream().map(offset -> new TransactionalOffset().setTopic(offset.topic())
                        .setPartition(offset.partition()).setProducerId(offset.producerId())).toList());
    }

    static Stream<LagSeries> series(DescribeLagHistoryResponseData response) {
        return response.groups().stream().map(group -> new LagSeries(group.groupId(), group.topics(),
                group.samples().stream().map(each -> new Point(each.timestamp(), each.lags().stream().mapToLong(Long::longValue).toArray())).toList(),
                group.stalls().stream().map(each -> new Stall(each.topic(), each.partition(), each.offset(), Duration.ofMillis(each.durationMs())))
                        .toList(),
                group.pendingOffsets().stream().map(each -> new PendingOffset(each.topic(), each.partition(), each.producerId())).toList()));
    }
}
