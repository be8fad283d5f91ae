package org.milena.broker.operation.group;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.api.operation.GroupOperations.Progress;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.QueueStatus;
import org.milena.broker.api.operation.QueueStatus.PartitionQueue;
import org.milena.broker.api.operation.QueueStatus.Waiting;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PartitionDeliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PendingAcknowledgement;
import org.milena.broker.api.operation.ShareGroupOperations.Status;
import org.milena.broker.group.ShareProgress;
import org.milena.broker.group.ShareProgress.Pending;
import org.milena.broker.group.share.state.ShareStateFigures;
import org.milena.broker.operation.group.QueueStatisticsMessages.AtLeader;
import org.milena.broker.operation.group.QueueStatisticsMessages.Key;
import org.milena.broker.operation.group.QueueStatisticsMessages.Queues;
import org.milena.broker.operation.group.ShareStatisticsMessages.Led;
import org.milena.broker.operation.group.ShareStatisticsMessages.Query;
import org.milena.broker.operation.group.ShareStatisticsMessages.Report;
import org.milena.broker.operation.overview.CoordinatedShareGroups;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.share.SharePartitionStatistics;
import org.milena.broker.share.WaitingStatistics;
import org.milena.protocol.message.ShareGroupStatisticsRequestData;
import org.milena.protocol.message.ShareGroupStatisticsResponseData;

/**
 * Collects the deliveries and waiting records of share groups from all partition leaders, and their pending acknowledgements and skipped offsets
 * from all coordinators.
 */
public final class ShareStatistics {

    private static final Comparator<PartitionDeliveries> BY_PARTITION =
            Comparator.comparing(PartitionDeliveries::topic).thenComparingInt(PartitionDeliveries::partition);
    private static final Comparator<PendingAcknowledgement> BY_OFFSET = Comparator.comparing(PendingAcknowledgement::group)
            .thenComparing(PendingAcknowledgement::topic).thenComparingInt(PendingAcknowledgement::partition)
            .thenComparingLong(PendingAcknowledgement::firstOffset);

    private final Supplier<List<SharePartitionStatistics>> led;
    private final CoordinatedShareGroups coordinated;
    private final PeerStatistics cluster;

    public ShareStatistics(Supplier<List<SharePartitionStatistics>> led, CoordinatedShareGroups coordinated, PeerStatistics cluster) {
        this.led = led;
        this.coordinated = coordinated;
        this.cluster = cluster;
    }

    CompletableFuture<List<Status>> status(List<String> groups, NameLimits limits) {
        Query query = new Query(groups.stream().filter(limits.groups()).collect(Collectors.toSet()), Query.NO_PRODUCER);
        CompletableFuture<List<Report>> requested = query.groups().isEmpty() ? CompletableFuture.completedFuture(List.of()) : collect(query);
        return requested.thenApply(reports -> {
            Map<String, List<PendingAcknowledgement>> pending =
                    pending(reports, limits).collect(Collectors.groupingBy(PendingAcknowledgement::group));
            Map<String, List<PartitionDeliveries>> partitions = reports.stream().flatMap(report -> report.partitions().stream())
                    .filter(each -> limits.topics().test(each.partition().topic()))
                    .collect(Collectors.groupingBy(Led::group, Collectors.mapping(Led::partition, Collectors.toList())));
            return groups.stream().map(group -> new Status(group, onceEach(partitions.getOrDefault(group, List.of())),
                    pending.getOrDefault(group, List.of()))).toList();
        });
    }

    /** During a leader change, both leaders may report a partition. */
    private static List<PartitionDeliveries> onceEach(List<PartitionDeliveries> reported) {
        Set<PartitionDeliveries> sorted = new TreeSet<>(BY_PARTITION);
        sorted.addAll(reported);
        return List.copyOf(sorted);
    }

    CompletableFuture<List<PendingAcknowledgement>> pending(long producerId, NameLimits limits) {
        return collect(new Query(Set.of(), producerId)).thenApply(reports -> pending(reports, limits).toList());
    }

    private static Stream<PendingAcknowledgement> pending(List<Report> reports, NameLimits limits) {
        return reports.stream().flatMap(report -> report.pending().stream()).distinct()
                .filter(each -> limits.groups().test(each.group()) && limits.topics().test(each.topic())).sorted(BY_OFFSET);
    }

    private CompletableFuture<List<Report>> collect(Query query) {
        return local(query).thenCombine(cluster.sendToAll(ShareStatisticsMessages.request(query), 0, ShareGroupStatisticsResponseData.class),
                (here, responses) -> Stream.concat(Stream.of(here), responses.stream().map(ShareStatisticsMessages::report)).toList());
    }

    /** The responses of all brokers in version 1, this one's first. */
    CompletableFuture<List<ShareGroupStatisticsResponseData>> collectQueues(Set<String> groups, Map<TopicPartition, Long> logStartOffsets) {
        ShareGroupStatisticsRequestData request = QueueStatisticsMessages.request(groups, logStartOffsets);
        return respond(request, QueueStatisticsMessages.VERSION).thenCombine(
                cluster.sendToAll(request, QueueStatisticsMessages.VERSION, ShareGroupStatisticsResponseData.class),
                (here, others) -> Stream.concat(Stream.of(here), others.stream()).toList());
    }

    /** This broker's response to ShareGroupStatistics. */
    public CompletableFuture<ShareGroupStatisticsResponseData> respond(ShareGroupStatisticsRequestData request, int version) {
        Query query = ShareStatisticsMessages.query(request);
        if (version < QueueStatisticsMessages.VERSION) {
            return local(query).thenApply(ShareStatisticsMessages::response);
        }
        return coordinated.all().thenApply(groups -> QueueStatisticsMessages.response(report(query, groups),
                queues(query.groups(), QueueStatisticsMessages.logStartOffsets(request), groups)));
    }

