package org.milena.schema.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads the fields of encoded Protobuf messages without a Protobuf library, which this module does not have. */
final class ProtobufBytes {

    static final int VARINT = 0;
    static final int FIXED64 = 1;
    static final int LENGTH_DELIMITED = 2;
    static final int FIXED32 = 5;
    static final int WIRE_TYPE_BITS = 3;
    private static final int WIRE_TYPE_MASK = 7;
    private static final long INVALID = -1;

    private ProtobufBytes() {
    }

    static String text(ByteBuffer message, int number) {
        List<ByteBuffer> values = fields(message, number);
        return values.isEmpty() ? "" : StandardCharsets.UTF_8.decode(values.get(values.size() - 1)).toString();
    }

    /** Returns 0 if the field is absent. */
    static long integer(ByteBuffer message, int number) {
        List<ByteBuffer> values = fields(message, number);
        return values.isEmpty() ? 0 : varint(values.get(values.size() - 1));
    }

    /**
     * Returns the encoded values of one field of a descriptor.
     *
     * @throws IllegalArgumentException if the descriptor is damaged
     */
    static List<ByteBuffer> fields(ByteBuffer message, int number) {
        List<ByteBuffer> values = new ArrayList<>();
        ByteBuffer in = message.duplicate();
        while (in.hasRemaining()) {
            long tag = varint(in);
            int length = valueLength(in, tag);
            if (length < 0) {
                throw new IllegalArgumentException("The schema is not a Protobuf descriptor");
            }
            if (tag >>> WIRE_TYPE_BITS == number) {
                values.add(in.slice(in.position(), length));
            }
            in.position(in.position() + length);
        }
        return values;
    }

    /** Moves the position from the end of a tag to the start of its value. Returns a negative number for a group or a damaged value. */
    static int valueLength(ByteBuffer in, long tag) {
        long length = switch ((int) (tag & WIRE_TYPE_MASK)) {
            case VARINT -> varintLength(in);
            case FIXED64 -> Long.BYTES;
            case LENGTH_DELIMITED -> varint(in);
            case FIXED32 -> Integer.BYTES;
            default -> INVALID;
        };
        return (int) (length < 0 || length > in.remaining() ? INVALID : length);
    }

    private static int varintLength(ByteBuffer in) {
        int start = in.position();
        varint(in);
        int length = in.position() - start;
        in.position(start);
        return length;
    }

    /** Returns a negative number if the varint does not end. */
    static long varint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        return INVALID;
    }
}
