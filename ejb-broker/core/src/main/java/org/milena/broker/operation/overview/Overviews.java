package org.milena.broker.operation.overview;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.milena.broker.api.operation.ClusterGroups;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TieredStorageStatus;
import org.milena.broker.api.operation.TopicOperations.Follower;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.group.GroupLag;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;
import org.milena.broker.operation.routing.Failures;
import org.milena.broker.operation.statistics.StatisticsSources;
import org.milena.broker.operation.statistics.TopicStatistics;
import org.milena.broker.operation.tiered.TieredStorageReport;

/**
 * Builds the console's topic and group overviews from memory, because the cost of Kafka requests would grow with the number of topics and groups.
 * Lag and the statistics of other brokers come from {@link GroupLagCache}, and can be a few seconds old. Thread-safe.
 */
public final class Overviews {

    private final Supplier<MetadataImage> metadata;
    private final StatisticsSources sources;
    private final GroupLagCache lagCache;
    private final TieredStorageReport tiered;
    private volatile TopicTable table;

    public Overviews(Supplier<MetadataImage> metadata, StatisticsSources sources, GroupLagCache lagCache, TieredStorageReport tiered) {
        this.metadata = metadata;
        this.sources = sources;
        this.lagCache = lagCache;
        this.tiered = tiered;
    }

    public CompletionStage<Page<TopicOverview>> topics(TopicQuery query, NameLimits limits) {
        return Failures.wrap("Topics can't be listed", () -> lagCache.snapshot().thenApply(snapshot -> table(snapshot).page(query, limits))
                .thenCompose(page -> tiered.complete(page.entries()).thenApply(entries -> new Page<>(entries, page.total()))));
    }

    /** Returns the overview of one topic with all its consumer groups, without building the table of all topics. */
    public CompletableFuture<TopicOverview> topic(TopicImage topic, NameLimits limits) {
        return lagCache.snapshot().thenApply(snapshot ->
                new TopicFigures(snapshot, sources.replicas(), sources.rates()).overview(topic, limits, Integer.MAX_VALUE))
                .thenCompose(overview -> tiered.complete(List.of(overview))).thenApply(overviews -> overviews.get(0));
    }

    public CompletableFuture<TieredStorageStatus> tieredStorage(NameLimits limits) {
        return tiered.status(limits.topics());
    }

    /**
     * Returns the topic's lagging followers, sorted by partition. The cached statistics of other brokers are needed only if the topic has a
     * replicated partition that this broker does not lead.
     */
    public CompletableFuture<List<Follower>> laggingFollowers(TopicImage topic) {
        // led() returns null for a partition that this broker does not lead.
        List<Follower> local = topic.partitions().stream().map(partition -> sources.replicas().led(topic.name(), partition.index()))
                .filter(Objects::nonNull).flatMap(partition -> TopicStatistics.laggingFollowers(partition).stream()).toList();
        boolean isLocalComplete = topic.partitions().stream().allMatch(partition -> partition.replicas().size() == 1
                || sources.replicas().led(topic.name(), partition.index()) != null);
        return isLocalComplete ? CompletableFuture.completedFuture(local) : lagCache.snapshot().thenApply(snapshot -> {
            TopicStatistics remote = snapshot.remoteTopics().get(topic.name());
            return Stream.concat(local.stream(), remote == null ? Stream.of() : remote.laggingFollowers().stream())
                    .sorted(Comparator.comparingInt(Follower::partition).thenComparing(Follower::broker)).toList();
        });
    }

    public CompletionStage<ClusterGroups> groups(GroupQuery query, NameLimits limits) {
        return Failures.wrap("Groups can't be listed", () -> lagCache.snapshot()
                .thenApply(snapshot -> new ClusterGroups(GroupTable.page(snapshot.groups(), query, limits), snapshot.missing())));
    }

    /** Returns all groups with their lag. The result is cached for two seconds. */
    public CompletableFuture<List<GroupLag>> groups() {
        return lagCache.snapshot().thenApply(GroupLagCache.Snapshot::groups);
    }

    /**
     * The groups and logs of the cluster at one moment.
     *
     * @param inLog returns the number of offsets in a topic's partitions; -1 while one of them is unavailable
     */
    public record Offsets(List<GroupLag> groups, ToLongFunction<TopicImage> inLog) {
    }

    /** The result is cached for two seconds. */
    public CompletableFuture<Offsets> offsets() {
        return lagCache.snapshot().thenApply(snapshot ->
                new Offsets(snapshot.groups(), new TopicFigures(snapshot, sources.replicas(), sources.rates())::messages));
    }

    /** Not synchronized: concurrent callers may each build a table, and either table is valid. */
    private TopicTable table(GroupLagCache.Snapshot snapshot) {
        MetadataImage image = metadata.get();
        TopicTable current = table;
        if (current == null || !current.isBuiltFrom(image, snapshot)) {
            current = new TopicTable(image, new TopicFigures(snapshot, sources.replicas(), sources.rates()), current);
            table = current;
        }
        return current;
    }
}
