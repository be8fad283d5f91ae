package org.milena.broker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.milena.broker.log.RemoteHistory.RetentionPermit;
import org.milena.broker.log.RemoteLogConfig.Mode;

/**
 * What a log knows about its records in remote storage: where its local segments begin, and the {@link RemoteHistory} that reads the records before
 * them. It selects the segments to upload, and is the only way to move the local start offset. The bucket itself belongs to package {@code remote}.
 *
 * <p>Invariant: every record from the log start offset up to the local start offset is in remote storage. Thread-safe; methods block on the log's
 * disk unless they say otherwise.
 */
public final class RemoteTier {

    /**
     * The closed segments that are not uploaded yet.
     *
     * @param firstEndOffset the end of the oldest of them; -1 if there is none
     */
    public record Backlog(int segments, long bytes, long firstEndOffset) {
    }

    private final SegmentedLog log;
    private volatile RemoteHistory history;
    /** The base offset of the first segment while the log has a {@link RemoteMarker}, and 0 otherwise. It moves before any segment is removed. */
    private volatile long localFrom;
    private final AtomicLong skips = new AtomicLong();
    /** The local start offset at the end of a time in which tiered storage was disabled, until {@link #dropIfDisabled} has applied it. */
    private final AtomicLong disabledBelow = new AtomicLong();

    private volatile int trustedFromEpoch = Integer.MAX_VALUE;

    /** The content of the file; null if the log has none. */
    private volatile RemoteMarker marker;

    RemoteTier(SegmentedLog log, long localFrom, RemoteMarker marker) {
        this.marker = marker;
        this.log = log;
        this.localFrom = localFrom;
    }

    /** Empty for a log that is not on a disk. */
    public static Optional<RemoteTier> of(PartitionLog log) {
        return log instanceof SegmentedLog segmented ? Optional.of(segmented.tier()) : Optional.empty();
    }

    // ---- state; no I/O

    public void attach(RemoteHistory remote) {
        history = remote;
    }

    RemoteHistory history() {
        RemoteHistory attached = history;
        if (attached == null) {
            throw new RemoteReadException("The remote log of " + log.topicPartition() + " is not open yet");
        }
        return attached;
    }

    /**
     * Whether a leader in this epoch may serve without a look at the bucket. No log is trusted when it is opened, because nothing on a broker tells a
     * restart from the restore of a whole cluster.
     */
    public boolean isTrustedIn(int leaderEpoch) {
        return leaderEpoch >= trustedFromEpoch;
    }

    public void trustFrom(int leaderEpoch) {
        trustedFromEpoch = leaderEpoch;
    }

    public void distrust() {
        trustedFromEpoch = Integer.MAX_VALUE;
    }

    RemoteMarker marker() {
        return marker;
    }

    long localFrom() {
        return localFrom;
    }

    /** Whether some records are only in remote storage. */
    public boolean hasRemoteOnlyRecords() {
        return log.logStartOffset() < localFrom;
    }

    /** Whether only the remote log's leader may apply {@code retention.ms} and {@code retention.bytes}. */
    boolean ownsRetention(LogConfig config) {
        return config.remote().mode() == Mode.COPY || hasRemoteOnlyRecords();
    }

    /** Passes a permit on. If no remote log is open yet, it requests another one when it needs it. */
    void permitRetention(RetentionPermit permit) {
        RemoteHistory attached = history;
        if (attached != null) {
            attached.permitRetention(permit);
        }
    }

    /** Asks for a call of {@link RemoteHistory#permitRetention}. */
    public void requestRetentionPermit() {
        log.removals().hold().requestRetention();
    }

    public EpochHistory epochs() {
        return log.epochs().snapshot();
    }

    /** The offset below which records are committed and their transactions decided. */
    public long stableOffset() {
        return log.stableOffset();
    }

    public Backlog backlog(long uploadedEnd) {
        long from = Math.max(uploadedEnd, log.logStartOffset());
        Backlog backlog = new Backlog(0, 0, -1);
        LogSegment previous = null;
        for (LogSegment next : log.segmentsAround(from)) {
            if (previous != null) {
                backlog = new Backlog(backlog.segments() + 1, backlog.bytes() + previous.size(),
                        backlog.segments() == 0 ? next.baseOffset() : backlog.firstEndOffset());
            }
            previous = next;
        }
        return backlog;
    }

    // ---- uploads

    /** The bytes of the local batches from this offset on. */
    public long bytesFrom(long offset) throws IOException {
        long bytes = 0;
        for (LogSegment segment : log.segmentsAround(offset)) {
            bytes += segment.size() - (segment.baseOffset() < offset ? segment.positionOf(offset) : 0);
        }
        return bytes;
    }

