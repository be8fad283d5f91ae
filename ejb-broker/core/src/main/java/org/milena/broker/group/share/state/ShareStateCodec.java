package org.milena.broker.group.share.state;

import static org.milena.broker.group.share.state.RangeCodec.MAX_RANGE_BYTES;
import static org.milena.broker.group.share.state.RangeCodec.putRanges;
import static org.milena.broker.group.share.state.RangeCodec.ranges;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.milena.broker.group.share.state.ShareStateRecord.Acknowledgement;
import org.milena.broker.group.share.state.ShareStateRecord.AcknowledgementValue;
import org.milena.broker.group.share.state.ShareStateRecord.Page;
import org.milena.broker.group.share.state.ShareStateRecord.PageValue;
import org.milena.broker.group.share.state.ShareStateRecord.Snapshot;
import org.milena.broker.group.share.state.ShareStateRecord.SnapshotValue;

/**
 * The bytes of a {@link ShareStateRecord}. As in Kafka's records, a key starts with its type and a value with its version. The types are far above
 * Kafka's, which skips types that it does not know.
 */
final class ShareStateCodec {

    private static final short SNAPSHOT = 10_000;
    private static final short ACKNOWLEDGEMENT = 10_001;
    private static final short PAGE = 10_002;
    private static final short VERSION = 0;
    private static final int MAX_FIXED_BYTES = 64;

    private ShareStateCodec() {
    }

    static byte[] encodeKey(ShareStateRecord record) {
        ShareKey key = record.key();
        byte[] group = key.groupId().getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(MAX_FIXED_BYTES + group.length);
        out.putShort(record instanceof Snapshot ? SNAPSHOT : record instanceof Page ? PAGE : ACKNOWLEDGEMENT);
        putString(out, group).putLong(key.topicId().getMostSignificantBits()).putLong(key.topicId().getLeastSignificantBits());
        out.putInt(key.partition());
        if (record instanceof Acknowledgement acknowledgement) {
            out.putLong(acknowledgement.producerId());
        } else if (record instanceof Page page) {
            out.putLong(page.firstOffset());
        }
        return written(out);
    }

    static byte[] encodeValue(ShareStateRecord record) {
        if (record instanceof Snapshot snapshot) {
            return snapshot.value() == null ? null : encode(snapshot.value());
        }
        if (record instanceof Page page) {
            return page.value() == null ? null : encode(page.value());
        }
        AcknowledgementValue value = ((Acknowledgement) record).value();
        return value == null ? null : encode(value);
    }

    private static byte[] encode(SnapshotValue value) {
        byte[] attempt = value.attempt() == null ? new byte[0] : encode(value.attempt());
        ByteBuffer out = ByteBuffer.allocate(MAX_FIXED_BYTES + MAX_RANGE_BYTES * value.ranges().size() + attempt.length);
        out.putShort(VERSION).putLong(value.stateEpoch()).putInt(value.leaderEpoch()).putInt(value.logEpoch()).putLong(value.startOffset());
        putRanges(out, value.ranges());
        // Release 0.3 ignores what follows the ranges.
        boolean extended = value.pageEpoch() != value.stateEpoch() || value.skipped() > 0 || value.attempt() != null
                || value.ranges().stream().anyMatch(range -> range.dueMs() > 0);
        if (extended || value.topicPartitions() > 0) {
            ByteUtils.writeVarint(value.topicPartitions(), out);
        }
        if (extended) {
            ByteUtils.writeVarlong(value.stateEpoch() - value.pageEpoch(), out);
            ByteUtils.writeVarlong(value.skipped(), out);
            RangeCodec.putDueTimes(out, value.ranges());
        }
        return written(out.put(attempt)); // Release 0.4 ignores what follows the due times.
    }

    static byte[] encode(DeadLetterAttempt attempt) {
        byte[] topic = attempt.topic().getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(MAX_FIXED_BYTES + topic.length + MAX_RANGE_BYTES * attempt.ranges().size());
        putRanges(out.putLong(attempt.number()).putLong(attempt.timeMs()).put((byte) attempt.cause()), attempt.ranges());
        return written(putString(out, topic).putInt(attempt.partition()).putLong(attempt.producerId()).putInt(attempt.sequence()));
    }

    private static byte[] encode(PageValue value) {
        ByteBuffer page = value.page().bytes();
        return written(ByteBuffer.allocate(MAX_FIXED_BYTES + page.remaining()).putShort(VERSION).putLong(value.pageEpoch()).put(page));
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
        if (type != SNAPSHOT && type != ACKNOWLEDGEMENT && type != PAGE) {
            return null;
        }
        try {
            ShareKey shareKey = new ShareKey(string(in), new Uuid(in.getLong(), in.getLong()), in.getInt());
            if (type == PAGE) {
                return new Page(shareKey, in.getLong(), value == null ? null : page(afterVersion(value)));
            }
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
        long stateEpoch = in.getLong();
        int leaderEpoch = in.getInt();
        int logEpoch = in.getInt();
        long startOffset = in.getLong();
        List<StateRange> ranges = ranges(in);
        int topicPartitions = in.hasRemaining() ? ByteUtils.readVarint(in) : 0;
        boolean extended = in.hasRemaining();
        long pageEpoch = extended ? stateEpoch - ByteUtils.readVarlong(in) : stateEpoch;
        long skipped = extended ? ByteUtils.readVarlong(in) : 0;
        List<StateRange> timed = extended ? RangeCodec.withDueTimes(ranges, in) : ranges;
        return new SnapshotValue(stateEpoch, leaderEpoch, logEpoch, startOffset, timed, topicPartitions, pageEpoch, skipped, attempt(in));
    }

    /** Returns null if no bytes remain. */
    static DeadLetterAttempt attempt(ByteBuffer in) {
        return !in.hasRemaining() ? null
                : new DeadLetterAttempt(in.getLong(), in.getLong(), in.get(), ranges(in), string(in), in.getInt(), in.getLong(), in.getInt());
    }

    private static PageValue page(ByteBuffer in) {
        return new PageValue(in.getLong(), StatePage.decode(in));
    }

    private static AcknowledgementValue acknowledgement(ByteBuffer in) {
        return new AcknowledgementValue(in.getLong(), string(in), ranges(in), ranges(in));
    }

    private static ByteBuffer putString(ByteBuffer out, byte[] utf8) {
        ByteUtils.writeVarint(utf8.length, out);
        return out.put(utf8);
    }

    private static String string(ByteBuffer in) {
        byte[] utf8 = new byte[RangeCodec.length(in)];
        in.get(utf8);
        return new String(utf8, StandardCharsets.UTF_8);
    }

    private static byte[] written(ByteBuffer out) {
        return Arrays.copyOf(out.array(), out.position());
    }
}
