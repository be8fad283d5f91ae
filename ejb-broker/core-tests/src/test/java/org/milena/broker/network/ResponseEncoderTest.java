package org.milena.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordsSend;
import org.junit.jupiter.api.Test;
import org.milena.broker.log.LogRead;
import org.milena.testing.Seeds;

/** Which records of a fetch response are copied, and that the client receives the same bytes either way. */
class ResponseEncoderTest {

    private static final short VERSION = 11;

    @Test
    void manySmallPartitionsTakeOneWrite() {
        assertThat(encode(new Random(1), IntStream.generate(() -> 1_000).limit(200))).isEqualTo(1);
    }

    @Test
    void aLargePartitionIsSentFromItsFile() {
        assertThat(encode(new Random(1), IntStream.of(1_000, 100_000, 1_000))).isEqualTo(3);
    }

    @Test
    void anyMixArrivesIntactWithinTheLimitOnCopies() {
        Seeds.forEach(20, 500, random -> encode(random, random.ints(random.nextInt(100), 0, 2 * ResponseEncoder.SMALL_READ_BYTES)));
    }

    /** Checks the bytes, the copied amount and the releases. Returns the number of writes. */
    private static int encode(Random random, IntStream sizes) {
        List<Read> reads = new ArrayList<>();
        FetchableTopicResponse topic = new FetchableTopicResponse().setTopic("orders");
        sizes.forEach(size -> {
            Read read = new Read(new byte[size], new AtomicInteger());
            random.nextBytes(read.bytes());
            reads.add(read);
            topic.partitions().add(new PartitionData().setRecords(read));
        });
        ResponseEncoder.Encoded encoded = ResponseEncoder.encode(UnpooledByteBufAllocator.DEFAULT, 7, (short) 0,
                new FetchResponseData().setResponses(List.of(topic)), VERSION);
        assertThat(reads.stream().filter(read -> read.releases().get() > 0).mapToInt(Read::sizeInBytes).sum())
                .isLessThanOrEqualTo(ResponseEncoder.MAX_COPIED_BYTES);

        ByteBuffer wire = send(encoded);
        assertThat(wire.getInt()).isEqualTo(wire.remaining());
        assertThat(wire.getInt()).isEqualTo(7);
        assertThat(new FetchResponseData(new ByteBufferAccessor(wire), VERSION).responses().get(0).partitions())
                .map(partition -> ((MemoryRecords) partition.records()).buffer())
                .isEqualTo(reads.stream().map(read -> ByteBuffer.wrap(read.bytes())).toList());
        assertThat(reads).allMatch(read -> read.releases().get() == 1);
        return encoded.parts().size();
    }

    private static ByteBuffer send(ResponseEncoder.Encoded encoded) {
        ByteBuffer wire = ByteBuffer.allocate((int) encoded.bytes());
        try {
            for (Object part : encoded.parts()) {
                if (part instanceof SegmentRegion region) {
                    region.copyTo(wire);
                } else {
                    wire.put(((ByteBuf) part).nioBuffer());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        encoded.release();
        return wire.flip();
    }

    private record Read(byte[] bytes, AtomicInteger releases) implements LogRead {

        @Override
        public int read(ByteBuffer into, long position) {
            int length = into.remaining();
            into.put(bytes, (int) position, length);
            return length;
        }

        @Override
        public void release() {
            releases.incrementAndGet();
        }

        @Override
        public int sizeInBytes() {
            return bytes.length;
        }

        @Override
        public long startOffset() {
            return 0;
        }

        @Override
        public boolean more() {
            return false;
        }

        @Override
        public long transferTo(long position, long length, WritableByteChannel target) {
            throw new UnsupportedOperationException();
        }

        @Override
        public RecordsSend<? extends BaseRecords> toSend() {
            throw new UnsupportedOperationException();
        }
    }
}
