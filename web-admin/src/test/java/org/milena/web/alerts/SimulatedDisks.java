package org.milena.web.alerts;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.broker.log.DelegatingDisk;
import org.milena.broker.testing.UnsyncedDisk;

/** The real disk, on which a test decides how much of each log directory is free, and which one fails. */
final class SimulatedDisks extends DelegatingDisk {

    static final double NORMALLY_FREE = 0.9;

    private final Map<Path, Double> free = new ConcurrentHashMap<>();
    private volatile Path broken;

    SimulatedDisks() {
        super(new UnsyncedDisk());
    }

    void setFree(Path directory, double fraction) {
        free.put(directory, fraction);
    }

    /** @param directory null to repair it */
    void failWrites(Path directory) {
        broken = directory;
    }

    @Override
    public long usableSpace(Path directory) throws IOException {
        return (long) (Files.getFileStore(directory).getTotalSpace() * free.getOrDefault(directory, NORMALLY_FREE));
    }

    @Override
    public Handle open(Path file, Mode mode) throws IOException {
        return new DelegatingHandle(super.open(file, mode)) {
            @Override
            public void write(ByteBuffer from, long position) throws IOException {
                Path failing = broken;
                if (failing != null && file.startsWith(failing)) {
                    throw new IOException("Input/output error");
                }
                super.write(from, position);
            }
        };
    }
}