    /** The segment that has this offset, if it is closed and stable and has waited for {@code remote.copy.lag.*}. It is flushed if necessary. */
    public Optional<ClosedSegment> segmentToUpload(long offset) throws IOException {
        Iterator<LogSegment> segments = log.segmentsAround(offset).iterator();
        LogSegment segment = segments.hasNext() ? segments.next() : null;
        long end = segments.hasNext() ? segments.next().baseOffset() : Long.MAX_VALUE;
        long limit = Math.min(log.stableOffset(), log.integrity().confirmedEnd());
        if (segment == null || offset < log.localStartOffset() || end > limit || !hasLagged(segment, end)) {
            return Optional.empty();
        }
        if (log.recoveryPoint() < log.highWatermark()) { // also the markers in later segments, whose outcomes the object records
            log.flush();
        }
        if (!segment.damage().isEmpty()) {
            throw new IOException(segment.knownDamage(segment.damage().get(0)).getMessage());
        }
        return Optional.of(new ClosedSegment(log, segment, end));
    }

    private boolean hasLagged(LogSegment segment, long end) throws IOException {
        RemoteLogConfig config = log.config().remote();
        long nowMs = log.nowMs();
        return config.copyLagMs() == 0 || config.copyLagBytes() == 0
                || config.copyLagMs() > 0 && nowMs - Retention.localTimestamp(segment, nowMs) >= config.copyLagMs()
                || config.copyLagBytes() > 0 && bytesFrom(end) >= config.copyLagBytes();
    }

    // ---- local deletion

    /** Whether the local retention would delete the oldest segment if it were uploaded. */
    public boolean isDeletionDue() throws IOException {
        return log.config().remote().mode() == Mode.COPY && !Retention.dueLocally(log, log.nowMs(), log.stableOffset()).isEmpty();
    }

    /** The end of the segments that {@link #deleteUploaded} would delete now; the local start offset if there are none. */
    public long deletableEnd(long uploadedEnd) throws IOException {
        return log.config().remote().mode() != Mode.COPY ? log.localStartOffset()
                : endOf(Retention.dueLocally(log, log.nowMs(), Math.min(uploadedEnd, log.stableOffset())));
    }

    private long endOf(List<LogSegment> front) {
        if (front.isEmpty()) {
            return log.localStartOffset();
        }
        long last = front.get(front.size() - 1).baseOffset();
        return log.segmentsAround(last).stream().mapToLong(LogSegment::baseOffset).filter(base -> base > last).findFirst()
                .orElse(last); // The active segment is due too, but it has to roll first.
    }

    /**
     * The end of the local segments that {@code retention.ms} or {@code retention.bytes} no longer keep, as far as the disk alone shows that; or the
     * log start offset. For the time, a segment must also have been written that long ago, and so must all remote records before it.
     *
     * @param byTime false if remote records are known to be newer
     */
    public long expiredEnd(LogConfig config, long nowMs, long bound, boolean byTime) throws IOException {
        long expired = log.logStartOffset();
        long limit = Math.min(bound, log.directory().keptFrom(log));
        long surplus = config.retentionBytes() >= 0 ? log.size() - config.retentionBytes() : 0;
        long logEnd = log.logEndOffset();
        List<LogSegment> all = List.copyOf(log.segments());
        for (int i = 0; i < all.size() && config.cleanupDelete(); i++) {
            LogSegment segment = all.get(i);
            long end = i + 1 < all.size() ? all.get(i + 1).baseOffset() : logEnd;
            boolean tooOld = byTime && config.retentionMs() >= 0
                    && nowMs - Math.max(segment.retentionTimestamp(), segment.modifiedMs()) > config.retentionMs();
            boolean tooMuch = surplus > 0 && surplus >= segment.size();
            if (segment.size() == 0 || end > limit || end > expired && !tooOld && !tooMuch) {
                break;
            }
            surplus -= segment.size();
            expired = Math.max(expired, end);
        }
        return expired;
    }

    /**
     * Deletes the segments that the local retention no longer keeps and that are uploaded, and rolls the active segment if it is the next one.
     *
     * @param uploadedEnd returns the offset below which remote storage has this log's records. It is called while the log cannot be truncated
     * @param mayRoll     false to leave the active segment alone, which bounds the rate of rolls for records that are old when they arrive
     */
    public void deleteUploaded(LongSupplier uploadedEnd, boolean mayRoll) {
        log.removals().removeUploaded(uploadedEnd, mayRoll);
    }

    /** Frees the space at once, instead of at the next check of the retention. */
    public void deleteBelowLogStart() {
        if (log.logStartOffset() > log.segments().iterator().next().baseOffset()) {
            log.enforceRetention(log.nowMs(), log.logStartOffset());
        }
    }

