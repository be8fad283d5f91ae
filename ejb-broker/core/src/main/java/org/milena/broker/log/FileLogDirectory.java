package org.milena.broker.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.milena.broker.log.validate.RecordValidators;

/** A log directory with its disk, its open files and its flusher. */
final class FileLogDirectory implements LogDirectory {

    private static final System.Logger LOG = System.getLogger(FileLogDirectory.class.getName());

    private final Path path;
    private final FilePool files;
    private final SpaceReserve reserve;
    private final DirectoryExecutor executor;
    private final DirectoryFlusher flusher = new DirectoryFlusher(this);
    private final DirectoryCheckpoints checkpoints = new DirectoryCheckpoints(this);
    private final DeferredWrites lateWrites = new DeferredWrites(this);
    private final DirectoryDamage damage = new DirectoryDamage();
    private final Trash trash;
    private final long producerExpirationMs;
    private final DeletedLogSequences deletedSequences;
    private final RecordValidators validators = new RecordValidators(8);
    private final AtomicReference<String> failure = new AtomicReference<>();
    private final AtomicBoolean flushCheckRequested = new AtomicBoolean(true);
    private volatile DirectoryCleaner cleaner;
    private volatile Scrub scrub;
    private volatile ToLongFunction<PartitionLog> keptFrom = log -> Long.MAX_VALUE;
    private volatile boolean holdsDamage;
    private volatile boolean closing;
    private volatile Uuid id = Uuid.ZERO_UUID;
    private Closeable lock = () -> { };

    FileLogDirectory(Path path, FilePool files, SpaceReserve reserve, DirectoryExecutor executor, long producerExpirationMs,
                     DeletedLogSequences deletedSequences) {
        this.path = path;
        this.files = files;
        this.reserve = reserve;
        this.executor = executor;
        this.trash = new Trash(files.disk());
        this.producerExpirationMs = producerExpirationMs;
        this.deletedSequences = deletedSequences;
    }

    Disk disk() {
        return files.disk();
    }

    FilePool files() {
        return files;
    }

    SpaceReserve reserve() {
        return reserve;
    }

    @Override
    public long checkpointedRecoveryPoint(TopicPartition partition) {
        return checkpoints.recoveryPoint(partition);
    }

    DeferredWrites lateWrites() {
        return lateWrites;
    }

    DirectoryCheckpoints checkpoints() {
        return checkpoints;
    }

    @Override
    public DirectoryDamage damage() {
        return damage;
    }

    void scrubWith(Scrub directoryScrub) {
        scrub = directoryScrub;
    }

    @Override
    public Optional<Scrub> scrub() {
        return Optional.ofNullable(scrub);
    }

    RecordValidators validators() {
        return validators;
    }

    Trash trash() {
        return trash;
    }

    long producerExpirationMs() {
        return producerExpirationMs;
    }

    /** Of all directories: a topic that is made again may get another. */
    DeletedLogSequences deletedSequences() {
        return deletedSequences;
    }

    /** From now on {@link LogManager#cleanOnce} compacts. */
    void compactWith(DirectoryCleaner logCleaner) {
        cleaner = logCleaner;
    }

    @Override
    public void keepFrom(ToLongFunction<PartitionLog> offset) {
        keptFrom = offset;
    }

    /** The offset from which retention and compaction must keep a log for now. */
    long keptFrom(PartitionLog log) {
        return Math.max(keptFrom.applyAsLong(log), log.logStartOffset());
    }

    DirectoryCleaner cleaner() {
        return cleaner;
    }

    void truncated(TopicPartition partition, long offset) throws IOException {
        DirectoryCleaner c = cleaner;
        if (c != null) {
            c.truncated(partition, offset);
        }
    }

    /** No partition of this name that comes later is taken for compacted, whether there is a cleaner yet or not. */
    void deleted(TopicPartition partition) throws IOException {
        if (cleaner == null) {
            new CleanerCheckpoint(disk(), path).remove(partition);
        }
        DirectoryCleaner c = cleaner; // it may have come meanwhile
        if (c != null) {
            c.deleted(partition);
        }
    }

