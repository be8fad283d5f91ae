package org.milena.broker.backup.format;

import org.milena.broker.log.ReplicaStart;

/**
 * What a chain has of one partition at a point. Its records are the partition's {@link Run}s in the points from {@code since} on, which are
 * contiguous. A copy that cannot be continued is replaced by one that begins with a later point.
 *
 * @param since       the number of the point with which this copy began; 0 if there is no copy yet
 * @param leaderEpoch of the leader that has last continued it
 * @param lastEpoch   of the record before {@code endOffset}, by which another leader detects that its log diverges; -1 if there is none
 * @param isComplete  whether {@code endOffset} is the high watermark at the point's instant
 */
public record Copy(long since, long logStartOffset, long endOffset, int leaderEpoch, int lastEpoch, Remote remote, boolean isComplete) {

    /**
     * The part of a tiered partition that the point names but does not copy.
     *
     * @param firstOffset where the runs begin, if that is above the log start offset; otherwise 0
     * @param start       the {@link ReplicaStart} for that offset
     * @param endOffset   the manifest has the records below it
     */
    public record Remote(long firstOffset, Extent start, long endOffset, Extent manifest) {
        public static final Remote NONE = new Remote(0, Extent.NONE, 0, Extent.NONE);
    }

    public static final Copy NONE = new Copy(0, 0, 0, -1, -1, Remote.NONE, false);

    /** The offset from which the runs are needed. */
    public long firstOffset() {
        return Math.max(logStartOffset, remote.firstOffset);
    }

    /** Whether a log that was restored from this copy may have records only in remote storage. */
    public boolean hasRemoteRecords() {
        return remote.endOffset > logStartOffset;
    }

    public Copy incomplete() {
        return new Copy(since, logStartOffset, endOffset, leaderEpoch, lastEpoch, remote, false);
    }

    public void write(Encoder out) {
        out.number(since).number(logStartOffset).number(endOffset).number(leaderEpoch).number(lastEpoch).flag(isComplete);
        out.nullable(remote.equals(Remote.NONE) ? null : remote, tiered -> {
            tiered.start.write(out.number(tiered.firstOffset));
            tiered.manifest.write(out.number(tiered.endOffset));
        });
    }

    public static Copy read(Decoder in) {
        long since = in.number();
        long logStartOffset = in.number();
        long endOffset = in.number();
        int leaderEpoch = in.integer();
        int lastEpoch = in.integer();
        boolean isComplete = in.flag();
        Remote remote = in.flag() ? readRemote(in) : Remote.NONE;
        return new Copy(since, logStartOffset, endOffset, leaderEpoch, lastEpoch, remote, isComplete);
    }

    private static Remote readRemote(Decoder in) {
        long firstOffset = in.number();
        Extent start = Extent.read(in);
        long endOffset = in.number();
        Extent manifest = Extent.read(in);
        return new Remote(firstOffset, start, endOffset, manifest);
    }
}
