package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A disk that may run full at any operation that takes space, and of a write takes the first half then. The bytes of the {@link SpaceReserve} are
 * not kept: a test has thousands.
 */
final class TightDisk extends DelegatingDisk {

    private long taken;
    private long fullFrom = Long.MAX_VALUE;
    private boolean refused;

    TightDisk(Disk disk) {
        super(disk);
    }

    /** Lets so many operations through, and none behind them until {@link #free}. */
    void fullAfter(long operations) {
        fullFrom = taken + operations;
        refused = false;
    }

    /** @return whether anything was refused since {@link #fullAfter} */
    boolean free() {
        fullFrom = Long.MAX_VALUE;
        return refused;
    }

    private boolean take() {
        boolean fits = taken++ < fullFrom;
        refused |= !fits;
        return fits;
    }

    private void need() throws FullException {
        if (!take()) {
            throw new FullException("No space left on device", null);
        }
    }

    @Override
    public Handle open(Path file, Mode mode) throws IOException {
        if (mode == Mode.CREATE && !exists(file)) {
            need();
        }
        return new DelegatingHandle(super.open(file, mode)) {
            @Override
            public void write(ByteBuffer from, long position) throws IOException {
                if (isReserve(file)) {
                    need();
                } else if (take()) {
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
        need();
        super.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        need();
        super.rename(from, to);
    }
}