    /** A partition of this directory did not open, or could not be closed for want of space. */
    void stepAside() {
        holdsDamage = true;
    }

    /** Then the stop is not marked clean: the next start must look at the damage again, not trust it. */
    boolean holdsDamage() {
        return holdsDamage;
    }

    /** Against other brokers, until {@link #unlock}. */
    synchronized void lock() throws IOException {
        lock = disk().lock(path.resolve(LogNames.LOCK));
    }

    synchronized void unlock() {
        try {
            lock.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Releasing the lock of log directory " + path + " failed", e);
        }
        lock = () -> { };
    }

    /** From now on no log is made or removed here. Whoever is at it has the directory's monitor until he is done. */
    void closing() {
        closing = true;
    }

    void ensureNotClosing() {
        if (closing) {
            throw new KafkaStorageException("Log directory " + path + " is closed, and another broker may already be using it");
        }
    }

    void identify(Uuid directoryId) {
        id = directoryId;
    }

    @Override
    public Path path() {
        return path;
    }

    @Override
    public Uuid id() {
        return id;
    }

    @Override
    public boolean online() {
        return failure.get() == null;
    }

    @Override
    public boolean full() {
        return reserve.full();
    }

    @Override
    public Optional<String> failure() {
        return Optional.ofNullable(failure.get());
    }

    @Override
    public DirectoryExecutor executor() {
        return executor;
    }

    @Override
    public void expectTruncation(TopicPartition partition, long offset) {
        checkpoints.expectTruncation(partition, offset);
    }

    @Override
    public void keepLogStarts() {
        checkpoints.logStarts();
    }

    @Override
    public DirectoryFlusher groupCommit() {
        return flusher;
    }

    @Override
    public long usableSpace() {
        try {
            return disk().usableSpace(path);
        } catch (IOException e) {
            throw fail("reading its free space", e);
        }
    }

    @Override
    public int openFiles() {
        return files.openFiles();
    }

    @Override
    public boolean filesScarce() {
        return files.scarce();
    }

    void ensureOnline() {
        String why = failure.get();
        if (why != null) {
            throw new KafkaStorageException(why);
        }
    }

    /** What a failed write comes to: on a full disk it may be tried again, any other error takes the directory offline. */
    KafkaStorageException failed(String doing, IOException cause) {
        if (!(cause instanceof Disk.FullException)) {
            return fail(doing, cause);
        }
        try {
            reserve.release(cause.getMessage());
        } catch (IOException e) {
            return fail("releasing its reserved space", e);
        }
        return noSpace(doing, cause);
    }

    /** @param cause null when it was not even tried, see {@link #full} */
    NoSpaceException noSpace(String doing, IOException cause) {
        return new NoSpaceException("Log directory " + path + " is full: " + doing + " must wait until space is freed", cause);
    }

    /** Takes the directory offline, for good; the first failure is the one that is told. */
    KafkaStorageException fail(String doing, Throwable cause) {
        String why = "Log directory " + path + " is offline because " + doing + " failed: " + cause;
        if (failure.compareAndSet(null, why)) {
            LOG.log(System.Logger.Level.ERROR, why, cause);
        }
        return new KafkaStorageException(failure.get(), cause);
    }

    /** As {@link #fail}, of a disk that does not answer. */
    void giveUp(String why) {
        if (failure.compareAndSet(null, why)) {
            LOG.log(System.Logger.Level.WARNING, why);
        }
    }

    /** A log has a flush ahead that no append waits for, as by {@code flush.ms}. */
    void requestFlushCheck() {
        flushCheckRequested.set(true);
    }

    /** Whether {@link #requestFlushCheck} was called since the last time. */
    boolean takeFlushCheckRequest() {
        return flushCheckRequested.getAndSet(false);
    }
}
