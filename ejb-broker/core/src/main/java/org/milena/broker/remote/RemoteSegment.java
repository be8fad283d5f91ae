package org.milena.broker.remote;

import java.util.HexFormat;

/**
 * A manifest's entry for one object. The object has the record batches, then a {@link SegmentIndex}, and then the producer snapshot as of its end.
 *
 * @param endOffset          exclusive, and the next segment's base offset
 * @param objectId           random, so that no upload ever repeats a key
 * @param snapshot           has length 0 if the entry ends before its object does
 * @param maxTimestamp       -1 if no record has one
 * @param retentionTimestamp from which {@code retention.ms} counts
 */
record RemoteSegment(long baseOffset, long endOffset, int leaderEpoch, long objectId, int recordBytes, Part index, Part snapshot, long maxTimestamp,
                     long retentionTimestamp) {

    /** The size and checksum of what follows the records. */
    record Part(int length, int checksum) {

        static final Part NONE = new Part(0, 0);

        static Part of(byte[] bytes) {
            return new Part(bytes.length, Checksums.of(bytes));
        }
    }

    /** The object's key within its partition. */
    String name() {
        return baseOffset + "-" + leaderEpoch + "-" + HexFormat.of().toHexDigits(objectId);
    }

    long snapshotPosition() {
        return (long) recordBytes + index.length();
    }

    long objectBytes() {
        return snapshotPosition() + snapshot.length();
    }

    RemoteSegment endingAt(long offset) {
        return offset >= endOffset ? this
                : new RemoteSegment(baseOffset, offset, leaderEpoch, objectId, recordBytes, index, Part.NONE, maxTimestamp, retentionTimestamp);
    }
}
