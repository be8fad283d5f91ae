package org.milena.broker.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A file that is open only while somebody needs it: {@link #acquire} before use, {@link #release} after. The handle survives
 * renames and even deletion of the path for as long as it is held. Thread-safe.
 */
final class LogFile {

    private static final int CLOSED = -1;

    private final FilePool pool;
    private volatile Path path;
    private final AtomicInteger users = new AtomicInteger(CLOSED);
    private volatile Disk.Handle handle;
    private volatile boolean recentlyUsed;
    private volatile boolean retired;
    private volatile boolean isSuspect;

    LogFile(FilePool pool, Path path) {
        this.pool = pool;
        this.path = path;
    }

    Path path() {
        return path;
    }

    Disk disk() {
        return pool.disk();
    }

    LogCache cache() {
        return pool.cache();
    }

    ScratchBuffers scratch() {
        return pool.scratch();
    }

    /** Has the {@link Scrub} check this file's segment at once. */
    void suspect() {
        isSuspect = true;
        pool.suspect();
    }

    boolean takeSuspicion() {
        boolean was = isSuspect;
        if (was) {
            isSuspect = false;
        }
        return was;
    }

    /** {@linkplain #suspect Suspects} the file, and returns what to throw at the reader who has met the damage. */
    DamagedLogException damaged(long position, String what) {
        suspect();
        return knownDamage(position, what);
    }

    /** As {@link #damaged}, for a read that has failed at or after this position. */
    DamagedLogException unreadable(long position, IOException cause) {
        return damaged(position, "it cannot be read (" + cause.getMessage() + ")");
    }

    DamagedLogException knownDamage(long position, String what) {
        return new DamagedLogException(path.getFileName().toString(), Damage.describe(path, position, what));
    }

    /** The whole of a small file; no bytes if it is missing. */
    byte[] readAllIfPresent() throws IOException {
        Path current = path;
        return pool.disk().exists(current) ? pool.disk().readOrGarbage(current) : new byte[0];
    }

    /** Opens for reading and writing, and creates the file when it is missing and {@link #create} asked for it. */
    Disk.Handle acquire() throws IOException {
        return acquire(Disk.Mode.WRITE);
    }

    Disk.Handle create() throws IOException {
        return acquire(Disk.Mode.CREATE);
    }

    private Disk.Handle acquire(Disk.Mode mode) throws IOException {
        if (!tryShare()) {
            open(mode);
        }
        if (!recentlyUsed) {
            recentlyUsed = true;
        }
        return handle;
    }

    private boolean tryShare() {
        for (int n = users.get(); n >= 0; n = users.get()) {
            if (users.compareAndSet(n, n + 1)) {
                return true;
            }
        }
        return false;
    }

    private void open(Disk.Mode mode) throws IOException {
        if (pool.makingRoom(() -> openUnlessOpen(mode))) {
            pool.opened(this);
        }
    }

    private synchronized boolean openUnlessOpen(Disk.Mode mode) throws IOException {
        if (tryShare()) {
            return false;
        }
        handle = pool.open(path, mode);
        users.set(1);
        return true;
    }

    void release() {
        if (users.decrementAndGet() == 0 && (retired || pool.scarce())) {
            pool.close(this);
        }
    }

    boolean takeSecondChance() {
        boolean used = recentlyUsed;
        recentlyUsed = false;
        return used;
    }

    /** Called by the pool: true when the file is closed now. */
    boolean closeIfIdle() throws IOException {
        synchronized (this) {
            if (users.get() == CLOSED) {
                return true;
            }
            if (!users.compareAndSet(0, CLOSED)) {
                return false;
            }
            Disk.Handle closing = handle;
            handle = null;
            closing.close();
            return true;
        }
    }

    /** Replaces the content as a whole: after a failure it is the old one. Nobody may use the file meanwhile. */
    void replace(byte[] bytes, boolean durable) throws IOException {
        pool.close(this);
        pool.put(path, bytes, durable);
    }

    /** One that does not exist would be looked for, and created, under its new name. */
    void rename(Path target) throws IOException {
        synchronized (this) {
            if (pool.disk().exists(path)) {
                pool.disk().rename(path, target);
            }
            path = target;
            if (handle != null) {
                handle.moved(target);
            }
        }
    }

    /** Closes the file unless it is in use; the next user opens it again. */
    void close() {
        pool.close(this);
    }

    /** Closes now, or when the last user is done. */
    void retire() {
        retired = true;
        pool.close(this);
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
