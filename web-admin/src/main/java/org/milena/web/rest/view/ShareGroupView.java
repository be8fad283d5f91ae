package org.milena.web.rest.view;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.GroupOperations.GroupDescription;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.QueueStatus;
import org.milena.broker.api.operation.QueueStatus.PartitionQueue;
import org.milena.broker.api.operation.QueueStatus.Waiting;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PartitionDeliveries;
import org.milena.broker.api.operation.ShareGroupOperations.Status;
import org.milena.web.rest.view.GroupView.GroupMember;

/**
 * One share group with its members and the state of its records.
 *
 * @param lag     the sum over the partitions whose lag is known
 * @param skipped the sum over the partitions for which it is known
 * @param lagComplete false if the lag and the other sums lack a partition
 * @param waitingComplete false if the leader of a partition with unfinished records has not reported which of them wait
 */
public record ShareGroupView(String name, String state, long lag, ShareDeliveries deliveries, List<GroupMember> members,
                             List<SharePartition> partitions, List<ShareAcknowledgement> pendingAcknowledgements, ShareWaiting waiting,
                             long skipped, boolean lagComplete, boolean waitingComplete) {

    /** Numbers of records, as described by {@link Waiting}. */
    public record ShareWaiting(long forTime, long forKey, long forMember, long withoutValidTime, Instant nextDue, long selectorFailures) {

        static ShareWaiting of(Waiting counts) {
            return new ShareWaiting(counts.forTime(), counts.forKey(), counts.forMember(), counts.withoutValidTime(), counts.nextDue(),
                    counts.selectorFailures());
        }
    }

    /** Numbers of records, as described by {@link Deliveries}. */
    public record ShareDeliveries(long acquired, long inTransaction, long awaitingRedelivery, long awaitingDeadLetter, long accepted, long released,
                                  long rejected, long lockTimeouts, long redeliveries, long deliveryLimitReached, long deadLetters) {

        static ShareDeliveries of(Deliveries counts) {
            return new ShareDeliveries(counts.acquired(), counts.inTransaction(), counts.awaitingRedelivery(), counts.awaitingDeadLetter(),
                    counts.accepted(), counts.released(), counts.rejected(), counts.lockTimeouts(), counts.redeliveries(), counts.exhausted(),
                    counts.deadLetters());
        }
    }

    /**
     * A partition for which the group has a start offset. Unknown values are null.
     *
     * @param lagMs the age of the oldest unfinished record; 0 if there is none
     */
    public record SharePartition(String topic, int partition, long startOffset, Long endOffset, Long lag, Long lagMs, ShareDeliveries deliveries,
                                 ShareWaiting waiting, Integer waitingLimit, boolean waitingLimitReached, Long skipped) {

        static SharePartition of(Progress progress, Deliveries counts, PartitionQueue queue) {
            return new SharePartition(progress.topic(), progress.partition(), progress.offset(), ViewNumbers.orNull(progress.end()),
                    ViewNumbers.orNull(progress.lag()), progress.age() == null ? null : (Long) progress.age().toMillis(), ShareDeliveries.of(counts),
                    ShareWaiting.of(queue.waiting()), ViewNumbers.orNull(queue.limit()), queue.limitReached(), ViewNumbers.orNull(queue.skipped()));
        }
    }

    /** The records of one partition that an unfinished transaction has acknowledged. */
    public record ShareAcknowledgement(String topic, int partition, long producerId, long firstOffset, long lastOffset, long records) {
    }

    /** @param all includes the partitions without a start offset */
    public static ShareGroupView of(GroupDescription group, List<Progress> all, Status status, QueueStatus queue) {
        List<Progress> progress = all.stream().filter(each -> each.offset() >= 0).toList();
        Map<PartitionName, PartitionQueue> queues = queue.partitions().stream()
                .collect(Collectors.toMap(each -> new PartitionName(each.topic(), each.partition()), Function.identity()));
        Map<PartitionName, Deliveries> deliveries = status.partitions().stream()
                .collect(Collectors.toMap(each -> new PartitionName(each.topic(), each.partition()), PartitionDeliveries::deliveries));
        List<SharePartition> partitions = progress.stream().map(each -> SharePartition.of(each,
                deliveries.getOrDefault(new PartitionName(each.topic(), each.partition()), Deliveries.NONE),
                queues.getOrDefault(new PartitionName(each.topic(), each.partition()),
                        new PartitionQueue(each.topic(), each.partition(), Waiting.NONE, -1, false, -1)))).toList();
        boolean lagComplete = !all.isEmpty() && all.stream().allMatch(each -> each.lag() >= 0);
        return new ShareGroupView(group.name(), group.state(), progress.stream().mapToLong(each -> Math.max(0, each.lag())).sum(),
                ShareDeliveries.of(status.total()), group.members().stream().map(GroupMember::of).toList(), partitions,
                status.pending().stream().map(each -> new ShareAcknowledgement(each.topic(), each.partition(), each.producerId(), each.firstOffset(),
                        each.lastOffset(), each.records())).toList(),
                ShareWaiting.of(queue.waiting()), queue.skipped(), lagComplete, partitions.stream().allMatch(ShareGroupView::knowsWaiting));
    }

    private static boolean knowsWaiting(SharePartition partition) {
        boolean isFinished = partition.lag() != null && partition.lag() == 0;
        return isFinished || partition.waitingLimit() != null;
    }
}