    /**
     * Must not be called while a broker runs release 0.3.
     *
     * @param partitions the group's progress as the caller may see it. The coordinator needs their log start offsets to count skipped offsets
     */
    CompletableFuture<QueueStatus> queueStatus(String group, List<Progress> partitions) {
        Map<TopicPartition, Long> logStartOffsets = partitions.stream().filter(each -> each.start() >= 0)
                .collect(Collectors.toMap(each -> new TopicPartition(each.topic(), each.partition()), Progress::start));
        return collectQueues(Set.of(group), logStartOffsets).thenApply(responses -> {
            Queues all = new Queues(new HashMap<>(), new HashMap<>());
            responses.stream().map(QueueStatisticsMessages::queues).forEach(reported -> {
                all.led().putAll(reported.led());
                all.skipped().putAll(reported.skipped());
            });
            return new QueueStatus(partitions.stream().map(each -> {
                Key key = new Key(group, new TopicPartition(each.topic(), each.partition()));
                AtLeader leader = all.led().getOrDefault(key, AtLeader.UNKNOWN);
                return new PartitionQueue(each.topic(), each.partition(), leader.waiting(), leader.limit(), leader.limitReached(),
                        all.skipped().getOrDefault(key, -1L));
            }).toList());
        });
    }

    /**
     * The records of a group that its partitions' leaders know of.
     *
     * @param delayed  waiting for their delivery time or the end of a backoff
     * @param inFlight locked by a member or a transaction
     */
    public record Load(long delayed, long inFlight) {
    }

    /** Sends one request to each broker, which must not run release 0.3. Omits a group that no leader has loaded. */
    public CompletableFuture<Map<String, Load>> loads(Set<String> groups) {
        if (groups.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        return collectQueues(groups, Map.of()).thenApply(responses -> {
            Map<Key, Load> byPartition = new HashMap<>(); // during a leader change, both leaders may report a partition
            responses.stream().forEach(response -> {
                Map<Key, AtLeader> waiting = QueueStatisticsMessages.queues(response).led();
                for (Led each : ShareStatisticsMessages.report(response).partitions()) {
                    Key key = new Key(each.group(), new TopicPartition(each.partition().topic(), each.partition().partition()));
                    byPartition.put(key,
                            new Load(waiting.getOrDefault(key, AtLeader.UNKNOWN).waiting().forTime(), each.partition().deliveries().inFlight()));
                }
            });
            return byPartition.entrySet().stream().collect(Collectors.toMap(each -> each.getKey().group(), Map.Entry::getValue,
                    (first, second) -> new Load(first.delayed() + second.delayed(), first.inFlight() + second.inFlight())));
        });
    }

    private Queues queues(Set<String> wanted, Map<TopicPartition, Long> logStartOffsets, List<ShareProgress> groups) {
        Queues queues = new Queues(new HashMap<>(), new HashMap<>());
        led.get().stream().filter(each -> wanted.contains(each.groupId()))
                .forEach(each -> queues.led().put(new Key(each.groupId(), each.partition()), atLeader(each.waiting())));
        groups.stream().filter(group -> wanted.contains(group.groupId())).forEach(group -> group.positions().stream()
                .filter(each -> logStartOffsets.containsKey(each.partition())).forEach(each -> queues.skipped().put(
                        new Key(group.groupId(), each.partition()), ShareStateFigures.skipped(each.state(), logStartOffsets.get(each.partition())))));
        return queues;
    }

    private static AtLeader atLeader(WaitingStatistics each) {
        return new AtLeader(new Waiting(each.forTime(), each.forKey(), each.forMember(), each.withoutValidTime(),
                each.nextDueMs() < 0 ? null : Instant.ofEpochMilli(each.nextDueMs()), each.selectorFailures()), each.limit(), each.limitReached());
    }

    private CompletableFuture<Report> local(Query query) {
        return coordinated.all().thenApply(groups -> report(query, groups));
    }

    private Report report(Query query, List<ShareProgress> groups) {
        return new Report(
                led.get().stream().filter(partition -> query.groups().contains(partition.groupId())).map(ShareStatistics::led).toList(),
                groups.stream().flatMap(group -> pendingOf(group).stream())
                        .filter(each -> query.groups().contains(each.group()) || each.producerId() == query.producerId()).toList());
    }

    private static Led led(SharePartitionStatistics each) {
        return new Led(each.groupId(), new PartitionDeliveries(each.partition().topic(), each.partition().partition(), each.lockLimit(),
                new Deliveries(each.acquired(), each.pending(), each.awaitingRedelivery(), each.awaitingDeadLetter(), each.accepted(),
                        each.released(), each.rejected(), each.lockTimeouts(), each.redeliveries(), each.exhausted(), each.deadLetters())));
    }

    /** One entry per partition and transaction, however many ranges the transaction has acknowledged there. */
    private static List<PendingAcknowledgement> pendingOf(ShareProgress group) {
        List<PendingAcknowledgement> all = new ArrayList<>();
        for (ShareProgress.Position position : group.positions()) {
            position.pending().stream().collect(Collectors.groupingBy(Pending::producerId)).forEach((producerId, ranges) ->
                    all.add(new PendingAcknowledgement(group.groupId(), position.partition().topic(), position.partition().partition(), producerId,
                            ranges.stream().mapToLong(Pending::firstOffset).min().orElseThrow(),
                            ranges.stream().mapToLong(Pending::lastOffset).max().orElseThrow(),
                            ranges.stream().mapToLong(range -> range.lastOffset() - range.firstOffset() + 1).sum())));
        }
        return all;
    }
}
