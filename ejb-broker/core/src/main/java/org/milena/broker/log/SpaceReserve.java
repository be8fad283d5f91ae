package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * A file that reserves {@value #BYTES} bytes on a log directory's disk and is deleted when the disk fills up. The space is needed because deleting
 * topics or records requires writes, as do transaction markers. The directory counts as full from then on, until there is enough space to create the
 * reserve again.
 *
 * <p>Apache Kafka ignores the file, as it does every unknown file next to the partition directories.
 */
final class SpaceReserve {

    static final String NAME = "milena-reserve";
    /** Writing the checkpoints of ten thousand partitions needs less than one MiB, and so does deleting them from the metadata database. */
    static final int BYTES = 4 << 20;
    /** Below this much free space, the reserve is released without waiting for a write to fail. */
    static final int LOW_SPACE_BYTES = 1 << 20;
    /** The free space that is required to create the reserve, so that the reserve itself does not nearly fill the disk. */
    static final int REQUIRED_FREE_BYTES = 2 * BYTES;

    private static final System.Logger LOG = System.getLogger(SpaceReserve.class.getName());
    /**
     * The number of calls that {@link #maintain} skips after a failed attempt to create the reserve. Under a quota the reported free space is
     * meaningless, and only an attempt shows whether there is space.
     */
    private static final int BACKOFF_CALLS = 30;

    private final Path directory;
    private final Path file;
    private final Disk disk;
    private boolean exists;
    private int callsToSkip;
    private volatile boolean full;

    SpaceReserve(Path directory, Disk disk) {
        this.directory = directory;
        this.file = directory.resolve(NAME);
        this.disk = disk;
    }

    /** Returns whether the disk has run out of space and has not had enough free space since. */
    boolean full() {
        return full;
    }

    /** Finds the reserve of an earlier run. Releases it immediately if the disk is full, because opening the logs may need space. */
    synchronized void open() throws IOException {
        exists = disk.exists(file) && disk.size(file) == BYTES;
        if (!exists) {
            disk.delete(file); // a crash during its creation leaves a file of another size, which would never be released
        }
        if (disk.usableSpace(directory) < LOW_SPACE_BYTES) {
            release("at startup");
        }
    }

    /**
     * Runs a write that must not fail for lack of space. If the disk is full and there is a reserve, releases the reserve and retries the write once.
     *
     * @param write any I/O action; despite the name of its type, it need not open a file
     */
    <T> T runWithReserve(FilePool.Opening<T> write) throws IOException {
        try {
            return write.open();
        } catch (Disk.FullException e) {
            if (!release(e.getMessage())) {
                throw e;
            }
            return write.open();
        }
    }

    /**
     * Deletes the reserve, if there is one, and marks the directory as full.
     *
     * @return whether there was a reserve, so that space has been freed
     */
    synchronized boolean release(String reason) throws IOException {
        boolean freed = exists;
        if (exists) {
            exists = false;
            disk.delete(file);
        }
        if (!full) {
            full = true;
            callsToSkip = 0;
            LOG.log(System.Logger.Level.WARNING, "Log directory {0} is full ({1}). Produce requests and topic creation are refused; fetches and "
                    + "deletions still work. Delete topics, records or other files. The broker recovers automatically once {2} MiB are free",
                    directory, reason, String.valueOf(REQUIRED_FREE_BYTES >> 20));
        }
        return freed;
    }

    /** Creates or releases the reserve, depending on the free space. Must be called about once a second. */
    synchronized void maintain(long usableBytes) throws IOException {
        if (usableBytes < LOW_SPACE_BYTES) {
            if (exists || !full) {
                release(usableBytes + " bytes are free");
            }
        } else if (usableBytes >= REQUIRED_FREE_BYTES && !exists && callsToSkip-- <= 0) {
            callsToSkip = BACKOFF_CALLS;
            exists = create();
            if (exists && full) {
                full = false;
                LOG.log(System.Logger.Level.INFO, "Log directory {0} has free space again: produce requests and topic creation are accepted",
                        directory);
            }
        }
    }

    /**
     * Creates the reserve, or returns false if the disk is too full. Writes twice the reserve's size and then truncates the file, to prove that space
     * remains besides the reserve. Otherwise the new reserve could use up exactly the space that releasing the previous one has freed.
     */
    private boolean create() throws IOException {
        byte[] bytes = new byte[LOW_SPACE_BYTES];
        SplittableRandom random = new SplittableRandom(); // zeros take no space on a file system that compresses
        try (Disk.Handle handle = disk.open(file, Disk.Mode.CREATE)) {
            for (long position = 0; position < REQUIRED_FREE_BYTES; position += bytes.length) {
                random.nextBytes(bytes);
                handle.write(ByteBuffer.wrap(bytes), position);
            }
            handle.truncate(BYTES);
            return true;
        } catch (Disk.FullException e) { // not logged here: a full disk is reported when a real write fails
            disk.delete(file);
            return false;
        }
    }
}
