package org.milena.broker.log;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * What a log had on disk when its {@link ManifestFile} was written. The log may have grown since, and its start offset may have risen.
 *
 * @param remote          the content of the {@link RemoteMarker}; null if the log has none
 * @param exactEpochsFrom see {@link LeaderEpochs#exactFrom}
 * @param uncomparedFrom  see {@link LogIntegrity#uncomparedFrom}
 * @param segments        ascending. Only the last may be open
 */
record LogManifest(TopicPartition partition, Uuid topicId, long logStartOffset, RemoteMarker remote, EpochHistory epochs, long exactEpochsFrom,
                   long uncomparedFrom, List<Segment> segments) {

    private static final int VERSION = 2;
    private static final int NO_CHECKSUM = -1;

    /**
     * @param endOffset the base offset of the next segment; for an open segment, the offset up to which it was on disk
     * @param closed    null for an open segment, whose checksums cover only the beginnings of its indexes
     * @param prefix    of an open segment; null for a closed one, and if none is known
     */
    record Segment(long baseOffset, long endOffset, SegmentChecksums checksums, Closed closed, Prefix prefix) {
    }

    /** The first {@code size} bytes of an open segment, with their {@link SegmentChecksums#batches}. */
    record Prefix(int size, long endOffset, long checksum) {
    }

    /** @param maxTimestamp may be {@link LogSegment#UNKNOWN} */
    record Closed(int size, long maxTimestamp, long offsetOfMaxTimestamp, List<DamagedRange> damage) {
    }

    /** The offset below which this manifest describes the log. */
    long endOffset() {
        if (!segments.isEmpty()) {
            return last().endOffset();
        }
        return remote == null ? logStartOffset : Math.max(logStartOffset, remote.localStartOffset());
    }

    /** The offset below which this manifest has the checksums of the batches. */
    long checksummedEnd() {
        if (!hasOpenSegment()) {
            return endOffset();
        }
        return last().prefix() == null ? last().baseOffset() : last().prefix().endOffset();
    }

    boolean hasOpenSegment() {
        return !segments.isEmpty() && last().closed() == null;
    }

    private Segment last() {
        return segments.get(segments.size() - 1);
    }

    /** The manifest of the segments before this base offset. */
    LogManifest before(long baseOffset) {
        return with(segments.stream().filter(segment -> segment.baseOffset() < baseOffset).toList());
    }

    /** Whether the two differ at most in how far the open segment is on disk, which the recovery point records too. */
    boolean isEqualExceptForEnd(LogManifest other) {
        return withoutEnd().equals(other.withoutEnd());
    }

    private LogManifest withoutEnd() {
        if (!hasOpenSegment()) {
            return this;
        }
        List<Segment> shorter = new ArrayList<>(segments);
        shorter.set(segments.size() - 1, new Segment(last().baseOffset(), last().baseOffset(), last().checksums(), null, last().prefix()));
        return with(shorter);
    }

    private LogManifest with(List<Segment> others) {
        return new LogManifest(partition, topicId, logStartOffset, remote, epochs, exactEpochsFrom, uncomparedFrom, others);
    }

    byte[] encode() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeInt(VERSION);
        out.writeUTF(partition.topic());
        out.writeInt(partition.partition());
        out.writeLong(topicId.getMostSignificantBits());
        out.writeLong(topicId.getLeastSignificantBits());
        out.writeLong(logStartOffset);
        out.writeBoolean(remote != null);
        if (remote != null) {
            out.writeLong(remote.logStartOffset());
            out.writeLong(remote.localStartOffset());
        }
        out.writeInt(epochs.entries().size());
        for (EpochHistory.Entry entry : epochs.entries()) {
            out.writeInt(entry.epoch());
            out.writeLong(entry.startOffset());
        }
        out.writeLong(exactEpochsFrom);
        out.writeLong(uncomparedFrom);
        out.writeInt(segments.size());
        for (Segment segment : segments) {
            write(segment, out);
        }
        out.writeInt(FileChecksum.of(bytes.toByteArray()).crc());
        return bytes.toByteArray();
    }

    private static void write(Segment segment, DataOutputStream out) throws IOException {
        out.writeLong(segment.baseOffset());
        out.writeLong(segment.endOffset());
        out.writeLong(segment.checksums().batches());
        write(segment.checksums().offsetIndex(), out);
        write(segment.checksums().timeIndex(), out);
        write(segment.checksums().transactionIndex(), out);
        Closed closed = segment.closed();
        out.writeBoolean(closed != null);
        if (closed == null) {
            write(segment.prefix(), out);
            return;
        }
        out.writeInt(closed.size());
        out.writeLong(closed.maxTimestamp());
        out.writeLong(closed.offsetOfMaxTimestamp());
        out.writeInt(closed.damage().size());
        for (DamagedRange range : closed.damage()) {
            out.writeInt(range.position());
            out.writeInt(range.endPosition());
            out.writeLong(range.firstOffset());
            out.writeLong(range.endOffset());
            out.writeUTF(range.cause());
        }
    }

    private static void write(Prefix prefix, DataOutputStream out) throws IOException {
        out.writeBoolean(prefix != null);
        if (prefix != null) {
            out.writeInt(prefix.size());
            out.writeLong(prefix.endOffset());
            out.writeLong(prefix.checksum());
        }
    }

    private static void write(FileChecksum checksum, DataOutputStream out) throws IOException {
        out.writeInt(checksum == null ? NO_CHECKSUM : checksum.length());
        out.writeInt(checksum == null ? 0 : checksum.crc());
    }

    /** Empty if the bytes do not match their checksum, or are of another version. */
    static Optional<LogManifest> decode(byte[] bytes) throws IOException {
        int length = bytes.length - Integer.BYTES;
        if (length < Integer.BYTES || FileChecksum.of(bytes, length).crc() != ByteBuffer.wrap(bytes).getInt(length)) {
            return Optional.empty();
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        if (in.readInt() != VERSION) {
            return Optional.empty();
        }
        TopicPartition partition = new TopicPartition(in.readUTF(), in.readInt());
        Uuid topicId = new Uuid(in.readLong(), in.readLong());
        long logStartOffset = in.readLong();
        RemoteMarker remote = in.readBoolean() ? new RemoteMarker(in.readLong(), in.readLong()) : null;
        List<EpochHistory.Entry> epochs = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            epochs.add(new EpochHistory.Entry(in.readInt(), in.readLong()));
        }
        long exactEpochsFrom = in.readLong();
        long uncomparedFrom = in.readLong();
        List<Segment> segments = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            segments.add(readSegment(in));
        }
        return Optional.of(new LogManifest(partition, topicId, logStartOffset, remote, new EpochHistory(epochs), exactEpochsFrom,
                uncomparedFrom, segments));
    }

    private static Segment readSegment(DataInputStream in) throws IOException {
        long baseOffset = in.readLong();
        long endOffset = in.readLong();
        long batches = in.readLong();
        FileChecksum offsetIndex = readChecksum(in);
        FileChecksum timeIndex = readChecksum(in);
        FileChecksum transactionIndex = readChecksum(in);
        Closed closed = in.readBoolean() ? readClosed(baseOffset, in) : null;
        Prefix prefix = closed == null && in.readBoolean() ? readPrefix(in) : null;
        return new Segment(baseOffset, endOffset, new SegmentChecksums(batches, offsetIndex, timeIndex, transactionIndex), closed, prefix);
    }

    private static Prefix readPrefix(DataInputStream in) throws IOException {
        int size = in.readInt();
        long endOffset = in.readLong();
        long checksum = in.readLong();
        return new Prefix(size, endOffset, checksum);
    }

    private static Closed readClosed(long baseOffset, DataInputStream in) throws IOException {
        int size = in.readInt();
        long maxTimestamp = in.readLong();
        long offsetOfMaxTimestamp = in.readLong();
        List<DamagedRange> damage = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            int position = in.readInt();
            int endPosition = in.readInt();
            long firstOffset = in.readLong();
            long endOffset = in.readLong();
            damage.add(new DamagedRange(baseOffset, position, endPosition, firstOffset, endOffset, in.readUTF()));
        }
        return new Closed(size, maxTimestamp, offsetOfMaxTimestamp, damage);
    }

    private static FileChecksum readChecksum(DataInputStream in) throws IOException {
        FileChecksum checksum = new FileChecksum(in.readInt(), in.readInt());
        return checksum.length() == NO_CHECKSUM ? null : checksum;
    }
}
