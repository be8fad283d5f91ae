package org.milena.broker.operation.lag;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.broker.api.operation.LagHistory;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.operation.statistics.PeerStatistics;
import org.milena.protocol.message.DescribeLagHistoryRequestData;
import org.milena.protocol.message.DescribeLagHistoryResponseData;

/** Collects lag histories from the samplers of all brokers, and removes what the reader may not see. */
public final class LagHistories {

    private final LagSampler local;
    private final PeerStatistics cluster;

    public LagHistories(LagSampler local, PeerStatistics cluster) {
        this.local = local;
        this.cluster = cluster;
    }

    /** One history for each group, in the same order. It is empty if the group is unknown or hidden, or its coordinator does not respond. */
    public CompletableFuture<List<LagHistory>> of(List<String> groups, NameLimits limits) {
        List<String> visible = groups.stream().filter(limits.groups()).toList();
        CompletableFuture<Map<String, LagSeries>> found = visible.isEmpty() ? CompletableFuture.completedFuture(Map.of())
                : collect(local.series(visible), new DescribeLagHistoryRequestData().setGroupIds(visible).setByTopic(limits != NameLimits.NONE));
        return found.thenApply(series -> groups.stream().map(group -> series.getOrDefault(group, LagSeries.empty(group)).history(limits.topics()))
                .toList());
    }

    /** The groups with a stall, without samples. */
    public CompletableFuture<List<LagHistory>> stalled(NameLimits limits) {
        return collect(local.stalled(), new DescribeLagHistoryRequestData()).thenApply(found -> found.values().stream()
                .filter(series -> limits.groups().test(series.group())).map(series -> series.history(limits.topics()))
                .filter(history -> !history.stalls().isEmpty()).toList());
    }

    /** A former coordinator keeps a group until its next sample, so the series with the later point wins. */
    private CompletableFuture<Map<String, LagSeries>> collect(List<LagSeries> here, DescribeLagHistoryRequestData request) {
        return cluster.sendToAll(request, 0, DescribeLagHistoryResponseData.class).thenApply(responses ->
                Stream.concat(here.stream(), responses.stream().flatMap(LagHistoryMessages::series)).collect(Collectors.toMap(LagSeries::group,
                        Function.identity(), (first, second) -> first.lastTimestamp() >= second.lastTimestamp() ? first : second)));
    }

    /** This broker's response to DescribeLagHistory. */
    public DescribeLagHistoryResponseData respond(DescribeLagHistoryRequestData request) {
        List<String> groups = request.groupIds();
        return LagHistoryMessages.response(groups.isEmpty() ? local.stalled()
                : local.series(groups).stream().map(series -> request.byTopic() ? series : series.summed()).toList());
    }
}
