package org.milena.broker.operation.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.QueueStatus.Waiting;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PartitionDeliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PendingAcknowledgement;
import org.milena.broker.operation.group.QueueStatisticsMessages.AtLeader;
import org.milena.broker.operation.group.QueueStatisticsMessages.Key;
import org.milena.broker.operation.group.QueueStatisticsMessages.Queues;
import org.milena.broker.operation.group.ShareStatisticsMessages.Led;
import org.milena.broker.operation.group.ShareStatisticsMessages.Query;
import org.milena.broker.operation.group.ShareStatisticsMessages.Report;
import org.milena.broker.testing.PrivateMessages;
import org.milena.protocol.message.ShareGroupStatisticsRequestData;

/** Every field of ShareGroupStatistics survives serialization. */
class ShareStatisticsMessagesTest {

    private static <M extends ApiMessage> M reread(M message) {
        return PrivateMessages.reread(message, QueueStatisticsMessages.VERSION);
    }

    @Test
    void requestAndResponseAreReadAsWritten() {
        Query query = new Query(Set.of("Käufer", "주문"), 7);
        Report report = new Report(
                List.of(new Led("주문", new PartitionDeliveries("jobs", 12, 13, new Deliveries(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)))),
                List.of(new PendingAcknowledgement("Käufer", "bills", 1, 2, 3, 9, 5)));

        assertThat(ShareStatisticsMessages.query(reread(ShareStatisticsMessages.request(query)))).isEqualTo(query);
        assertThat(ShareStatisticsMessages.report(reread(ShareStatisticsMessages.response(report)))).isEqualTo(report);
    }

    @Test
    void version1AddsWaitingAndSkippedRecords() {
        TopicPartition jobs = new TopicPartition("jobs", 12);
        ShareGroupStatisticsRequestData request = reread(QueueStatisticsMessages.request(Set.of("주문"), Map.of(jobs, 7L)));
        Queues queues = new Queues(Map.of(new Key("주문", jobs), new AtLeader(new Waiting(1, 2, 3, 4, Instant.ofEpochMilli(5), 6), 7, true),
                new Key("idle", jobs), AtLeader.UNKNOWN), Map.of(new Key("주문", jobs), 8L));

        assertThat(ShareStatisticsMessages.query(request)).isEqualTo(new Query(Set.of("주문"), Query.NO_PRODUCER));
        assertThat(QueueStatisticsMessages.logStartOffsets(request)).isEqualTo(Map.of(jobs, 7L));
        assertThat(QueueStatisticsMessages.queues(reread(QueueStatisticsMessages.response(new Report(List.of(), List.of()), queues))))
                .isEqualTo(queues);
    }
}
