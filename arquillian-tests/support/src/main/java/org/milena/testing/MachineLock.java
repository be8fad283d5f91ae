package org.milena.testing;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A read-write lock between processes, which the operating system releases when its holder dies. A process has one instance per file. Thread-safe.
 *
 * <p>Every process passes a turnstile on its way to the lock and blocks the turnstile while it waits, so a stream of shared holders cannot starve
 * an exclusive one. The threads of a process share one file lock. They never wait for the turnstile while they hold it, which rules out deadlock.
 */
final class MachineLock {
    private static final long TURNSTILE = 0;
    private static final long MACHINE = 1;

    private final FileChannel file;
    private FileLock held;
    private int holders;

    MachineLock(Path path) throws IOException {
        Files.createDirectories(path.getParent());
        file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    synchronized void acquire(boolean exclusive) throws IOException, InterruptedException {
        while (holders > 0 && (exclusive || !held.isShared() || anotherProcessWaits())) {
            wait();
        }
        if (holders == 0) {
            try (FileLock turnstile = file.lock(TURNSTILE, 1, false)) {
                held = file.lock(MACHINE, 1, !exclusive);
            }
        }
        holders++;
    }

    synchronized void release() throws IOException {
        if (holders > 0 && --holders == 0) {
            held.release();
        }
        notifyAll();
    }

    synchronized boolean anotherProcessWaits() throws IOException {
        try (FileLock turnstile = file.tryLock(TURNSTILE, 1, false)) {
            return turnstile == null;
        }
    }
}
