package org.milena.broker.backup.format;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.DeflaterOutputStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.milena.broker.remote.Checksums;

/** Writes the values that a {@link Decoder} reads. Numbers are Kafka's varlongs; texts, bytes and collections begin with their length. */
public final class Encoder {

    static final byte[] TITLE = "milena-backup 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_VARLONG_BYTES = 10;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteBuffer scratch = ByteBuffer.allocate(MAX_VARLONG_BYTES);

    public Encoder number(long value) {
        ByteUtils.writeVarlong(value, scratch.clear());
        out.write(scratch.array(), 0, scratch.position());
        return this;
    }

    public Encoder flag(boolean value) {
        return number(value ? 1 : 0);
    }

    public Encoder bytes(byte[] value) {
        number(value.length);
        out.writeBytes(value);
        return this;
    }

    public Encoder text(String value) {
        return bytes(value.getBytes(StandardCharsets.UTF_8));
    }

    public Encoder uuid(Uuid value) {
        return number(value.getMostSignificantBits()).number(value.getLeastSignificantBits());
    }

    public <T> Encoder nullable(T value, Consumer<T> writer) {
        flag(value != null);
        if (value != null) {
            writer.accept(value);
        }
        return this;
    }

    public <T> Encoder list(Collection<T> values, Consumer<T> writer) {
        number(values.size());
        values.forEach(writer);
        return this;
    }

    /** Sorts the keys, so that equal maps have equal bytes. */
    public <K extends Comparable<K>, V> Encoder map(Map<K, V> values, Consumer<K> keyWriter, Consumer<V> valueWriter) {
        number(values.size());
        new TreeMap<>(values).forEach((key, value) -> {
            keyWriter.accept(key);
            valueWriter.accept(value);
        });
        return this;
    }

    public byte[] toBytes() {
        return out.toByteArray();
    }

    /** The values as an object or file: a title with the format's version, the deflated values, and a checksum of both. */
    public byte[] seal() {
        ByteArrayOutputStream sealed = new ByteArrayOutputStream();
        sealed.writeBytes(TITLE);
        try (DeflaterOutputStream deflated = new DeflaterOutputStream(sealed)) {
            out.writeTo(deflated);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        sealed.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(Checksums.of(sealed.toByteArray())).array());
        return sealed.toByteArray();
    }
}
