package org.milena.broker.backup.format;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.milena.broker.metadata.Restore;

/**
 * The whole state of the cluster at a recovery point, without the records. Immutable.
 *
 * @param copies of every partition of the catalog
 */
public record Snapshot(PointHeader header, Catalog catalog, Map<PartitionId, Copy> copies, Map<Restore.Branch, Boolean> outcomes) {

    static Snapshot of(Point full) {
        return new Snapshot(full.header(), full.catalog(), full.copies(), full.outcomes());
    }

    public PointId id() {
        return header.id();
    }

    public Copy copy(PartitionId partition) {
        return copies.getOrDefault(partition, Copy.NONE);
    }

    /** The state at the point that follows this one. */
    public Snapshot next(Point point) {
        Catalog nextCatalog = point.catalog() == null ? catalog : point.catalog();
        Map<PartitionId, Copy> nextCopies = new LinkedHashMap<>();
        nextCatalog.partitions().forEach(partition -> nextCopies.put(partition, point.copies().getOrDefault(partition, copy(partition))));
        return new Snapshot(point.header(), nextCatalog, nextCopies, point.outcomes());
    }

    /** @param before the state at the point before this one; null for the first */
    public Point toPoint(Snapshot before, List<Run> runs) {
        if (Point.lastFull(id().number()) == id().number()) {
            return new Point(header, catalog, copies, outcomes, runs);
        }
        Map<PartitionId, Copy> changed = new LinkedHashMap<>(copies);
        changed.entrySet().removeIf(each -> each.getValue().equals(before.copy(each.getKey())));
        return new Point(header, catalog.equals(before.catalog) ? null : catalog, changed, outcomes, runs);
    }

    /** Whether logs that were restored from these copies of another chain can go on with this point's successors. */
    public boolean continues(Map<PartitionId, Copy> others) {
        return others.entrySet().stream().allMatch(each -> {
            Copy other = each.getValue();
            Copy own = copy(each.getKey());
            return own.endOffset() == other.endOffset() && own.logStartOffset() >= other.logStartOffset()
                    && Math.max(own.logStartOffset(), own.remote().endOffset()) >= other.remote().endOffset();
        });
    }

    /** The partitions that make this point partial. */
    public List<TopicPartition> incomplete() {
        return catalog.topics().stream().flatMap(topic -> topic.partitionIds().filter(partition -> !copy(partition).isComplete())
                .map(partition -> new TopicPartition(topic.name(), partition.index()))).toList();
    }

    public void write(Encoder out) {
        new Point(header, catalog, copies, outcomes, List.of()).write(out);
    }

    public static Snapshot read(Decoder in) {
        return of(Point.read(in));
    }
}
