package org.milena.connect.converter;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.connect.errors.DataException;

/** One Avro payload being read. Unlike Avro's own readers, it never allocates more than the payload's size justifies. */
final class AvroInput {

    /** Nulls and empty records take no bytes, so a collection of them is limited by this number instead. */
    private static final int MAX_EMPTY_ITEMS = 10_000;

    private final BinaryDecoder in;
    private final int size;
    private long itemsLeft;

    AvroInput(byte[] bytes, int from) {
        size = bytes.length - from;
        in = DecoderFactory.get().binaryDecoder(bytes, from, size, null);
        itemsLeft = (long) size + MAX_EMPTY_ITEMS;
    }

    /** For numbers and booleans. */
    BinaryDecoder decoder() {
        return in;
    }

    byte[] bytes(long length) throws IOException {
        if (length < 0 || length > size) {
            throw new EOFException();
        }
        byte[] bytes = new byte[(int) length];
        in.readFixed(bytes);
        return bytes;
    }

    String string() throws IOException {
        byte[] bytes = bytes(in.readLong());
        String text = new String(bytes, StandardCharsets.UTF_8);
        if (text.indexOf('\uFFFD') >= 0) { // either the character itself or the replacement for invalid bytes
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        }
        return text;
    }

    /** Returns the number of items in the next block of an array or map, or 0 at its end. */
    long block() throws IOException {
        long count = in.readLong();
        if (count < 0) {
            count = -count;
            in.readLong(); // the block's size in bytes
        }
        if (count < 0 || count > itemsLeft) {
            throw new DataException("a collection has more items than the data can hold");
        }
        itemsLeft -= count;
        return count;
    }

    int index(int choices) throws IOException {
        int index = in.readInt();
        if (index < 0 || index >= choices) {
            throw new DataException("there is no union branch or enum symbol " + index);
        }
        return index;
    }
}
