package org.milena.connector.schema;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.utils.internals.ByteUtils;

/**
 * Checks the lengths and counts in Avro data before the library reads it. The library allocates whatever they claim, so a damaged record of ten
 * bytes could exhaust the heap of the server, which also runs the broker. Used by one thread at a time.
 */
final class AvroLengths {

    private static final int MAX_DEPTH = 1000;
    /** Nulls and empty records take no bytes, so the size of the data does not limit their number. */
    private static final int BASE_VALUES = 1_000_000;
    private static final int VALUES_PER_BYTE = 10;

    private final Shape root;
    private long valuesLeft;

    /** The constants of Avro's {@code Schema.Type}. */
    private enum Type { RECORD, ENUM, ARRAY, MAP, UNION, FIXED, STRING, BYTES, INT, LONG, FLOAT, DOUBLE, BOOLEAN, NULL }

    /** What the encoding depends on. The children can lead back to the shape itself. */
    private record Shape(Type type, int fixedSize, List<Shape> children) {
    }

    /** @param schema the writer's schema */
    AvroLengths(Library avro, Object schema) {
        this.root = shape(avro, schema, new IdentityHashMap<>());
    }

    private static Shape shape(Library avro, Object schema, Map<Object, Shape> known) {
        if (known.containsKey(schema)) {
            return known.get(schema);
        }
        Type type = Type.valueOf(avro.call(schema, "getType").toString());
        Shape shape = new Shape(type, type == Type.FIXED ? (Integer) avro.call(schema, "getFixedSize") : 0, new ArrayList<>());
        known.put(schema, shape);
        for (Object child : children(avro, schema)) {
            shape.children().add(shape(avro, child, known));
        }
        return shape;
    }

    /** The schemas that a schema contains directly. */
    static List<?> children(Library avro, Object schema) {
        return switch (Type.valueOf(avro.call(schema, "getType").toString())) {
            case RECORD -> ((List<?>) avro.call(schema, "getFields")).stream().map(field -> avro.call(field, "schema")).toList();
            case UNION -> (List<?>) avro.call(schema, "getTypes");
            case ARRAY -> List.of(avro.call(schema, "getElementType"));
            case MAP -> List.of(avro.call(schema, "getValueType"));
            default -> List.of();
        };
    }

    /** @throws IllegalArgumentException unless the buffer's remaining bytes are exactly one value. Its position is not changed */
    void check(ByteBuffer payload) {
        ByteBuffer in = payload.duplicate();
        valuesLeft = BASE_VALUES + (long) VALUES_PER_BYTE * in.remaining();
        try {
            skip(root, in, 0);
        } catch (BufferUnderflowException e) {
            throw invalid("it ends too early");
        }
        if (in.hasRemaining()) {
            throw new IllegalArgumentException("The data is longer than its Avro schema allows");
        }
    }

    private void skip(Shape shape, ByteBuffer in, int depth) {
        if (--valuesLeft < 0 || depth > MAX_DEPTH) {
            throw new IllegalArgumentException("The Avro data has too many values, or is nested more than " + MAX_DEPTH + " levels deep");
        }
        switch (shape.type()) {
            case RECORD -> {
                for (Shape field : shape.children()) {
                    skip(field, in, depth + 1);
                }
            }
            case UNION -> skip(branch(shape, ByteUtils.readVarlong(in)), in, depth + 1);
            case ARRAY, MAP -> skipBlocks(shape, in, depth + 1);
            case STRING, BYTES -> skipBytes(in, ByteUtils.readVarlong(in));
            case FIXED -> skipBytes(in, shape.fixedSize());
            case ENUM, INT, LONG -> ByteUtils.readVarlong(in);
            case FLOAT -> in.getFloat();
            case DOUBLE -> in.getDouble();
            case BOOLEAN -> in.get();
            case NULL -> { }
        }
    }

    /** A block with a negative count states its size too, which the library trusts when it skips the block. */
    private void skipBlocks(Shape shape, ByteBuffer in, int depth) {
        for (long count = ByteUtils.readVarlong(in); count != 0; count = ByteUtils.readVarlong(in)) {
            long size = count < 0 ? ByteUtils.readVarlong(in) : 0;
            int start = in.position();
            for (long left = count; left != 0; left -= Long.signum(count)) {
                if (shape.type() == Type.MAP) {
                    skipBytes(in, ByteUtils.readVarlong(in));
                }
                skip(shape.children().get(0), in, depth);
            }
            if (count < 0 && size != in.position() - start) {
                throw invalid("a block does not have the " + size + " bytes that it states");
            }
        }
    }

    private static Shape branch(Shape union, long index) {
        if (index < 0 || index >= union.children().size()) {
            throw invalid("there is no union branch " + index);
        }
        return union.children().get((int) index);
    }

    private static void skipBytes(ByteBuffer in, long length) {
        if (length < 0 || length > in.remaining()) {
            throw invalid("a length of " + length + " bytes does not fit the record");
        }
        in.position(in.position() + (int) length);
    }

    private static IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException("The data does not match its Avro schema: " + problem);
    }
}
