package org.milena.broker.network.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The limit of the pool for fetch responses, and the end of a buffer's use. */
class FetchBuffersTest {

    private final FetchBuffers buffers = new FetchBuffers(100_000);
    private final CompletableFuture<Void> consumed = new CompletableFuture<>();

    @Test
    void responsesBeyondTheLimitGoToTheHeapUntilMemoryIsReleased() {
        CompletableFuture<Void> first = new CompletableFuture<>();
        assertThat(buffers.allocate(60_000, first).isDirect()).isTrue();
        assertThat(buffers.allocate(60_000, consumed).isDirect()).isFalse();
        first.complete(null);
        ByteBuffer reused = buffers.allocate(60_001, consumed);
        assertThat(reused.isDirect()).isTrue();
        assertThat(reused.position()).isZero();
        assertThat(reused.capacity()).isEqualTo(60_001);
        consumed.complete(null);
        assertThat(buffers.usedBytes()).isZero();
    }

    @Test
    void responsesGoToTheHeapWithoutFurtherAttemptsOnceDirectMemoryHasRunOut() {
        AtomicInteger attempts = new AtomicInteger();
        FetchBuffers exhausted = new FetchBuffers(100_000, new PooledByteBufAllocator() {
            @Override
            protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
                attempts.incrementAndGet();
                throw new OutOfMemoryError("Cannot reserve direct buffer memory");
            }
        });
        assertThat(exhausted.allocate(60_000, consumed).array()).hasSize(60_000);
        assertThat(exhausted.allocate(10_000, consumed).array()).hasSize(10_000);
        assertThat(attempts).hasValue(1);
        assertThat(exhausted.usedBytes()).isZero();
    }

    @Test
    void theResponsesOfAnIdleClusterNeedNoPool() {
        assertThat(buffers.allocate(FetchBuffers.MIN_POOLED_BYTES - 1, consumed).isDirect()).isFalse();
    }

    @Test
    void aStoppedDecoderDoesNotWriteToTheBufferOfAnIncompleteResponse() {
        ByteBuffer response = ByteBuffer.allocate(8);
        ResponseDecoder decoder = new ResponseDecoder(8, bytes -> response);
        EmbeddedChannel channel = new EmbeddedChannel(decoder);
        channel.writeInbound(Unpooled.copyInt(8, 1));
        decoder.stop();
        channel.writeInbound(Unpooled.copyInt(2));
        assertThat(response.getInt(0)).isEqualTo(1);
        assertThat(response.getInt(4)).isZero();
        assertThat(channel.finish()).as("a response was passed on").isFalse();
    }
}
