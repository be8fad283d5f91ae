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

/** The real disk, with the latency of a basic cloud volume after it is made cold: the first read of each block of a segment takes 2 ms. */
final class SlowDisk extends DelegatingDisk {

    private static final int BLOCK_BYTES = 128 << 10;
    private static final long BLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final LongAdder delayedBlocks = new LongAdder();
    /** The blocks that have been read since the disk was made cold; null if the disk is not cold. */
    private volatile Set<String> warmBlocks;

    SlowDisk() {
        super(new NioDisk());
    }

    void setCold(boolean cold) {
        warmBlocks = cold ? ConcurrentHashMap.newKeySet() : null;
    }

    /** Returns the number of block reads that were delayed. */
    long delayedBlocks() {
        return delayedBlocks.sum();
    }

    @Override
    public Handle open(Path file, Mode mode) throws IOException {
        Handle handle = super.open(file, mode);
        return !file.toString().endsWith(".log") ? handle : new DelegatingHandle(handle) {
            @Override
            public int read(ByteBuffer into, long position) throws IOException {
                return (int) delayColdBlocks(file, position, super.read(into, position));
            }

            @Override
            public long transferTo(long position, long length, WritableByteChannel target) throws IOException {
                return delayColdBlocks(file, position, super.transferTo(position, length, target));
            }
        };
    }

    private long delayColdBlocks(Path file, long position, long bytes) {
        Set<String> alreadyRead = warmBlocks;
        for (long block = position / BLOCK_BYTES; alreadyRead != null && block * BLOCK_BYTES < position + bytes; block++) {
            if (alreadyRead.add(file + "@" + block)) {
                delayedBlocks.increment();
                LockSupport.parkNanos(BLOCK_NANOS);
            }
        }
        return bytes;
    }
}
