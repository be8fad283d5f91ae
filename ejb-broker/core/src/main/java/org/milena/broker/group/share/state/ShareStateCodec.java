package org.milena.broker.group.share.state;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.milena.broker.group.share.state.ShareStateRecord.Acknowledgement;
import org.milena.broker.group.share.state.ShareStateRecord.AcknowledgementValue;
import org.milena.broker.group.share.state.ShareStateRecord.Snapshot;
import org.milena.broker.group.share.state.ShareStateRecord.SnapshotValue;

/**
 * The bytes of a {@link ShareStateRecord}. As in Kafka's records, a key starts with its type and a value with its version. The types are far above
 * Kafka's, which skips types that it does not know. A range takes about three bytes: its distance from the previous one, its length and its state.
 */
final class ShareStateCodec {

    private static final short SNAPSHOT = 10_000;
    private static final short ACKNOWLEDGEMENT = 10_001;
    private static final short VERSION = 0;
    private static final int MAX_FIXED_BYTES = 48;
    private static final int MAX_RANGE_BYTES = 25;
    private static final int FINISHED = -1;

    private ShareStateCodec() {
    }

    static byte[] encodeKey(ShareStateRecord record) {
        ShareKey key = record.key();
        byte[] group = key.groupId().getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(MAX_FIXED_BYTES + group.length).putShort(record instanceof Snapshot ? SNAPSHOT : ACKNOWLEDGEMENT);
        putString(out, group).putLong(key.topicId().getMostSignificantBits()).putLong(key.topicId().getLeastSignificantBits());
        out.putInt(key.partition());
        if (record instanceof Acknowledgement acknowledgement) {
            out.putLong(acknowledgement.producerId());
        }
        return written(out);
    }

    static byte[] encodeValue(ShareStateRecord record) {
        if (record instanceof Snapshot snapshot) {
            return snapshot.value() == null ? null : encode(snapshot.value());
        }
        AcknowledgementValue value = ((Acknowledgement) record).value();
        return value == null ? null : encode(value);
    }

    private static byte[] encode(SnapshotValue value) {
        ByteBuffer out = ByteBuffer.allocate(MAX_FIXED_BYTES + MAX_RANGE_BYTES * value.ranges().size());
        out.putShort(VERSION).putLong(value.stateEpoch()).putInt(value.leaderEpoch()).putInt(value.logEpoch()).putLong(value.startOffset());
        putRanges(out, value.ranges());
        if (value.topicPartitions() > 0) {
            ByteUtils.writeVarint(value.topicPartitions(), out); // Release 0.3 ignores what follows the ranges.
        }
        return written(out);
    }

    private static byte[] encode(AcknowledgementValue value) {
        byte[] topic = value.topic().getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(MAX_FIXED_BYTES + topic.length + MAX_RANGE_BYTES * (value.ranges().size() + value.carried().size()));
        putString(out.putShort(VERSION).putLong(value.stateEpoch()), topic);
        putRanges(out, value.ranges());
        putRanges(out, value.carried());
        return written(out);
    }

    /**
     * Returns null for a record of another type.
     *
     * @param value null for a tombstone
     * @throws IllegalStateException if the record is damaged, or of a newer version
     */
    static ShareStateRecord decode(ByteBuffer key, ByteBuffer value) {
        ByteBuffer in = key.duplicate();
        short type = in.getShort();
        if (type != SNAPSHOT && type != ACKNOWLEDGEMENT) {
            return null;
        }
        try {
            ShareKey shareKey = new ShareKey(string(in), new Uuid(in.getLong(), in.getLong()), in.getInt());
            return type == SNAPSHOT ? new Snapshot(shareKey, value == null ? null : snapshot(afterVersion(value)))
                    : new Acknowledgement(shareKey, in.getLong(), value == null ? null : acknowledgement(afterVersion(value)));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new IllegalStateException("A record with the state of a share-partition is damaged", e);
        }
    }

    private static ByteBuffer afterVersion(ByteBuffer value) {
        ByteBuffer in = value.duplicate();
        short version = in.getShort();
        if (version != VERSION) {
            throw new IllegalStateException("The state of a share-partition has version " + version + ", which this release cannot read");
        }
        return in;
    }

    private static SnapshotValue snapshot(ByteBuffer in) {
        return new SnapshotValue(in.getLong(), in.getInt(), in.getInt(), in.getLong(), ranges(in), in.hasRemaining() ? ByteUtils.readVarint(in) : 0);
    }

    private static AcknowledgementValue acknowledgement(ByteBuffer in) {
        return new AcknowledgementValue(in.getLong(), string(in), ranges(in), ranges(in));
    }

    private static void putRanges(ByteBuffer out, List<StateRange> ranges) {
        ByteUtils.writeVarint(ranges.size(), out);
        long previous = 0;
        for (StateRange range : ranges) {
            ByteUtils.writeVarlong(range.firstOffset() - previous, out);
            ByteUtils.writeVarlong(range.lastOffset() - range.firstOffset(), out);
            ByteUtils.writeVarint(range.finished() ? FINISHED : range.deliveryCount(), out);
            previous = range.lastOffset();
        }
    }

    private static List<StateRange> ranges(ByteBuffer in) {
        List<StateRange> ranges = new ArrayList<>();
        long last = 0;
        for (int left = length(in); left > 0; left--) {
            long first = last + ByteUtils.readVarlong(in);
            last = first + ByteUtils.readVarlong(in);
            int state = ByteUtils.readVarint(in);
            ranges.add(state == FINISHED ? StateRange.finished(first, last) : StateRange.available(first, last, state));
        }
        return List.copyOf(ranges);
    }

    private static ByteBuffer putString(ByteBuffer out, byte[] utf8) {
        ByteUtils.writeVarint(utf8.length, out);
        return out.put(utf8);
    }

    private static String string(ByteBuffer in) {
        byte[] utf8 = new byte[length(in)];
        in.get(utf8);
        return new String(utf8, StandardCharsets.UTF_8);
    }

    private static int length(ByteBuffer in) {
        int length = ByteUtils.readVarint(in);
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        return length;
    }

    private static byte[] written(ByteBuffer out) {
        return Arrays.copyOf(out.array(), out.position());
    }
}
