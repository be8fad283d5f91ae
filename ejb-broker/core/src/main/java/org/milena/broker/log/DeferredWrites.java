package org.milena.broker.log;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Performs writes to a log directory that may be delayed but must not be lost. A write that fails because the disk is full is retried once there is
 * space. Each write runs under the directory's monitor, like the creation and deletion of logs, and must check whether it is still needed.
 */
final class DeferredWrites {

    /** A write operation, which must be idempotent. */
    @FunctionalInterface
    interface Write {
        void run() throws IOException;
    }

    private final FileLogDirectory directory;
    /** The pending writes by description. A write replaces an earlier one with the same description. Guarded by the directory's monitor. */
    private final Map<String, Write> pending = new LinkedHashMap<>();

    DeferredWrites(FileLogDirectory directory) {
        this.directory = directory;
    }

    /**
     * Runs the write now. An I/O error other than a full disk takes the directory offline.
     *
     * @param description identifies the write among the pending ones, and appears in error messages
     * @throws NoSpaceException if the disk is full, in which case {@link #retryPending} repeats the write
     */
    void write(String description, Write write) {
        synchronized (directory) {
            pending.remove(description);
            try {
                write.run();
            } catch (Disk.FullException e) {
                pending.put(description, write);
                throw directory.failed(description, e); // releases the reserved disk space; the directory stays online
            } catch (IOException e) {
                throw directory.fail(description, e); // takes the directory offline
            }
        }
    }

    /** @throws NoSpaceException if the disk is still full, in which case the remaining writes stay pending */
    void retryPending() {
        synchronized (directory) {
            for (String description : List.copyOf(pending.keySet())) {
                write(description, pending.get(description));
            }
        }
    }
}
