package org.milena.broker.backup.format;

import java.util.List;
import java.util.Map;
import org.milena.broker.metadata.Restore;

/**
 * A recovery point as it is stored. Most points have only what has changed since the one before, so that idle partitions cost nothing.
 *
 * @param catalog  null if it has not changed
 * @param copies   those that have changed
 * @param outcomes of the XA branches that were decided between the point's instant and {@link PointHeader#outcomesMs}
 * @param runs     in the order of their offsets, for each partition
 */
public record Point(PointHeader header, Catalog catalog, Map<PartitionId, Copy> copies, Map<Restore.Branch, Boolean> outcomes, List<Run> runs) {

    /** One of so many points has the catalog and all copies. */
    static final int FULL_EVERY = 64;

    /** The number of the last point up to this one that does not depend on earlier ones for its {@link Snapshot}. */
    static long lastFull(long number) {
        return number - (number - 1) % FULL_EVERY;
    }

    void write(Encoder out) {
        header.write(out);
        out.nullable(catalog, changed -> changed.write(out));
        writeCopies(out, copies);
        writeOutcomes(out, outcomes);
        out.list(runs, run -> run.write(out));
    }

    static Point read(Decoder in) {
        return new Point(PointHeader.read(in), in.nullable(() -> Catalog.read(in)), readCopies(in), readOutcomes(in), in.list(() -> Run.read(in)));
    }

    public static void writeCopies(Encoder out, Map<PartitionId, Copy> copies) {
        out.map(copies, partition -> partition.write(out), copy -> copy.write(out));
    }

    public static Map<PartitionId, Copy> readCopies(Decoder in) {
        return in.map(() -> PartitionId.read(in), () -> Copy.read(in));
    }

    public static void writeOutcomes(Encoder out, Map<Restore.Branch, Boolean> outcomes) {
        out.list(outcomes.entrySet(), each -> out.number(each.getKey().producerId()).number(each.getKey().producerEpoch()).flag(each.getValue()));
    }

    public static Map<Restore.Branch, Boolean> readOutcomes(Decoder in) {
        return in.map(() -> new Restore.Branch(in.number(), (short) in.integer()), in::flag);
    }
}
