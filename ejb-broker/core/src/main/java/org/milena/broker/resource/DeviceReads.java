package org.milena.broker.resource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reports the bytes that this process has read from storage devices, as opposed to the page cache. Only Linux provides this counter. */
public final class DeviceReads {

    private static final Path COUNTERS = Path.of("/proc/self/io");
    private static final String READ_BYTES = "read_bytes: ";

    private DeviceReads() {
    }

    /** Returns the bytes read since the process started, or 0 if the operating system does not report them. */
    public static long bytes() {
        try {
            return !Files.isReadable(COUNTERS) ? 0 : Files.readAllLines(COUNTERS).stream().filter(line -> line.startsWith(READ_BYTES))
                    .mapToLong(line -> Long.parseLong(line.substring(READ_BYTES.length()).trim())).sum();
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }
}
