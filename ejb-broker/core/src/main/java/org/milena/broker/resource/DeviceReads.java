package org.milena.broker.resource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What this process has read from storage devices, as opposed to the page cache. Linux counts it. */
public final class DeviceReads {

    private static final Path COUNTERS = Path.of("/proc/self/io");
    private static final String READ_BYTES = "read_bytes: ";

    private DeviceReads() {
    }

    /** Since the process began; 0 where the system doesn't say. */
    public static long bytes() {
        try {
            return !Files.isReadable(COUNTERS) ? 0 : Files.readAllLines(COUNTERS).stream().filter(line -> line.startsWith(READ_BYTES))
                    .mapToLong(line -> Long.parseLong(line.substring(READ_BYTES.length()).trim())).sum();
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }
}
