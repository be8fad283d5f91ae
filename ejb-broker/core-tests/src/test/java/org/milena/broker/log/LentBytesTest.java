package org.milena.broker.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** Bytes in several buffers, and the batches that a remote read selects from them. */
class LentBytesTest {

    private final Random random = new Random(1);
    private final AtomicInteger lent = new AtomicInteger();

    /** Cuts the bytes at random places. */
    private LentBytes inPieces(ByteBuffer bytes) {
        List<LentBytes> pieces = new ArrayList<>();
        int from = 0;
        while (from < bytes.limit()) {
            int length = Math.min(bytes.limit() - from, random.nextInt(40));
            lent.incrementAndGet();
            pieces.add(LentBytes.of(bytes.slice(from, length), lent::decrementAndGet));
            from += length;
        }
        return LentBytes.join(pieces);
    }

    /** Three batches of one record, at the offsets 10 to 12. */
    private static ByteBuffer batches() {
        ByteBuffer batches = ByteBuffer.allocate(1_000);
        for (long offset = 10; offset <= 12; offset++) {
            batches.put(MemoryRecords.withRecords(offset, Compression.NONE, new SimpleRecord(new byte[50])).buffer());
        }
        return batches.flip();
    }

    @Test
    void anySliceIsReadAndWrittenWhole() throws IOException {
        byte[] content = new byte[300];
        random.nextBytes(content);
        for (int round = 0; round < 500; round++) {
            int from = random.nextInt(content.length + 1);
            int length = random.nextInt(content.length - from + 1);
            LentBytes slice = inPieces(ByteBuffer.wrap(content)).slice(from, length);
            ByteArrayOutputStream written = new ByteArrayOutputStream();
            while (written.size() < length) {
                assertThat(slice.writeTo(Channels.newChannel(written), written.size(), 1 + random.nextInt(100))).isPositive();
            }
            assertThat(slice.copy()).isEqualTo(ByteBuffer.wrap(content, from, length)).isEqualTo(ByteBuffer.wrap(written.toByteArray()));
        }
    }

    @Test
    void aWriteFromTheHeapIsBounded() throws IOException {
        LentBytes bytes = LentBytes.of(ByteBuffer.allocate(1 << 20));
        assertThat(bytes.writeTo(Channels.newChannel(new ByteArrayOutputStream()), 0, bytes.size())).isEqualTo(LentBytes.MAX_HEAP_WRITE_BYTES);
    }

    @Test
    void everyPieceIsGivenBackOnceAndThenCannotBeRead() {
        LentBytes bytes = inPieces(batches());
        LentBytes slice = bytes.slice(100, 1);
        slice.release();
        slice.release();
        bytes.release();
        assertThat(lent).hasValue(0);
        assertThatIllegalStateException().isThrownBy(bytes::copy);
        assertThatIllegalStateException().isThrownBy(slice::copy);
    }

    @Test
    void aRemoteReadKeepsItsBatchesUntilItsRelease() {
        int size = batches().limit() / 3;
        RemoteRead read = RemoteRead.select(inPieces(batches()), 11, 13, 2 * size - 1, false, end -> List.of());
        assertThat(read.startOffset()).isEqualTo(11);
        assertThat(read.nextOffset()).isEqualTo(12);
        assertThat(read.bytes().copy()).isEqualTo(batches().slice(size, size));
        assertThat(lent).hasPositiveValue();
        read.release();
        assertThat(lent).hasValue(0);
    }

    @Test
    void aRemoteReadWithoutBatchesKeepsNothing() {
        assertThat(RemoteRead.select(inPieces(batches()), 13, 20, 1_000, false, end -> List.of())).isNull();
        assertThat(RemoteRead.select(inPieces(batches()), 10, 20, 1, false, end -> List.of()).sizeInBytes()).isZero();
        assertThatThrownBy(() -> RemoteRead.select(inPieces(batches().limit(150)), 10, 20, 1_000, false, end -> List.of()))
                .isInstanceOf(CorruptRecordException.class);
        assertThat(lent).hasValue(0);
    }
}
