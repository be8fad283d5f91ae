package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A disk that can become full at any operation that needs space. A write that fails in this way still writes its first half. The content of the
 * {@link SpaceReserve} file is discarded, because a test creates thousands of them.
 */
final class FillableDisk extends DelegatingDisk {

    private long operationCount;
    private long fullFrom = Long.MAX_VALUE;
    private boolean hasRejected;

    FillableDisk(Disk disk) {
        super(disk);
    }

    /** Lets the given number of operations succeed, and fails all later ones until {@link #free} is called. */
    void fullAfter(long operations) {
        fullFrom = operationCount + operations;
        hasRejected = false;
    }

    /** Frees space, and returns whether any operation has failed since {@link #fullAfter}. */
    boolean free() {
        fullFrom = Long.MAX_VALUE;
        return hasRejected;
    }

    private boolean tryUseSpace() {
        boolean fits = operationCount++ < fullFrom;
        hasRejected |= !fits;
        return fits;
    }

    private void requireSpace() throws FullException {
        if (!tryUseSpace()) {
            throw new FullException("No space left on device", null);
        }
    }

    @Override
    public Handle open(Path file, Mode mode) throws IOException {
        if (mode == Mode.CREATE && !exists(file)) {
            requireSpace();
        }
        return new DelegatingHandle(super.open(file, mode)) {
            @Override
            public void write(ByteBuffer from, long position) throws IOException {
                if (isReserve(file)) {
                    requireSpace();
                } else if (tryUseSpace()) {
                    super.write(from, position);
                } else {
                    super.write(from.limit(from.position() + from.remaining() / 2), position);
                    throw new FullException("No space left on device", null);
                }
            }
        };
    }

    private static boolean isReserve(Path file) {
        return file.endsWith(SpaceReserve.NAME);
    }

    @Override
    public long size(Path file) throws IOException {
        return isReserve(file) ? SpaceReserve.BYTES : super.size(file);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        requireSpace();
        super.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        requireSpace();
        super.rename(from, to);
    }
}
