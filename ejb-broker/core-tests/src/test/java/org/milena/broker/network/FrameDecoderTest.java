package org.milena.broker.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledDirectByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.internal.CleanableDirectBuffer;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the memory usage of a request that arrives in parts, measured at the allocator. */
class FrameDecoderTest {

    private static final int READ_BYTES = ReceiveBuffers.LARGEST;

    private final RequestMemory memory = new RequestMemory(256 << 20);
    private final CountingAllocator allocator = new CountingAllocator();
    private final EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder(100 << 20, memory, System::nanoTime));
    private long sent;

    FrameDecoderTest() {
        channel.config().setAllocator(allocator);
    }

    @AfterEach
    void assertAllMemoryIsReleased() {
        channel.finishAndReleaseAll();
        assertThat(memory.used()).isZero();
    }

    private void sendSizePrefix(int size) {
        channel.writeInbound(Unpooled.buffer(4).writeInt(size));
    }

    /** Sends bytes whose values are derived from their position in the frame. */
    private void send(int bytes) {
        ByteBuf part = Unpooled.buffer(bytes, bytes);
        for (int i = 0; i < bytes; i++) {
            part.writeByte((byte) ((sent + i) * 31 >> 8));
        }
        sent += bytes;
        channel.writeInbound(part);
    }

    /** The total matters because each allocated buffer is zeroed, and the content of the previous buffer is copied into it. */
    @ParameterizedTest
    @ValueSource(ints = {1 << 20, 9_000_000, 20_000_000})
    void totalAllocationIsLinearInTheRequestSize(int size) {
        sendSizePrefix(size);
        while (sent < size) {
            send((int) Math.min(READ_BYTES, size - sent));
        }

        Frame frame = channel.readInbound();
        assertThat(frame.bytes().readableBytes()).isEqualTo(size);
        for (int i = 0; i < size; i += 997) {
            assertThat(frame.bytes().getByte(i)).isEqualTo((byte) (i * 31L >> 8));
        }
        assertThat(allocator.allocated).as("bytes allocated for a request of %d", size).isBetween((long) size, 2L * size + RequestMemory.STEP);
        assertThat(memory.used()).isEqualTo(size);
        frame.bytes().release();
        memory.release(frame.lease());
    }

    @Test
    void memoryGrowsWithTheBytesReceivedNotWithTheSizePrefix() {
        sendSizePrefix(90_000_000);
        assertThat(memory.used()).isLessThanOrEqualTo(RequestMemory.STEP);
        while (sent < 20_000_000) {
            send(READ_BYTES);
            assertThat(memory.used()).isLessThanOrEqualTo(FrameDecoder.GROWTH * (sent + 1));
            assertThat(allocator.held).isBetween(sent, memory.used());
        }
    }

    /** Counts the bytes that its buffers allocate, including when they grow. */
    private static final class CountingAllocator extends AbstractByteBufAllocator {

        private long allocated;
        private long held;

        CountingAllocator() {
            super(true);
        }

        @Override
        protected ByteBuf newHeapBuffer(int initialCapacity, int maxCapacity) {
            throw new UnsupportedOperationException("frames must use direct memory");
        }

        @Override
        public boolean isDirectBufferPooled() {
            return false;
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            return new UnpooledDirectByteBuf(this, initialCapacity, maxCapacity) {
                @Override
                protected CleanableDirectBuffer allocateDirectBuffer(int capacity) {
                    allocated += capacity;
                    held += capacity;
                    CleanableDirectBuffer delegate = super.allocateDirectBuffer(capacity);
                    return new CleanableDirectBuffer() {
                        @Override
                        public ByteBuffer buffer() {
                            return delegate.buffer();
                        }

                        @Override
                        public void clean() {
                            held -= capacity;
                            delegate.clean();
                        }
                    };
                }
            };
        }
    }
}
