package org.milena.broker.operation.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.QueueOverviews.Messages;
import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;
import org.milena.broker.api.operation.UnfinishedRecord.State;
import org.milena.broker.config.QueueOptions;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.group.ShareLoads.Load;
import org.milena.broker.operation.group.ShareLoads.Reports;
import org.milena.broker.operation.routing.FutureUtils;

/**
 * Counts the messages of one queue by their state, partition by partition. A small backlog is listed, which is exact. Of a large one, the offsets
 * give an upper bound, and the leader knows the messages that it has read. Thread-safe.
 *
 * @param reports never fails, and completes by the page's deadline
 */
record QueueCounter(CountingReads reads, CompletableFuture<Reports> reports, MetadataImage image, String group) {

    /** The messages of a plain share group. Without partitions, it is unknown where the group will start. */
    CompletableFuture<Messages> ofShareGroup(List<Progress> partitions) {
        return partitions.isEmpty() ? completedFuture(Messages.UNKNOWN) : sum(FutureUtils.mapAll(partitions, this::started));
    }

    /** The messages of a JMS queue or subscription, which consumes a partition without a start offset from its beginning. */
    CompletableFuture<Messages> ofDestination(TopicImage topic, List<Progress> partitions) {
        Map<Integer, Progress> started = partitions.stream().filter(each -> each.topic().equals(topic.name()) && each.offset() >= 0)
                .collect(Collectors.toMap(Progress::partition, each -> each));
        return sum(FutureUtils.mapAll(topic.partitions(), each -> started.containsKey(each.index()) ? started(started.get(each.index()))
                : notStarted(new PartitionName(topic.name(), each.index()))));
    }

    private static CompletableFuture<Messages> sum(CompletableFuture<List<Messages>> parts) {
        return parts.thenApply(all -> all.stream().reduce(Messages.NONE, Messages::plus));
    }

    private CompletableFuture<Messages> started(Progress partition) {
        long lag = partition.lag();
        if (lag <= 0) {
            return completedFuture(lag == 0 ? Messages.NONE : Messages.UNKNOWN);
        }
        CompletableFuture<Listing> listing = !reads.reserve(lag, 1) ? completedFuture(null)
                : reads.orElse(reads.unfinished(group, new PartitionName(partition.topic(), partition.partition())), null);
        return listing.thenCompose(listed -> listed != null && listed.nextOffset() < 0 ? completedFuture(count(listed.records()))
                : reports.thenApply(all -> bound(lag, all.of(group, partition.topic(), partition.partition()))));
    }

    private static Messages count(List<UnfinishedRecord> records) {
        long ready = records.stream().filter(record -> record.state() == State.AVAILABLE).count();
        long inFlight = records.stream().filter(record -> record.state() == State.ACQUIRED || record.state() == State.IN_TRANSACTION).count();
        return new Messages(records.size(), inFlight, records.size() - ready - inFlight, true, true);
    }

    private Messages bound(long lag, Load load) {
        return new Messages(lag, load.inFlight(), load.waiting(), false, load.waiting() >= 0 && !mayWaitUnread());
    }

    /** Whether a message can wait although no leader has read it yet. */
    private boolean mayWaitUnread() {
        return Stream.of(QueueOptions.DELAYED_DELIVERY, QueueOptions.KEY_ORDER)
                .anyMatch(option -> Boolean.parseBoolean(JmsRequests.groupConfig(image, group, option)));
    }

    private CompletableFuture<Messages> notStarted(PartitionName partition) {
        return reads.orElse(reads.sources().records().offsets(CountingReads.SERVER, partition.topic(), partition.partition()), null)
                .thenCompose(range -> range == null ? completedFuture(Messages.UNKNOWN) : unread(partition, range.end() - range.first()));
    }

    /** Which of these messages wait is known only once the group has a start offset. */
    private CompletableFuture<Messages> unread(PartitionName partition, long offsets) {
        if (offsets <= 0) {
            return completedFuture(Messages.NONE);
        }
        CompletableFuture<Integer> committed = reads.reserve(offsets, 1) ? reads.orElse(reads.committed(partition), -1) : completedFuture(-1);
        return committed.thenApply(records -> new Messages(records < 0 ? offsets : records, 0, 0, records >= 0, records == 0));
    }
}
