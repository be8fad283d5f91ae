package org.milena.client;

import io.airlift.compress.lz4.Lz4Decompressor;
import io.airlift.compress.snappy.SnappyDecompressor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.GZIPInputStream;
import org.apache.kafka.common.record.internal.CompressionType;

/**
 * Reads what producers have compressed, in Java alone: kafka-clients does it by native libraries, which WildFly can't load from a resource
 * adapter. Kafka's LZ4 and Snappy are streams of blocks, in LZ4's frame format and in that of snappy-java; checksums within are not looked at, the batch has its own.
 *
 * <p>Records are decompressed as they are read. What has to be decompressed whole is limited to {@link #MOST_AT_ONCE}.
 */
final class Decompression {

    /** As much as Kafka's clients allow a window of zstd. */
    static final int MOST_AT_ONCE = 128 * 1024 * 1024;

    private static final int LZ4_MAGIC = 0x184D2204;
    /** The highest bit of an LZ4 block's size: the block is not compressed. */
    private static final int LZ4_PLAIN = 1 << 31;
    private static final byte[] SNAPPY_JAVA = {(byte) 0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0};
    private static final int SNAPPY_JAVA_HEADER = 16;

    private Decompression() {
    }

    /**
     * @param bytes may be written to
     * @throws IOException the bytes are not what the batch's header calls them; also later, from the stream
     */
    static InputStream open(CompressionType type, byte[] bytes, int from) throws IOException {
        try {
            return switch (type) {
                case NONE -> new ByteArrayInputStream(bytes, from, bytes.length - from);
                case GZIP -> new GZIPInputStream(new ByteArrayInputStream(bytes, from, bytes.length - from), 8 * 1024);
                case ZSTD -> new Runtime2Io(type.name, ZstdDecompression.open(bytes, from));
                case LZ4 -> new Runtime2Io(type.name, lz4(ByteBuffer.wrap(bytes, from, bytes.length - from).order(ByteOrder.LITTLE_ENDIAN)));
                case SNAPPY -> new Runtime2Io(type.name, snappy(bytes, from));
            };
        } catch (RuntimeException e) {
            throw unreadable(type.name, e);
        }
    }

    private static IOException unreadable(String codec, RuntimeException e) {
        return new IOException("the " + codec + " data can't be decompressed: " + (e.getMessage() == null ? e : e.getMessage()), e);
    }

    private static InputStream lz4(ByteBuffer in) throws IOException {
        if (in.getInt() != LZ4_MAGIC) {
            throw new IOException("the lz4 data does not begin as a frame");
        }
        int flags = in.get();
        int block = 1 << 8 + 2 * (in.get() >> 4 & 7);
        boolean blockChecksums = (flags & 0x10) != 0;
        in.position(in.position() + ((flags & 0x08) != 0 ? 8 : 0) + 1); // the content's size, the header's checksum
        if ((flags & 0x20) == 0) {
            throw new IOException("the lz4 frame has blocks that depend on each other, which Kafka does not allow");
        }
        Lz4Decompressor lz4 = new Lz4Decompressor();
        byte[] plain = new byte[block];
        return new BlockStream(() -> {
            int size = in.getInt();
            if (size == 0) {
                return null;
            }
            int length = size & ~LZ4_PLAIN;
            int at = in.position();
            if (length > in.remaining()) {
                throw new IOException("an lz4 block ends beyond its batch");
            }
            in.position(at + length + (blockChecksums ? 4 : 0));
            return length != size ? ByteBuffer.wrap(in.array(), at, length)
                    : ByteBuffer.wrap(plain, 0, lz4.decompress(in.array(), at, length, plain, 0, plain.length));
        });
    }

    /** As snappy-java frames it; or, as librdkafka sends it, one block without a frame. */
    private static InputStream snappy(byte[] bytes, int from) throws IOException {
        SnappyDecompressor snappy = new SnappyDecompressor();
        ByteBuffer in = ByteBuffer.wrap(bytes, from, bytes.length - from);
        boolean framed = in.remaining() >= SNAPPY_JAVA_HEADER
                && ByteBuffer.wrap(bytes, from, SNAPPY_JAVA.length).equals(ByteBuffer.wrap(SNAPPY_JAVA));
        if (!framed) {
            return new ByteArrayInputStream(block(snappy, bytes, from, bytes.length - from));
        }
        in.position(from + SNAPPY_JAVA_HEADER);
        return new BlockStream(() -> {
            if (!in.hasRemaining()) {
                return null;
            }
            int length = in.getInt();
            int at = in.position();
            if (length < 0 || length > in.remaining()) {
                throw new IOException("a snappy block ends beyond its batch");
            }
            in.position(at + length);
            return ByteBuffer.wrap(block(snappy, bytes, at, length));
        });
    }

    private static byte[] block(SnappyDecompressor snappy, byte[] bytes, int from, int length) throws IOException {
        int size = SnappyDecompressor.getUncompressedLength(bytes, from);
        if (size > MOST_AT_ONCE) {
            throw new IOException("a snappy block declares " + size + " uncompressed bytes, which exceeds the limit of " + MOST_AT_ONCE + " bytes");
        }
        byte[] plain = new byte[size];
        snappy.decompress(bytes, from, length, plain, 0, plain.length);
        return plain;
    }

    /** Decompressors tell of broken data by runtime exceptions. */
    private static final class Runtime2Io extends InputStream {

        private final String codec;
        private final InputStream in;

        private Runtime2Io(String codec, InputStream in) {
            this.codec = codec;
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            try {
                return in.read(into, from, length);
            } catch (RuntimeException e) {
                throw unreadable(codec, e);
            }
        }
    }
}