    /** Makes it durable that the segments below this offset are gone, with the epoch history that recovery could no longer find in them. */
    void commit(long logStartOffset, long offset) throws IOException {
        log.epochs().write(true);
        RemoteMarker next = new RemoteMarker(logStartOffset, offset);
        next.write(log.directory().disk(), log.path());
        marker = next;
        localFrom = offset;
    }

    /** Deletes the marker, after which the log begins with its first segment again. */
    void forget() throws IOException {
        if (localFrom > 0) {
            RemoteMarker.delete(log.directory().disk(), log.path());
            marker = null;
            localFrom = 0;
        }
    }

    /** Raises the log start offset to {@code offset}, as far as that removes no record that is uncommitted or undecided. */
    public void advanceLogStart(long offset) {
        long start = Math.min(offset, log.stableOffset());
        if (start > log.logStartOffset()) {
            log.advanceLogStart(start);
        }
    }

    /** Remembers a disabling that ends before {@link #dropIfDisabled} has noticed it. No I/O. */
    void configChanging(LogConfig before) {
        if (deletesRemoteRecords(before)) {
            disabledBelow.set(localFrom);
        }
    }

    private static boolean deletesRemoteRecords(LogConfig config) {
        return config.remote().mode() == Mode.DELETE && !config.held();
    }

    /** After {@code remote.log.delete.on.disable}, the log begins with its local records, even if tiered storage has been enabled again since. */
    public void dropIfDisabled() {
        long pending = disabledBelow.get();
        long start = deletesRemoteRecords(log.config()) ? localFrom : Math.min(pending, localFrom);
        if (start > log.logStartOffset()) {
            advanceLogStart(start);
            log.directory().keepLogStarts();
        }
        disabledBelow.compareAndSet(pending, 0);
    }

    // ---- new replicas

    /**
     * Where a follower should begin instead of fetching from this offset, if anywhere. No I/O.
     *
     * @param isEmpty whether the follower has no records. It then skips all that are uploaded (KIP-1023), and otherwise only what it has to
     * @return -1 if it can fetch from there
     */
    public long startForFollower(long fetchOffset, boolean isEmpty) {
        RemoteHistory attached = history;
        if (attached == null || !isEmpty && fetchOffset >= localFrom || !log.config().remote().isEnabled()) {
            return fetchOffset < localFrom ? localFrom : -1;
        }
        long start = lastStartBy(Math.min(attached.verifiedEndOffset(), log.stableOffset()));
        return start > fetchOffset ? start : -1;
    }

    /** The base offset of the last segment that begins at or before this offset; that of the first if there is none. No I/O. */
    public long lastStartBy(long offset) {
        LogSegment segment = log.segmentBefore(offset + 1);
        return Math.max(localFrom, segment == null ? 0 : segment.baseOffset());
    }

    /** @param offset a result of {@link #startForFollower} or {@link #lastStartBy} */
    public ReplicaStart replicaStart(long offset) {
        long logStartOffset = Math.min(log.logStartOffset(), offset);
        try {
            ByteBuffer producers = ByteBuffer.wrap(log.producersAt(offset));
            if (offset >= localFrom) { // else the snapshot may have been deleted with its segment meanwhile
                return new ReplicaStart(logStartOffset, offset, epochs().slice(logStartOffset, offset), producers);
            }
        } catch (IOException e) {
            throw new KafkaStorageException("The producer state of " + log.topicPartition() + " at offset " + offset + " cannot be read", e);
        }
        throw new RemoteReadException("The local start offset of " + log.topicPartition() + " has just moved");
    }

    /**
     * Replaces all local segments by an empty one beyond the log's end. A crash leaves the log as it was before or after.
     *
     * @return false, without any change, unless the log ends at {@code expectedEnd}
     */
    public boolean skipTo(ReplicaStart start, long expectedEnd) {
        skips.incrementAndGet();
        return log.skipTo(start, expectedEnd);
    }

    /**
     * A follower's {@link #skipTo}. Its local records may be the last copy, so it first looks for their objects.
     *
     * @throws RemoteReadException until the bucket has answered, or for some seconds
     */
    public boolean followTo(ReplicaStart start, long expectedEnd) {
        long from = Math.max(log.localStartOffset(), start.logStartOffset());
        if (from < expectedEnd && expectedEnd == log.logEndOffset() && log.config().remote().isEnabled()) {
            history().keepUnconfirmedRecords(from, expectedEnd);
        }
        return skipTo(start, expectedEnd);
    }

    /** Copies the segments from this offset on to a directory beside the log's, durably. The log must take no appends meanwhile. */
    public Path copyToStrayDirectory(long offset) {
        try {
            return StrayCopy.of(log, offset);
        } catch (IOException e) {
            throw log.directory().failed("a copy of the segments of " + log.topicPartition(), e);
        }
    }

    /** Changes with each {@link #skipTo}. What was known about the remote records before may have been cut from the log since. No I/O. */
    public long skips() {
        return skips.get();
    }
}
