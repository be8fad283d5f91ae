package org.milena.client;

import io.airlift.compress.zstd.ZstdDecompressor;
import io.airlift.compress.zstd.ZstdInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Decompresses Zstandard data (RFC 8878), working around a limit of the decompression library. The data is a sequence of frames. Each frame declares
 * a window size, which is how far back the frame may refer to bytes that are already decompressed. The library rejects windows over 8 MiB, but
 * compression levels 20 to 22 declare larger windows even for small inputs.
 *
 * <p>If all windows are within the limit, the data is decompressed as a stream. Otherwise each frame header is rewritten to declare 8 MiB, and all
 * frames are decompressed into one array. The false window size does no harm, because the library then resolves back-references in that array,
 * whatever their distance.
 */
final class ZstdDecompression {

    private static final int MAGIC = 0xFD2FB528;
    private static final int MAX_BLOCK_BYTES = 128 * 1024;
    private static final int MAX_WINDOW_BYTES = 8 * 1024 * 1024;
    /** {@link #MAX_WINDOW_BYTES} encoded as a window descriptor: exponent 13 (1 KiB times 2^13) and mantissa 0. */
    private static final byte MAX_WINDOW_DESCRIPTOR = 13 << 3;
    /** The size of the shortest frame header: the magic number, the frame header descriptor and the window descriptor. */
    private static final int MIN_HEADER_BYTES = 6;
    private static final int SINGLE_SEGMENT_FLAG = 0x20;
    private static final int CHECKSUM_FLAG = 0x04;
    private static final int DICTIONARY_ID_MASK = 0x03;

    /**
     * The position and limits of one frame.
     *
     * @param blocksOffset the offset of the first block, after the frame header
     * @param end the offset after the frame's last byte
     * @param window the window size, which is the maximum distance of a back-reference
     * @param maxBytes   an upper bound of the decompressed size
     */
    private record Frame(int blocksOffset, int end, long window, long maxBytes, boolean hasChecksum) {
    }

    private ZstdDecompression() {
    }

    /**
     * Returns a stream of the decompressed data.
     *
     * @param bytes contains the compressed data from {@code offset} to its end; the frame headers may be overwritten
     * @throws IOException if the data is corrupt, or if it must be decompressed into one array and exceeds that array's maximum size of {@value
     *     Decompression#MOST_AT_ONCE} bytes
     */
    static InputStream open(byte[] bytes, int offset) throws IOException {
        List<Frame> frames = new ArrayList<>(1);
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes, offset, bytes.length - offset).order(ByteOrder.LITTLE_ENDIAN);
            while (in.hasRemaining()) {
                frames.add(parseFrame(in));
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new IOException("the zstd data ends within a frame", e);
        }
        if (frames.stream().allMatch(frame -> frame.window() <= MAX_WINDOW_BYTES)) {
            return new ZstdInputStream(new ByteArrayInputStream(bytes, offset, bytes.length - offset));
        }
        return new ByteArrayInputStream(decompressIntoArray(bytes, frames));
    }

    /** Reads the headers of the frame at the buffer's position without decompressing it, and advances the buffer to the end of the frame. */
    private static Frame parseFrame(ByteBuffer in) throws IOException {
        if (in.getInt() != MAGIC) {
            throw new IOException("the zstd data does not begin with a frame header");
        }
        int descriptor = in.get();
        boolean singleSegment = (descriptor & SINGLE_SEGMENT_FLAG) != 0;
        if ((descriptor & DICTIONARY_ID_MASK) != 0) {
            throw new IOException("the zstd data requires a dictionary, which Kafka does not support");
        }
        // A single-segment frame has no window descriptor: its window is as large as its decompressed content.
        long window = singleSegment ? 0 : windowSize(in.get());
        long contentBytes = readContentSize(in, descriptor >> 6 & 3, singleSegment);
        int blocksOffset = in.position();
        long maxBytes = 0;
        for (boolean last = false; !last; ) {
            // A block header has three bytes: a last-block bit, two bits for the type (0 raw, 1 one repeated byte, 2 compressed), and the length.
            int header = in.get() & 0xff | (in.getShort() & 0xffff) << 8;
            last = (header & 1) != 0;
            int length = header >>> 3;
            int type = header >> 1 & 3;
            maxBytes += type == 2 ? MAX_BLOCK_BYTES : length;
            in.position(in.position() + (type == 1 ? 1 : length));
        }
        boolean hasChecksum = (descriptor & CHECKSUM_FLAG) != 0;
        in.position(in.position() + (hasChecksum ? 4 : 0));
        return new Frame(blocksOffset, in.position(), singleSegment ? contentBytes : window,
                contentBytes < 0 ? maxBytes : Math.min(contentBytes, maxBytes), hasChecksum);
    }

    /** Decodes a window descriptor into bytes. Its upper five bits are an exponent, and its lower three bits add eighths of that power of two. */
    private static long windowSize(byte descriptor) {
        long base = 1L << 10 + (descriptor >> 3 & 31);
        return base + base / 8 * (descriptor & 7);
    }

    /**
     * Reads the decompressed size from a frame header. Returns -1 if the header does not contain it.
     *
     * @param sizeFlag the two bits of the frame header descriptor that select the width of the size field
     */
    private static long readContentSize(ByteBuffer in, int sizeFlag, boolean singleSegment) {
        return switch (sizeFlag) {
            case 0 -> singleSegment ? in.get() & 0xff : -1;
            case 1 -> (in.getShort() & 0xffff) + 256;
            case 2 -> in.getInt() & 0xffffffffL;
            default -> in.getLong() & Long.MAX_VALUE;
        };
    }

    private static byte[] decompressIntoArray(byte[] bytes, List<Frame> frames) throws IOException {
        long maxBytes = frames.stream().mapToLong(Frame::maxBytes).sum();
        byte[] output = new byte[(int) Math.min(maxBytes, Decompression.MOST_AT_ONCE)]; // a cap in bytes, which bounds the heap use
        ZstdDecompressor zstd = new ZstdDecompressor();
        int length = 0;
        for (Frame frame : frames) {
            // Overwrite the bytes before the first block with a minimal frame header that declares a window of 8 MiB.
            int headerOffset = frame.blocksOffset() - MIN_HEADER_BYTES;
            ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).position(headerOffset).putInt(MAGIC)
                    .put((byte) (frame.hasChecksum() ? CHECKSUM_FLAG : 0)).put(MAX_WINDOW_DESCRIPTOR);
            try {
                length += zstd.decompress(bytes, headerOffset, frame.end() - headerOffset, output, length, output.length - length);
            } catch (RuntimeException e) {
                if (maxBytes > output.length) {
                    throw new IOException("the zstd data has a window of " + frame.window() + " bytes and appears to exceed the "
                            + "decompression limit of " + output.length + " bytes: " + e.getMessage(), e);
                }
                throw e;
            }
        }
        return length == output.length ? output : Arrays.copyOf(output, length);
    }
}
