package org.milena.broker.backup.restore;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.milena.broker.backup.format.Extent;
import org.milena.broker.backup.format.PartitionId;
import org.milena.broker.log.ReplicaStart;

/** What a {@link PointCheck} has found in one recovery point. Only the checks change it. */
public final class Findings {

    /** Offsets that no object of the point has any more. */
    public record Loss(TopicPartition partition, long from, long end) {

        @Override
        public String toString() {
            return partition + ": offsets " + from + " to " + (end - 1);
        }
    }

    /** One sentence for each object. */
    final Set<String> damage = new LinkedHashSet<>();
    final List<Loss> losses = new ArrayList<>();
    final Set<Extent> damagedRuns = new HashSet<>();
    /** The numbers of the points of which no copy can be read. */
    final Set<Long> unreadablePoints = new HashSet<>();
    /** Where a log begins that gets the records of damaged runs from tiered storage instead. */
    final Map<PartitionId, ReplicaStart> starts = new HashMap<>();
    /** Their local records may be the last copy. */
    final Set<PartitionId> lackingTieredObjects = new HashSet<>();
    long bytes;
    /** The first point of the chain that has one of the losses. */
    long firstAffected = Long.MAX_VALUE;
    boolean hasDamagedChain;
    PointCheck.Tiered tiered = PointCheck.Tiered.EXISTENCE;

    public List<String> damage() {
        return List.copyOf(damage);
    }

    public List<Loss> losses() {
        return List.copyOf(losses);
    }

    /** The bytes of the intact records, without tiered ones. */
    public long bytes() {
        return bytes;
    }

    /** Whether a pack or a point is damaged, which a new base repairs. It does not bring back a tiered object. */
    public boolean needsNewBase() {
        return hasDamagedChain;
    }

    /** The damaged objects and the lost offsets, one in each line. */
    public List<String> describe() {
        List<String> lines = new ArrayList<>();
        damage.forEach(sentence -> lines.add(sentence + "."));
        if (losses.isEmpty()) {
            lines.add("No record is lost, because other objects have the same content.");
        } else {
            lines.add("These records are lost:");
            losses.forEach(loss -> lines.add("  " + loss));
        }
        if (losses.stream().anyMatch(loss -> loss.partition().topic().equals(Topic.GROUP_METADATA_TOPIC_NAME))) {
            lines.add("Groups may lose their committed offsets with the records of " + Topic.GROUP_METADATA_TOPIC_NAME + ".");
        }
        return lines;
    }
}
