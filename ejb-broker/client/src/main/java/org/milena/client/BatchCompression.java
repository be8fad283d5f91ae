package org.milena.client;

import io.airlift.compress.Compressor;
import io.airlift.compress.lz4.Lz4Compressor;
import io.airlift.compress.snappy.SnappyCompressor;
import io.airlift.compress.zstd.ZstdCompressor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.zip.CRC32C;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;

/** Compresses a record batch without native libraries, for the reason that {@link Decompression} gives. */
final class BatchCompression {

    private static final int HEADER_BYTES = DefaultRecordBatch.RECORD_BATCH_OVERHEAD;
    private static final int CRC_OFFSET = 17;
    private static final int ATTRIBUTES_OFFSET = 21;
    private static final int BLOCK_BYTES = 64 * 1024;
    /** A frame of independent 64 KiB blocks without checksums, and the checksum of this header. */
    private static final byte[] LZ4_HEADER = HexFormat.of().parseHex("04224d18604082");
    /** The highest bit of an LZ4 block's size marks an uncompressed block. */
    private static final int LZ4_UNCOMPRESSED = 1 << 31;
    /** The magic bytes of snappy-java, its version and the oldest compatible version. */
    private static final byte[] SNAPPY_HEADER = HexFormat.of().parseHex("82534e41505059000000000100000001");

    private BatchCompression() {
    }

    /**
     * Returns the same batch if compression would not make it smaller, so that a size limit holds for both.
     *
     * @param batch one uncompressed batch in a heap buffer
     * @param type not NONE
     */
    static MemoryRecords compress(MemoryRecords batch, CompressionType type) {
        ByteBuffer plain = batch.buffer();
        int start = plain.arrayOffset() + plain.position();
        ByteArrayOutputStream out = new ByteArrayOutputStream(HEADER_BYTES + plain.remaining() / 2);
        out.write(plain.array(), start, HEADER_BYTES);
        write(type, plain.array(), start + HEADER_BYTES, plain.remaining() - HEADER_BYTES, out);
        if (out.size() >= plain.remaining()) {
            return batch;
        }
        ByteBuffer compressed = ByteBuffer.wrap(out.toByteArray());
        compressed.putInt(Records.SIZE_OFFSET, out.size() - Records.LOG_OVERHEAD);
        compressed.putShort(ATTRIBUTES_OFFSET, (short) (compressed.getShort(ATTRIBUTES_OFFSET) | type.id));
        CRC32C crc = new CRC32C();
        crc.update(compressed.array(), ATTRIBUTES_OFFSET, out.size() - ATTRIBUTES_OFFSET);
        return MemoryRecords.readableRecords(compressed.putInt(CRC_OFFSET, (int) crc.getValue()));
    }

    private static void write(CompressionType type, byte[] in, int from, int length, ByteArrayOutputStream out) {
        switch (type) {
            case GZIP -> gzip(in, from, length, out);
            case SNAPPY -> snappy(in, from, from + length, out);
            case LZ4 -> lz4(in, from, from + length, out);
            default -> {
                Compressor zstd = new ZstdCompressor();
                byte[] frame = new byte[zstd.maxCompressedLength(length)];
                out.write(frame, 0, zstd.compress(in, from, length, frame, 0, frame.length));
            }
        }
    }

    private static void gzip(byte[] in, int from, int length, OutputStream out) {
        try (OutputStream gzip = new GZIPOutputStream(out)) {
            gzip.write(in, from, length);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void snappy(byte[] in, int from, int end, ByteArrayOutputStream out) {
        Compressor snappy = new SnappyCompressor();
        byte[] block = new byte[snappy.maxCompressedLength(Math.min(BLOCK_BYTES, end - from))];
        out.writeBytes(SNAPPY_HEADER);
        for (int at = from; at < end; at += BLOCK_BYTES) {
            int size = snappy.compress(in, at, Math.min(BLOCK_BYTES, end - at), block, 0, block.length);
            writeInt(size, ByteOrder.BIG_ENDIAN, out);
            out.write(block, 0, size);
        }
    }

    private static void lz4(byte[] in, int from, int end, ByteArrayOutputStream out) {
        Compressor lz4 = new Lz4Compressor();
        byte[] block = new byte[lz4.maxCompressedLength(Math.min(BLOCK_BYTES, end - from))];
        out.writeBytes(LZ4_HEADER);
        for (int at = from; at < end; at += BLOCK_BYTES) {
            int length = Math.min(BLOCK_BYTES, end - at);
            int size = lz4.compress(in, at, length, block, 0, block.length);
            if (size < length) {
                writeInt(size, ByteOrder.LITTLE_ENDIAN, out);
                out.write(block, 0, size);
            } else { // a block must not exceed the frame's block size
                writeInt(length | LZ4_UNCOMPRESSED, ByteOrder.LITTLE_ENDIAN, out);
                out.write(in, at, length);
            }
        }
        writeInt(0, ByteOrder.LITTLE_ENDIAN, out);
    }

    private static void writeInt(int value, ByteOrder order, ByteArrayOutputStream out) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).order(order).putInt(value).array());
    }
}
