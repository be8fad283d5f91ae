package org.milena.schema.wire;

import static org.milena.schema.wire.ProtobufBytes.FIXED32;
import static org.milena.schema.wire.ProtobufBytes.FIXED64;
import static org.milena.schema.wire.ProtobufBytes.LENGTH_DELIMITED;
import static org.milena.schema.wire.ProtobufBytes.VARINT;
import static org.milena.schema.wire.ProtobufBytes.WIRE_TYPE_BITS;
import static org.milena.schema.wire.ProtobufBytes.fields;
import static org.milena.schema.wire.ProtobufBytes.integer;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The numbers and wire types of a Protobuf message's fields, which show whether a payload can be that message. Immutable. */
final class MessageFields {

    // field numbers and enum values in descriptor.proto
    private static final int MESSAGE_FIELDS = 2;
    private static final int MESSAGE_EXTENSION_RANGES = 5;
    private static final int RANGE_START = 1;
    private static final int RANGE_END = 2;
    private static final int FIELD_NUMBER = 3;
    private static final int FIELD_LABEL = 4;
    private static final int FIELD_TYPE = 5;
    private static final int LABEL_REPEATED = 3;
    private static final int TYPE_UNRESOLVED = 0;
    private static final int TYPE_DOUBLE = 1;
    private static final int TYPE_FLOAT = 2;
    private static final int TYPE_FIXED64 = 6;
    private static final int TYPE_FIXED32 = 7;
    private static final int TYPE_STRING = 9;
    private static final int TYPE_MESSAGE = 11;
    private static final int TYPE_BYTES = 12;
    private static final int TYPE_SFIXED32 = 15;
    private static final int TYPE_SFIXED64 = 16;

    /** Sorted. */
    private final long[] tags;
    /** The exclusive end of each range, by its start. */
    private final NavigableMap<Long, Long> extensionRanges = new TreeMap<>();

    MessageFields(ByteBuffer descriptorProto) {
        tags = fields(descriptorProto, MESSAGE_FIELDS).stream().flatMapToLong(MessageFields::tagsOf).sorted().toArray();
        for (ByteBuffer range : fields(descriptorProto, MESSAGE_EXTENSION_RANGES)) {
            extensionRanges.put(integer(range, RANGE_START), integer(range, RANGE_END));
        }
    }

    private static LongStream tagsOf(ByteBuffer field) {
        long first = integer(field, FIELD_NUMBER) << WIRE_TYPE_BITS;
        int type = (int) integer(field, FIELD_TYPE);
        boolean mayBePacked = integer(field, FIELD_LABEL) == LABEL_REPEATED;
        boolean mayBeMessage = type == TYPE_UNRESOLVED;
        return mayBePacked || mayBeMessage ? LongStream.of(first | wireType(type), first | LENGTH_DELIMITED) : LongStream.of(first | wireType(type));
    }

    private static int wireType(int type) {
        return switch (type) {
            case TYPE_DOUBLE, TYPE_FIXED64, TYPE_SFIXED64 -> FIXED64;
            case TYPE_FLOAT, TYPE_FIXED32, TYPE_SFIXED32 -> FIXED32;
            case TYPE_STRING, TYPE_MESSAGE, TYPE_BYTES -> LENGTH_DELIMITED;
            default -> VARINT;
        };
    }

    /** Whether the message declares every field in the remaining bytes, with that wire type. The position is left unchanged. */
    boolean fit(ByteBuffer payload) {
        ByteBuffer in = payload.duplicate();
        while (in.hasRemaining()) {
            long tag = ProtobufBytes.varint(in);
            int length = ProtobufBytes.valueLength(in, tag);
            if (length < 0 || !isDeclared(tag)) {
                return false;
            }
            in.position(in.position() + length);
        }
        return true;
    }

    private boolean isDeclared(long tag) {
        if (Arrays.binarySearch(tags, tag) >= 0) {
            return true;
        }
        long number = tag >>> WIRE_TYPE_BITS;
        Map.Entry<Long, Long> range = extensionRanges.floorEntry(number);
        return range != null && number < range.getValue();
    }
}
