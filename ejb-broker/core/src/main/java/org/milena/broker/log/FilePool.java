package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;

/**
 * Keeps the number of open segment and index files near a budget: files open when they are needed, and the least recently used
 * idle ones close (second chance). Files in use are never closed, so many readers may exceed the budget; then {@link #scarce} asks
 * them to hold none for longer than a copy takes, and whatever becomes idle closes at once.
 */
final class FilePool {

    private static final System.Logger LOG = System.getLogger(FilePool.class.getName());

    /** While all are in use nobody shall pay for looking at all of them. */
    private static final int MOST_CHANCES = 64;

    /** What opens a file, or a directory. */
    @FunctionalInterface
    interface Opening<T> {
        T open() throws IOException;
    }

    private final Disk disk;
    private final Disk sparing;
    private final int budget;
    private final IntSupplier allPools;
    private final LogCache cache;
    private final ArrayDeque<LogFile> open = new ArrayDeque<>();
    private volatile boolean scarce;
    private final ScratchBuffers scratch = new ScratchBuffers();
    private final AtomicBoolean hasSuspects = new AtomicBoolean();

    /**
     * @param reserve  space on the disk for all but the files of this pool
     * @param allPools closes the idle files of all pools, and tells how many
     * @param cache    has the newest bytes of segment files
     */
    FilePool(Disk disk, int budget, SpaceReserve reserve, IntSupplier allPools, LogCache cache) {
        this.cache = cache;
        this.disk = disk;
        this.sparing = new SparingDisk(disk, this, reserve);
        this.budget = Math.max(1, budget);
        this.allPools = allPools;
    }

    /** For all but the files of this pool. */
    Disk disk() {
        return sparing;
    }

    /** Opens a file of this pool. */
    Disk.Handle open(Path file, Disk.Mode mode) throws IOException {
        return disk.open(file, mode);
    }

    /** Replaces a file of this pool, which must not be open. */
    void put(Path file, byte[] bytes, boolean durable) throws IOException {
        makingRoom(() -> {
            disk.put(file, bytes, durable);
            return null;
        });
    }

    LogCache cache() {
        return cache;
    }

    ScratchBuffers scratch() {
        return scratch;
    }

    /** A file of this pool is {@linkplain LogFile#suspect suspected}. */
    void suspect() {
        hasSuspects.set(true);
    }

    boolean takeSuspicion() {
        return hasSuspects.getAndSet(false);
    }

    synchronized int openFiles() {
        return open.size();
    }

    boolean scarce() {
        return scarce;
    }

    /**
     * Tries again while the process has no descriptor left and there were idle files to close: that must not pass for a disk that fails.
     * Once more when there were none, as another thread may just have closed them. Other directories' files come last: their disk may hang.
     */
    <T> T makingRoom(Opening<T> opening) throws IOException {
        for (boolean room = true; ; room = closeAllIdle() > 0 || allPools.getAsInt() > 0) {
            try {
                return opening.open();
            } catch (IOException e) {
                if (!room || !String.valueOf(e.getMessage()).contains("Too many open files")) {
                    throw e;
                }
            }
        }
    }

    /** @return how many */
    synchronized int closeAllIdle() {
        int before = open.size();
        open.removeIf(FilePool::closeIdle);
        scarce = open.size() > budget;
        return before - open.size();
    }

    synchronized void opened(LogFile file) {
        open.addLast(file);
        int chances = Math.min(2 * open.size(), MOST_CHANCES);
        while (open.size() > budget && chances-- > 0) {
            LogFile candidate = open.pollFirst();
            if (candidate == file || candidate.takeSecondChance() || !closeIdle(candidate)) {
                open.addLast(candidate);
            }
        }
        scarce = open.size() > budget;
    }

    /** Closes the file unless it is in use. */
    synchronized void close(LogFile file) {
        if (closeIdle(file)) {
            open.remove(file);
            scarce = open.size() > budget;
        }
    }

    private static boolean closeIdle(LogFile file) {
        try {
            return file.closeIfIdle();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Closing " + file.path() + " failed", e);
            return true;
        }
    }
}
