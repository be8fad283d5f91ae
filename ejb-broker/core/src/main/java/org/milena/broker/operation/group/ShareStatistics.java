package org.milena.broker.operation.group;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.types.Struct;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PartitionDeliveries;
import org.milena.broker.api.operation.ShareGroupOperations.PendingAcknowledgement;
import org.milena.broker.api.operation.ShareGroupOperations.Status;
import org.milena.broker.group.ShareProgress;
import org.milena.broker.group.ShareProgress.Pending;
import org.milena.broker.operation.group.ShareStatisticsMessages.Led;
import org.milena.broker.operation.group.ShareStatisticsMessages.Query;
import org.milena.broker.operation.group.ShareStatisticsMessages.Report;
import org.milena.broker.operation.overview.CoordinatedShareGroups;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.broker.share.SharePartitionStatistics;
import org.milena.protocol.PrivateApiKey;

/** Collects the deliveries of share groups from all partition leaders, and their pending acknowledgements from all coordinators. */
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
        return local(query).thenCombine(cluster.sendToAll(PrivateApiKey.SHARE_GROUP_STATISTICS, ShareStatisticsMessages.request(query)),
                (here, responses) -> Stream.concat(Stream.of(here), responses.stream().map(ShareStatisticsMessages::report)).toList());
    }

    /** This broker's response to ShareGroupStatistics. */
    public CompletableFuture<Struct> respond(Struct request) {
        return local(ShareStatisticsMessages.query(request)).thenApply(ShareStatisticsMessages::response);
    }

    private CompletableFuture<Report> local(Query query) {
        return coordinated.all().thenApply(groups -> new Report(
                led.get().stream().filter(partition -> query.groups().contains(partition.groupId())).map(ShareStatistics::led).toList(),
                groups.stream().flatMap(group -> pendingOf(group).stream())
                        .filter(each -> query.groups().contains(each.group()) || each.producerId() == query.producerId()).toList()));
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
