package org.milena.broker.operation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.milena.broker.log.DelegatingDisk;
import org.milena.broker.log.NioDisk;

/** The real disk, as slow as a cloud's plain volume once it has been made cold: each block of a segment costs 2 ms when it is first read. */
final class SlowDisk extends DelegatingDisk {

    private static final int BLOCK_BYTES = 128 << 10;
    private static final long BLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final LongAdder blocks = new LongAdder();
    /** Blocks that have been read since it was made cold; null while all is warm. */
    private volatile Set<String> warm;

    SlowDisk() {
        super(new NioDisk());
    }

    void setCold(boolean cold) {
        warm = cold ? ConcurrentHashMap.newKeySet() : null;
    }

    /** That were waited for. */
    long blocks() {
        return blocks.sum();
    }

    @Override
    public Handle open(Path file, Mode mode) throws IOException {
        Handle handle = super.open(file, mode);
        return !file.toString().endsWith(".log") ? handle : new DelegatingHandle(handle) {
            @Override
            public int read(ByteBuffer into, long position) throws IOException {
                return (int) await(file, position, super.read(into, position));
            }

            @Override
            public long transferTo(long position, long length, WritableByteChannel target) throws IOException {
                return await(file, position, super.transferTo(position, length, target));
            }
        };
    }

    private long await(Path file, long position, long bytes) {
        Set<String> known = warm;
        for (long block = position / BLOCK_BYTES; known != null && block * BLOCK_BYTES < position + bytes; block++) {
            if (known.add(file + "@" + block)) {
                blocks.increment();
                LockSupport.parkNanos(BLOCK_NANOS);
            }
        }
        return bytes;
    }
}
