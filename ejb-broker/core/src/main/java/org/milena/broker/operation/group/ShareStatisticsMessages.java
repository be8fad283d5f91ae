package org.milena.broker.operation.group;

import java.util.List;
import java.util.Set;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PartitionDeliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PendingAcknowledgement;
import org.milena.protocol.message.ShareGroupStatisticsRequestData;
import org.milena.protocol.message.ShareGroupStatisticsResponseData;
import org.milena.protocol.message.ShareGroupStatisticsResponseData.DeliveryCounts;
import org.milena.protocol.message.ShareGroupStatisticsResponseData.PendingRecords;

/** Reads and writes the messages of ShareGroupStatistics. */
final class ShareStatisticsMessages {

    /** Selects everything about some groups, and the pending acknowledgements of one producer in any group. */
    record Query(Set<String> groups, long producerId) {

        static final long NO_PRODUCER = -1;
    }

    /** A share-partition that the responding broker leads. */
    record Led(String group, PartitionDeliveries partition) {
    }

    /** The response of one broker. */
    record Report(List<Led> partitions, List<PendingAcknowledgement> pending) {
    }

    private ShareStatisticsMessages() {
    }

    static ShareGroupStatisticsRequestData request(Query query) {
        return new ShareGroupStatisticsRequestData().setGroupIds(List.copyOf(query.groups())).setOfProducerId(query.producerId());
    }

    static Query query(ShareGroupStatisticsRequestData request) {
        return new Query(Set.copyOf(request.groupIds()), request.ofProducerId());
    }

    /** Sets the fields that all versions have. */
    static ShareGroupStatisticsResponseData response(Report report) {
        return new ShareGroupStatisticsResponseData().setPartitions(report.partitions().stream().map(ShareStatisticsMessages::write).toList())
                .setPendingAcknowledgements(report.pending().stream().map(each -> new PendingRecords().setGroupId(each.group())
                        .setTopic(each.topic()).setPartition(each.partition()).setProducerId(each.producerId()).setFirstOffset(each.firstOffset())
                        .setLastOffset(each.lastOffset()).setRecords(each.records())).toList());
    }

    private static DeliveryCounts write(Led led) {
        PartitionDeliveries partition = led.partition();
        Deliveries counts = partition.deliveries();
        return new DeliveryCounts().setGroupId(led.group()).setTopic(partition.topic()).setPartition(partition.partition())
                .setLockLimit(partition.lockLimit()).setAcquired(counts.acquired()).setInTransaction(counts.inTransaction())
                .setAwaitingRedelivery(counts.awaitingRedelivery()).setAwaitingDeadLetter(counts.awaitingDeadLetter())
                .setAccepted(counts.accepted()).setReleased(counts.released()).setRejected(counts.rejected())
                .setLockTimeouts(counts.lockTimeouts()).setRedeliveries(counts.redeliveries())
                .setExhausted(counts.exhausted()).setDeadLetters(counts.deadLetters());
    }

    static Report report(ShareGroupStatisticsResponseData response) {
        return new Report(response.partitions().stream().map(ShareStatisticsMessages::led).toList(),
                response.pendingAcknowledgements().stream().map(each -> new PendingAcknowledgement(each.groupId(), each.topic(), each.partition(),
                        each.producerId(), each.firstOffset(), each.lastOffset(), each.records())).toList());
    }

    private static Led led(DeliveryCounts each) {
        Deliveries counts = new Deliveries(each.acquired(), each.inTransaction(), each.awaitingRedelivery(), each.awaitingDeadLetter(),
                each.accepted(), each.released(), each.rejected(), each.lockTimeouts(), each.redeliveries(), each.exhausted(), each.deadLetters());
        return new Led(each.groupId(), new PartitionDeliveries(each.topic(), each.partition(), each.lockLimit(), counts));
    }
}
