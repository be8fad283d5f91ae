package org.milena.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdOutputStreamNoFinalizer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import org.apache.kafka.common.record.internal.CompressionType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests decompression of frames that the native zstd library has written with various window sizes. */
class ZstdDecompressionTest {

    private static final int MIB = 1024 * 1024;
    private static final int BATCH_HEADER_BYTES = 61;

    private static byte[] decompress(byte[] frames) throws IOException {
        byte[] batch = new byte[BATCH_HEADER_BYTES + frames.length];
        System.arraycopy(frames, 0, batch, BATCH_HEADER_BYTES, frames.length);
        return Decompression.open(CompressionType.ZSTD, batch, BATCH_HEADER_BYTES).readAllBytes();
    }

    /** Compresses without declaring the content size, as producers do. */
    private static byte[] compressAsStream(int windowLog, boolean checksum, byte[]... parts) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (ZstdOutputStreamNoFinalizer zstd = new ZstdOutputStreamNoFinalizer(out, 1)) {
            zstd.setLong(windowLog);
            zstd.setChecksum(checksum);
            for (byte[] part : parts) {
                zstd.write(part);
            }
        }
        return out.toByteArray();
    }

    private static byte[] random(int size) {
        byte[] random = new byte[size];
        new Random(7).nextBytes(random);
        return random;
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    /** Levels 20 to 22 have windows of 2^25 to 2^27 bytes. */
    @ParameterizedTest
    @ValueSource(ints = {10, 23, 25, 27, 30})
    void theWindowMayBeLargerThanTheContent(int windowLog) throws IOException {
        byte[] data = random(1_000);
        for (boolean checksum : new boolean[] {false, true}) {
            assertThat(decompress(compressAsStream(windowLog, checksum, data, data, new byte[300_000])))
                    .isEqualTo(join(data, data, new byte[300_000]));
        }
    }

    @Test
    void longDistanceMatchesAreDecoded() throws IOException {
        byte[] data = random(MIB);
        byte[] compressed = compressAsStream(25, true, data, new byte[9 * MIB], data);
        assertThat(compressed).as("the second occurrence refers to the first").hasSizeLessThan(MIB * 3 / 2);
        assertThat(decompress(compressed)).isEqualTo(join(data, new byte[9 * MIB], data));
    }

    /** One-shot compression writes the content size instead of a window size, and the whole content is then the window. */
    @Test
    void framesWithAContentSizeAndConcatenatedFramesAreDecoded() throws IOException {
        byte[] large = join(random(1_000), new byte[9 * MIB], random(1_000));
        byte[] frames = join(Zstd.compress(large, 1), compressAsStream(27, false, random(10)), Zstd.compress(random(300), 3),
                Zstd.compress(new byte[0]));
        assertThat(decompress(frames)).isEqualTo(join(large, random(10), random(300)));
    }

    @Test
    void dataThatNeedsTooMuchMemoryIsRejected() throws IOException {
        byte[][] parts = new byte[130][];
        Arrays.fill(parts, new byte[MIB]);
        byte[] compressed = compressAsStream(27, false, parts);
        assertThatThrownBy(() -> decompress(compressed)).isInstanceOf(IOException.class)
                .hasMessageStartingWith("the zstd data has a window of 134217728 bytes and appears to exceed the decompression limit of 134217728");
        assertThat(decompress(compressAsStream(20, false, parts))).as("a small window is decoded incrementally").hasSize(130 * MIB);
    }

    @Test
    void truncatedDataIsRejected() throws IOException {
        byte[] compressed = compressAsStream(25, true, random(1_000));
        for (int length = 1; length < compressed.length; length += 7) {
            byte[] truncated = Arrays.copyOf(compressed, length);
            assertThatThrownBy(() -> decompress(truncated)).isInstanceOf(IOException.class).hasMessage("the zstd data ends within a frame");
        }
    }
}
