package org.milena.broker.backup.format;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.zip.InflaterInputStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.milena.broker.remote.Checksums;

/** Reads what an {@link Encoder} has written. */
public final class Decoder {

    private final ByteBuffer in;

    public Decoder(byte[] bytes) {
        in = ByteBuffer.wrap(bytes);
    }

    /**
     * Reads the result of {@link Encoder#seal}.
     *
     * @param name of the object or file, as the subject of a message
     */
    public static Decoder unseal(String name, byte[] sealed) {
        int start = Encoder.TITLE.length;
        int end = sealed.length - Integer.BYTES;
        if (end < start || ByteBuffer.wrap(sealed).getInt(end) != Checksums.of(sealed, end)) {
            throw new BackupException.Damaged(name + " is damaged: its checksum is wrong");
        }
        if (!Arrays.equals(sealed, 0, start, Encoder.TITLE, 0, start)) {
            throw new BackupException(name + " was written by a later release of Milena. Use that release");
        }
        try (InputStream inflated = new InflaterInputStream(new ByteArrayInputStream(sealed, start, end - start))) {
            return new Decoder(inflated.readAllBytes());
        } catch (IOException e) {
            throw new BackupException.Damaged(name + " is damaged: " + e.getMessage());
        }
    }

    /** Whether more values follow. A later release may add some at the end, where an earlier one does not look. */
    public boolean hasMore() {
        return in.hasRemaining();
    }

    public long number() {
        return ByteUtils.readVarlong(in);
    }

    public int integer() {
        return Math.toIntExact(number());
    }

    public boolean flag() {
        return number() != 0;
    }

    public byte[] bytes() {
        int length = integer();
        byte[] value = Utils.toArray(in.slice(in.position(), length));
        in.position(in.position() + length);
        return value;
    }

    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    public Uuid uuid() {
        return new Uuid(number(), number());
    }

    public <T> T nullable(Supplier<T> reader) {
        return flag() ? reader.get() : null;
    }

    public <T> List<T> list(Supplier<T> reader) {
        List<T> values = new ArrayList<>();
        for (int count = integer(); count > 0; count--) {
            values.add(reader.get());
        }
        return values;
    }

    public <K, V> Map<K, V> map(Supplier<K> keyReader, Supplier<V> valueReader) {
        Map<K, V> values = new LinkedHashMap<>();
        for (int count = integer(); count > 0; count--) {
            values.put(keyReader.get(), valueReader.get());
        }
        return values;
    }
}
