package org.milena.broker.operation.overview;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToDoubleFunction;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.NameOwner;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.TopicOperations.Retention;
import org.milena.broker.api.operation.TopicOperations.TopicOverview;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.api.operation.TopicQuery.Owner;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metadata.MetadataImage.TopicImage;

/**
 * Sorts, searches and pages all topics of one metadata image. Each sort order is computed on first use and cached for the life of the table. The
 * exception is the order by lag for a caller with {@link NameLimits}, because hidden groups do not count toward the lag. The full overview is
 * computed only for the topics on the requested page. Thread-safe.
 */
final class TopicTable {

    /** The values of a topic that depend only on the metadata. */
    private record Row(TopicImage topic, String lowerCaseName, int replicationFactor, int underReplicated, int offline, Owner owner) {

        Row(TopicImage topic) {
            this(topic, JmsSearch.text(topic.name()), TopicFigures.replicationFactor(topic), TopicFigures.underReplicated(topic),
                    TopicFigures.offline(topic), ownerOf(topic));
        }

        private static Owner ownerOf(TopicImage topic) {
            return NameOwner.ofTopic(topic.name()).isInternal() ? Owner.MILENA : Owner.APPLICATIONS;
        }

        boolean matches(TopicQuery query, String search) {
            return (query.internal() || !topic.internal()) && (!query.unhealthy() || underReplicated + offline > 0)
                    && (query.owner() == Owner.ANY || query.owner() == owner) && (search.isEmpty() || lowerCaseName.contains(search));
        }
    }

    /** A row with its precomputed sort key. */
    private record KeyedRow(Row row, double key) {
    }

    private final MetadataImage image;
    /** Computes the values of a topic that change without the metadata, such as its size, rates and lag. */
    private final TopicFigures figures;
    private final List<Row> byName;
    /** Milena's own topics, by name. Every topic list asks for them, so they are not searched for among all rows. */
    private final List<Row> ownByName;
    /** The cached sort orders. The key is a list of the {@link TopicQuery.Order} and the descending flag. */
    private final Map<List<Object>, List<Row>> sortedRows = new ConcurrentHashMap<>();

    /** @param previous the previous table, or null. Its rows are reused if the metadata image is the same */
    TopicTable(MetadataImage image, TopicFigures figures, TopicTable previous) {
        this.image = image;
        this.figures = figures;
        this.byName = previous != null && previous.image == image ? previous.byName : image.topicsByName().values().stream()
                .sorted(Comparator.comparing(TopicImage::name)).map(Row::new).toList();
        this.ownByName = previous != null && previous.image == image ? previous.ownByName
                : byName.stream().filter(row -> row.owner == Owner.MILENA).toList();
    }

    /** Whether this table can be reused. Changes of this broker's log sizes and rates are ignored, so a reused sort order may be slightly stale. */
    boolean isBuiltFrom(MetadataImage current, GroupLagCache.Snapshot latest) {
        return image == current && figures.snapshot() == latest;
    }

    /**
     * Returns the requested page of the topics that match the query and that {@code limits} lets the caller see. {@code query.part()} holds the
     * search text and the page's position and size.
     */
    Page<TopicOverview> page(TopicQuery query, NameLimits limits) {
        String search = query.part().search().toLowerCase(Locale.ROOT);
        List<TopicImage> pageTopics = new ArrayList<>();
        int total = 0;
        for (Row row : rowsInOrder(query, limits)) {
            if (row.matches(query, search) && limits.topics().test(row.topic.name())
                    && total++ >= query.part().from() && pageTopics.size() < query.part().size()) {
                pageTopics.add(row.topic);
            }
        }
        return new Page<>(pageTopics.stream().map(topic -> figures.overview(topic, limits, TopicOverview.MAX_READERS)).toList(), total);
    }

    private List<Row> rowsInOrder(TopicQuery query, NameLimits limits) {
        if (query.order() == TopicQuery.Order.NAME && !query.descending()) {
            return query.owner() == Owner.MILENA ? ownByName : byName;
        }
        boolean dependsOnCaller = query.order() == TopicQuery.Order.LAG && limits != NameLimits.NONE;
        return dependsOnCaller ? sort(query, limits)
                : sortedRows.computeIfAbsent(List.of(query.order(), query.descending()), key -> sort(query, limits));
    }

    /** The sort is stable, so topics with equal keys stay in name order. */
    private List<Row> sort(TopicQuery query, NameLimits limits) {
        if (query.order() == TopicQuery.Order.NAME) {
            List<Row> reversed = new ArrayList<>(byName);
            Collections.reverse(reversed);
            return reversed;
        }
        ToDoubleFunction<Row> key = switch (query.order()) {
            case NAME -> throw new IllegalStateException("The order by name has no numeric key");
            case PARTITIONS -> row -> row.topic.partitions().size();
            case REPLICATION_FACTOR -> Row::replicationFactor;
            case UNDER_REPLICATED -> Row::underReplicated;
            case MESSAGES -> row -> figures.messages(row.topic);
            case BYTES -> row -> figures.bytes(row.topic);
            case RECORD_RATE -> row -> figures.rate(row.topic).records();
            case BYTE_RATE -> row -> figures.rate(row.topic).bytes();
            case RETENTION -> row -> retentionMs(row.topic);
            case LAG -> row -> figures.lag(row.topic, limits);
        };
        Comparator<KeyedRow> order = Comparator.comparingDouble(KeyedRow::key);
        return byName.stream().map(row -> new KeyedRow(row, key.applyAsDouble(row))).sorted(query.descending() ? order.reversed() : order)
                .map(KeyedRow::row).toList();
    }

    /** Unlimited, unknown and suspended ({@code held}) retention count as infinite. */
    private double retentionMs(TopicImage topic) {
        Retention retention = figures.retention(topic);
        return retention == null || retention.held() || !retention.delete() || retention.ms() < 0 ? Double.POSITIVE_INFINITY : retention.ms();
    }
}
