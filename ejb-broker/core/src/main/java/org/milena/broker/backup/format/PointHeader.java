package org.milena.broker.backup.format;

import java.time.Instant;

/**
 * What a recovery point says about itself.
 *
 * @param timeMs     the instant at which the high watermarks were held
 * @param outcomesMs up to when the decisions of XA branches are recorded
 * @param maxEpoch   the highest leader epoch of any partition
 * @param twin       the point of the next chain that has the same content, if this one is the last of its chain; otherwise null
 */
public record PointHeader(PointId id, Kind kind, long timeMs, long outcomesMs, long intervalMs, int maxEpoch, Totals totals, PointId twin) {

    /** How much of the cluster a point has. */
    public enum Kind {
        /** It lacks records of some partitions, so it may split transactions. */
        PARTIAL,
        COMPLETE,
        /** Complete, and the cluster was fenced: it has acknowledged nothing later. */
        FINAL
    }

    /**
     * Of the chain up to this point.
     *
     * @param baseBytes    the bytes up to the first complete point
     * @param lastComplete the number of the last point that is not partial; 0 if there is none
     */
    public record Totals(long bytes, long baseBytes, long lastComplete) {
    }

    public boolean isComplete() {
        return kind != Kind.PARTIAL;
    }

    /** The id and the time, for messages. */
    public String describe() {
        return id + " of " + Instant.ofEpochMilli(timeMs);
    }

    void write(Encoder out) {
        id.write(out);
        out.text(kind.name()).number(timeMs).number(outcomesMs).number(intervalMs).number(maxEpoch);
        out.number(totals.bytes).number(totals.baseBytes).number(totals.lastComplete);
        out.nullable(twin, other -> other.write(out));
    }

    static PointHeader read(Decoder in) {
        PointId id = PointId.read(in);
        Kind kind = Kind.valueOf(in.text());
        long timeMs = in.number();
        long outcomesMs = in.number();
        long intervalMs = in.number();
        int maxEpoch = in.integer();
        long bytes = in.number();
        long baseBytes = in.number();
        long lastComplete = in.number();
        PointId twin = in.nullable(() -> PointId.read(in));
        return new PointHeader(id, kind, timeMs, outcomesMs, intervalMs, maxEpoch, new Totals(bytes, baseBytes, lastComplete), twin);
    }
}
