package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/** Consecutive bytes in one or more buffers, which their owner neither changes nor frees until {@link #release}. Not thread-safe. */
public final class LentBytes {

    /** The JDK copies all heap bytes of a write first, however few the socket takes. */
    static final int MAX_HEAP_WRITE_BYTES = 256 << 10;

    /** Each from position 0 to its limit. */
    private final List<ByteBuffer> parts;
    private final int size;
    private final Runnable giveBack;
    private final AtomicBoolean isReleased;

    private LentBytes(List<ByteBuffer> parts, Runnable giveBack, AtomicBoolean isReleased) {
        this.parts = parts;
        this.size = parts.stream().mapToInt(ByteBuffer::limit).sum();
        this.giveBack = giveBack;
        this.isReleased = isReleased;
    }

    /** The remaining bytes of a buffer that needs no release. */
    public static LentBytes of(ByteBuffer bytes) {
        return of(bytes, () -> { });
    }

    /** @param giveBack is run once, on any thread */
    public static LentBytes of(ByteBuffer bytes, Runnable giveBack) {
        return new LentBytes(List.of(bytes.slice()), giveBack, new AtomicBoolean());
    }

    /** Its release releases them all. */
    public static LentBytes join(List<LentBytes> pieces) {
        return new LentBytes(pieces.stream().flatMap(piece -> piece.parts.stream()).toList(), () -> pieces.forEach(LentBytes::release),
                new AtomicBoolean());
    }

    public int size() {
        return size;
    }

    /** Releasing either this or the slice releases both. */
    public LentBytes slice(int from, int length) {
        Objects.checkFromIndexSize(from, length, size);
        return new LentBytes(views(from, length), giveBack, isReleased);
    }

    /** Copies as many bytes from {@code from} on as fit, and returns their number. */
    public int read(ByteBuffer into, int from) {
        int length = Math.max(0, Math.min(into.remaining(), size - from));
        views(from, length).forEach(into::put);
        return length;
    }

    /** Writes once, and returns how many bytes the channel has taken. */
    public long writeTo(WritableByteChannel target, int from, int maxLength) throws IOException {
        int length = parts.stream().allMatch(ByteBuffer::isDirect) ? maxLength : Math.min(maxLength, MAX_HEAP_WRITE_BYTES);
        List<ByteBuffer> views = views(from, Math.min(length, size - from));
        if (views.size() > 1 && target instanceof GatheringByteChannel gathering) {
            return gathering.write(views.toArray(ByteBuffer[]::new));
        }
        return views.isEmpty() ? 0 : target.write(views.get(0));
    }

    /** Copies all bytes to the heap. */
    public ByteBuffer copy() {
        ByteBuffer copy = ByteBuffer.allocate(size);
        read(copy, 0);
        return copy.flip();
    }

    private List<ByteBuffer> views(int from, int length) {
        if (isReleased.get()) {
            throw new IllegalStateException("The bytes have been released");
        }
        List<ByteBuffer> views = new ArrayList<>();
        int skipped = from;
        int missing = length;
        for (int index = 0; missing > 0; index++) {
            ByteBuffer part = parts.get(index);
            int taken = Math.min(missing, part.limit() - skipped);
            if (taken > 0) {
                views.add(part.slice(skipped, taken));
                missing -= taken;
            }
            skipped = Math.max(0, skipped - part.limit());
        }
        return views;
    }

    /** Idempotent. */
    public void release() {
        if (isReleased.compareAndSet(false, true)) {
            giveBack.run();
        }
    }
}
