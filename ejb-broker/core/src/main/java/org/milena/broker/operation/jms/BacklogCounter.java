package org.milena.broker.operation.jms;

import static java.util.concurrent.CompletableFuture.completedFuture;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.GroupOperations.PartitionName;
import org.milena.broker.api.operation.JmsOperations.Backlog;
import org.milena.broker.api.operation.UnfinishedRecord;
import org.milena.broker.api.operation.UnfinishedRecord.Listing;
import org.milena.broker.api.operation.UnfinishedRecord.State;
import org.milena.broker.group.GroupLag;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.group.ShareStatistics.Load;
import org.milena.broker.operation.routing.FutureUtils;

/**
 * Counts the backlogs on one page of destinations. Offsets give only an upper bound, because transaction markers and aborted messages have offsets
 * too. A small backlog is therefore counted record by record, as far as the page's budget of reads and its time allow. Thread-safe.
 */
final class BacklogCounter {

    private final CountingReads reads;
    private final ToLongFunction<TopicImage> offsetsInLog;
    private final Map<String, Load> loads;

    /**
     * @param offsetsInLog returns -1 while a partition is unavailable
     * @param loads        what the leaders report, by group
     */
    BacklogCounter(CountingReads reads, ToLongFunction<TopicImage> offsetsInLog, Map<String, Load> loads) {
        this.reads = reads;
        this.offsetsInLog = offsetsInLog;
        this.loads = loads;
    }

    /** The backlog of a topic that no group has begun to consume: all its committed records. */
    CompletableFuture<Backlog> withoutGroup(TopicImage topic) {
        long offsets = offsetsInLog.applyAsLong(topic);
        return offsets < 0 ? completedFuture(Backlog.UNKNOWN) : refine(topic, new Backlog(offsets, false, -1, 0), this::countLog);
    }

    CompletableFuture<Backlog> of(TopicImage topic, GroupLag group) {
        long offsets = offsetsInLog.applyAsLong(topic);
        Long lag = group.lagByTopic().get(topic.name());
        if (offsets < 0 || lag == null) {
            return withoutGroup(topic);
        }
        Load load = loads.getOrDefault(group.groupId(), new Load(-1, -1));
        return startedPartitions(topic, group.groupId()).thenCompose(started -> {
            if (started == null) {
                return completedFuture(Backlog.UNKNOWN);
            }
            // The lag omits a partition that was added after the last receiver had started.
            long bound = started.size() < topic.partitions().size() ? offsets : lag;
            return refine(topic, new Backlog(bound, false, load.delayed(), load.inFlight()), partition -> !started.contains(partition.partition())
                    ? countLog(partition)
                    : reads.unfinished(group.groupId(), partition).thenApply(BacklogCounter::count));
        });
    }

    /** The partitions in which a group with a lag has a start offset; null if the coordinator is unavailable. */
    private CompletableFuture<List<Integer>> startedPartitions(TopicImage topic, String group) {
        return topic.partitions().size() == 1 ? completedFuture(List.of(0))
                : reads.orElse(reads.sources().groups().progress(CountingReads.SERVER, group).thenApply(all -> all.stream()
                        .filter(each -> each.topic().equals(topic.name())).map(GroupOperations.Progress::partition).toList()), null);
    }

    /** @param count returns {@link Backlog#UNKNOWN} if one read does not cover the partition */
    private CompletableFuture<Backlog> refine(TopicImage topic, Backlog bound, Function<PartitionName, CompletionStage<Backlog>> count) {
        if (bound.messages() == 0) {
            return completedFuture(Backlog.EMPTY);
        }
        if (!reads.reserve(bound.messages(), topic.partitions().size())) {
            return completedFuture(bound);
        }
        return reads.orElse(FutureUtils
                .mapAll(topic.partitions(), each -> count.apply(new PartitionName(topic.name(), each.index())).toCompletableFuture())
                .thenApply(parts -> parts.stream().allMatch(Backlog::exact) ? parts.stream().reduce(Backlog.EMPTY, BacklogCounter::sum) : bound),
                bound);
    }

    private static Backlog sum(Backlog first, Backlog second) {
        return new Backlog(first.messages() + second.messages(), true,
                Math.min(first.delayed(), second.delayed()) < 0 ? -1 : first.delayed() + second.delayed(), first.inDelivery() + second.inDelivery());
    }

    private static Backlog count(Listing listing) {
        return listing.nextOffset() >= 0 ? Backlog.UNKNOWN : new Backlog(listing.records().size(), true,
                count(listing, record -> record.due() != null || record.state() == State.INVALID_TIME),
                count(listing, record -> record.state() == State.ACQUIRED || record.state() == State.IN_TRANSACTION));
    }

    private static long count(Listing listing, Predicate<UnfinishedRecord> condition) {
        return listing.records().stream().filter(condition).count();
    }

    private CompletionStage<Backlog> countLog(PartitionName name) {
        return reads.committed(name).thenApply(records -> switch (records) {
            case -1 -> Backlog.UNKNOWN;
            case 0 -> Backlog.EMPTY;
            default -> new Backlog(records, true, -1, 0);
        });
    }
}
