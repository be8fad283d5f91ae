package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The damage of one open log, and the two ways to repair it (docs/decisions/0102-a-manifest-and-repair-in-place.md). A {@link DamagedRange} is
 * overwritten with another replica's batches, while the rest of the log stays in use. If those do not fit, the log gives up its records from the
 * damaged segment on, and is copied again; its old files are kept until then.
 *
 * <p>The methods that only return state do no I/O. All others block on the log's disk.
 */
public final class LogIntegrity {

    /** The {@link #uncomparedFrom} of a log that needs no comparison. */
    public static final long ALL_COMPARED = Long.MAX_VALUE;

    /** The suffix of the segment files that are kept while the log is copied again. */
    static final String KEPT = ".damaged";
    /** The file by which a log stays {@linkplain #isSuspect suspect} across restarts. It is empty, or has the {@link #acceptedLoss}. */
    static final String SUSPECT = "milena-suspect";

    private static final System.Logger LOG = System.getLogger(LogIntegrity.class.getName());

    /** The steps of copying a log again. A replica counts as lacking committed records in all but the first. */
    public enum Copy {
        NONE,
        /** The log still has its records, and waits until it cannot be elected. */
        REQUESTED,
        /** As {@link #REQUESTED}, but the log serves nothing, because a truncation ended halfway or a copy has met more damage. */
        REQUIRED,
        /** The log fetches the records that it has given up. This step survives a restart. */
        RUNNING
    }

    private final SegmentedLog log;
    private final OptionalLong acceptedLoss;
    private volatile Copy copy;
    /** Why the log is suspect; null if it is not. */
    private volatile String suspicion;
    private volatile int unconfirmedEpoch;
    private volatile long uncomparedFrom;
    private volatile boolean isOnlyInSync;
    private volatile boolean isOnlyReadable;
    private final long endAtStart;
    private volatile boolean hasHadDamage;
    private volatile boolean isUnrepairable;
    private volatile long keptSearchedAt = -1;
    /** The base offset of the segment for which the log has been suspect once. Guarded by the maintenance lock. */
    private long unverifiableSegment = -1;
    /** The log end offsets at the last two checkpoints. */
    private volatile long coldBelow;
    private long nextColdBelow;

    LogIntegrity(SegmentedLog log, LoadedLog.Doubts doubts) {
        this.log = log;
        this.copy = doubts.hasKeptFiles() ? Copy.RUNNING : Copy.NONE;
        this.suspicion = doubts.suspicion();
        this.acceptedLoss = doubts.acceptedLoss();
        this.unconfirmedEpoch = doubts.unconfirmedEpoch();
        this.uncomparedFrom = doubts.uncomparedFrom();
        this.endAtStart = log.logEndOffset();
        this.coldBelow = log.logEndOffset();
        this.nextColdBelow = coldBelow;
    }

    /** Empty for a log that is not on a disk. */
    public static Optional<LogIntegrity> of(PartitionLog log) {
        return log instanceof SegmentedLog segmented ? Optional.of(segmented.integrity()) : Optional.empty();
    }

    // ---- state

    public boolean isSound() {
        return copy == Copy.NONE && !isSuspect() && damage().isEmpty();
    }

    /** Whether the log may have damage that its own files cannot show. It is copied again if another replica can lead, and otherwise trusted. */
    public boolean isSuspect() {
        return suspicion != null;
    }

    /** The first offset that an operator has given up, if that is why the log is suspect. It is copied again only from a leader that has it. */
    public OptionalLong acceptedLoss() {
        return isSuspect() ? acceptedLoss : OptionalLong.empty();
    }

    /** Only the first call counts. A log's epoch exceeds the metadata's after a restore of the metadata, but also after a flipped bit. */
    public void compareEpoch(int metadataEpoch) {
        int epoch = unconfirmedEpoch;
        unconfirmedEpoch = -1;
        if (epoch > metadataEpoch && !isSuspect()) {
            suspect("its unflushed records have leader epoch " + epoch + ", and the metadata has " + metadataEpoch);
        }
    }

    public void suspect(String reason) {
        suspicion = reason;
        reportSuspicion();
    }

    /**
     * The first offset of the batches that a recovery has read without a checksum from before the crash. Only another replica can show whether they
     * are those that were written.
     */
    public long uncomparedFrom() {
        return uncomparedFrom;
    }

    public long uncomparedEnd() {
        return Math.min(endAtStart, log.logEndOffset());
    }

    /** No batch below this offset needs a comparison any more. */
    public void setComparedBelow(long offset) {
        uncomparedFrom = offset >= uncomparedEnd() ? ALL_COMPARED : offset;
    }

    /**
     * Compaction, uploads and recovery points stop at this offset, because no comparison could undo them. They do not wait for a replica that is
     * out of sync or cannot read the batches. {@link Long#MAX_VALUE} if there is no limit.
     */
    public long confirmedEnd() {
        return log.directory().damage().comparesTails() && !isOnlyInSync && !isOnlyReadable ? uncomparedFrom : ALL_COMPARED;
    }

    /** Whether some of these offsets lie between {@link #confirmedEnd} and the appends since the start. */
    public boolean awaitsComparison(long from, long end) {
        return end > confirmedEnd() && from < uncomparedEnd();
    }

    public void setOnlyInSync(boolean value) {
        isOnlyInSync = value;
    }

    /** Whether no other in-sync replica has been able to read the batches at {@link #uncomparedFrom} for some time. */
    public void setOnlyReadable(boolean value) {
        isOnlyReadable = value;
    }

    /** Whether compaction may have changed or removed batches, here or on another replica. */
    public boolean mayBeCompacted() {
        return !log.gaps().isDense() || log.config().cleanupCompact();
    }

    public Copy copy() {
        return copy;
    }

    /** Whether no other replica has taken over from this damaged leader for a long time. */
    public boolean isUnrepairable() {
        return isUnrepairable;
    }

    public void setUnrepairable(boolean value) {
        isUnrepairable = value;
    }

    /** The damaged ranges above the log start offset, ascending. */
    public List<DamagedRange> damage() {
        if (!hasHadDamage) {
            return List.of();
        }
        long start = log.logStartOffset();
        return log.segments().stream().flatMap(segment -> segment.damage().stream()).filter(range -> range.endOffset() > start).toList();
    }

    /** Whether the records at this offset are old enough to come from the disk, rather than from the page cache that they were written to. */
    boolean isCold(long offset) {
        return offset < coldBelow;
    }

    void onCheckpoint() {
        coldBelow = nextColdBelow;
        nextColdBelow = log.logEndOffset();
    }

    SegmentCheck.Rules rules(LogSegment segment) {
        long logEndOffset = log.logEndOffset(); // First, because the segment may roll meanwhile.
        Long next = log.baseOffsetAfter(segment.baseOffset());
        return new SegmentCheck.Rules(segment.baseOffset(), next == null ? logEndOffset : next, log.gaps().isDense(), log.epochs());
    }

    // ---- findings

    /** Takes over what the start has found. */
    void opened() {
        if (isSuspect()) {
            reportSuspicion();
            storeSuspicion();
        }
        if (uncomparedFrom != ALL_COMPARED) {
            log.directory().damage().awaitComparison(log);
        }
        if (copy != Copy.NONE || log.segments().stream().anyMatch(segment -> !segment.damage().isEmpty())) {
            watch();
        }
        checkSuspects();
    }

    private void reportSuspicion() {
        watch();
        log.directory().damage().onFinding();
        LOG.log(Level.WARNING, "The log of {0} may be damaged, because {1}. It is copied again if a sound replica is in sync",
                log.topicPartition(), suspicion);
    }

    /** Must precede the next checkpoint, which would vouch for the files as they are. A full disk prevents both. */
    public void storeSuspicion() {
        Disk disk = log.directory().disk();
        Path file = log.path().resolve(SUSPECT);
        try {
            if (!disk.exists(file)) {
                disk.open(file, Disk.Mode.CREATE).close();
                disk.syncDirectory(log.path());
            }
        } catch (Disk.FullException e) {
            LOG.log(Level.DEBUG, "{0} waits for disk space", file);
        } catch (IOException e) {
            throw log.directory().failed("writing " + file, e);
        }
    }

    /** No other replica is known to be better. */
    public void trust() {
        clearSuspicion();
        log.directory().damage().onRepair();
        LOG.log(Level.WARNING, "The log of {0} is used as it is, from offset {1,number,#} to {2,number,#}, because no sound replica is in sync",
                log.topicPartition(), log.logStartOffset(), log.logEndOffset());
    }

    private void clearSuspicion() {
        try {
            log.maintain(() -> {
                log.ensureOpen();
                log.manifest().updateIfPossible();
                log.directory().disk().delete(log.path().resolve(SUSPECT));
                return null;
            });
        } catch (IOException e) {
            throw log.directory().failed("deleting " + SUSPECT + " of " + log.topicPartition(), e);
        }
        suspicion = null;
    }

    private void watch() {
        hasHadDamage = true;
        log.directory().damage().watch(log);
    }

    /**
     * Reads a whole segment, before it is rewritten or uploaded. Its new checksum would make damage look sound.
     *
     * @throws DamagedLogException the scrub then checks the segment at once
     */
    void verify(LogSegment segment) throws IOException {
        SegmentCheck check = new SegmentCheck(rules(segment), segment.size(), (batch, at, position, bytes) -> { });
        Disk.Handle handle = segment.log().acquire();
        try {
            check.advance(handle, Long.MAX_VALUE);
        } finally {
            segment.log().release();
        }
        if (!check.damage().isEmpty()) {
            throw segment.damaged(check.damage().get(0).position(), check.damage().get(0).cause());
        }
        if (segment.checksum() != SegmentChecksums.UNKNOWN && segment.checksum() != check.checksum()) {
            throw segment.damaged(0, "its batches are valid, but not those that were written");
        }
    }

    PrefixChecksums.Prefix whole(LogSegment segment) {
        return log.whole(segment);
    }

    /** A follower waits for the segment's {@link PrefixChecksums}. */
    void scrubSoon(LogSegment segment) {
        log.directory().scrub().orElseThrow().request(log, segment);
    }

    /** Checks the segments in which a reader has met damage. */
    void checkSuspects() {
        for (LogSegment segment : log.segments()) {
            if (segment.takeSuspicion()) {
                check(segment);
            }
        }
    }

    /** Checks the segment of a range again, after a repair or in case the disk has recovered. */
    public void checkAgain(DamagedRange range) {
        log.segmentsFrom(range.segment()).stream().findFirst().ifPresent(this::check);
    }

    private void check(LogSegment segment) {
        advance(scrub(segment), Long.MAX_VALUE);
    }

    void checkManifest() {
        try {
            log.maintain(() -> {
                if (log.isOpen()) {
                    log.manifest().check();
                }
                return null;
            });
        } catch (IOException e) {
            throw log.directory().failed("writing the manifest of " + log.topicPartition(), e);
        }
    }

    SegmentScrub scrub(LogSegment segment) {
        return log.exclusively(() -> new SegmentScrub(log, segment));
    }

    /** Returns the number of bytes that were read. */
    long advance(SegmentScrub scrub, long maxBytes) {
        try {
            return scrub.advance(maxBytes);
        } catch (IOException e) {
            if (!scrub.isCurrent()) {
                return 0;
            }
            throw log.directory().failed("the scrub of " + log.topicPartition(), e);
        }
    }

    /** Stores the result of a segment's check. The maintenance lock is held. */
    void record(LogSegment segment, List<DamagedRange> found) throws IOException {
        suspectIfUnverifiable(segment, found);
        List<DamagedRange> before = segment.damage();
        if (found.equals(before)) {
            return;
        }
        segment.setDamage(found);
        watch();
        if (found.isEmpty()) {
            isUnrepairable = false;
            log.directory().damage().onRepair();
            LOG.log(Level.INFO, "Repaired {0}: all its batches are sound again", segment);
        } else if (before.isEmpty()) {
            log.directory().damage().onFinding();
            found.forEach(range -> report(segment, range));
            closeIfActive(segment);
        }
        log.manifest().updateIfPossible();
    }

    /** No replica can supply deleted records, and without them the segment's checksum cannot vouch for its other batches. */
    private void suspectIfUnverifiable(LogSegment segment, List<DamagedRange> found) {
        long start = log.logStartOffset();
        boolean isUnverifiable = !found.isEmpty() && found.get(0).endOffset() <= start && start < rules(segment).endOffset();
        if (isUnverifiable && unverifiableSegment != segment.baseOffset() && isSound()) {
            unverifiableSegment = segment.baseOffset();
            suspect(segment + " is damaged among its deleted records, so its checksum cannot vouch for the others");
        }
    }

    private void report(LogSegment segment, DamagedRange range) {
        LOG.log(Level.ERROR, "Partition {0} is damaged at {1}, in {2} at position {4,number,#}: {3}. These offsets are not served from this "
                + "broker until they are copied from another replica. Check the disk. If there is no other replica, see \"A log is damaged\" in "
                + "the manual",
                log.topicPartition(), range.offsets(), segment, range.cause(), range.position());
    }

    /** With a roll comes a producer snapshot, so that no start has to read the damaged batches. */
    private void closeIfActive(LogSegment segment) throws IOException {
        if (log.directory().full()) {
            return;
        }
        log.exclusively(() -> {
            if (log.active() == segment) {
                log.roll(log.logEndOffset(), log.nowMs());
            }
            return null;
        });
        log.flush();
    }

    /** A truncation has met damage after it had begun. */
    void abandon(DamagedLogException cause) {
        copy = Copy.REQUIRED;
        watch();
        log.directory().damage().onFinding();
        LOG.log(Level.ERROR, "The log of {0} cannot be truncated, and is copied again from its leader: {1}", log.topicPartition(),
                cause.getMessage());
    }

    // ---- repair in place

    /**
     * Overwrites the beginning of a damaged range with another replica's batches.
     *
     * @return the rest of the range, which has no bytes if the whole range was written; empty if the batches are not those that were there
     */
    public Optional<DamagedRange> patch(DamagedRange range, ByteBuffer batches) {
        try {
            return log.maintain(() -> {
                log.ensureOpen();
                LogSegment segment = log.segmentsFrom(range.segment()).stream().findFirst().orElseThrow();
                boolean isStillDamaged = segment.baseOffset() == range.segment() && !segment.damage().isEmpty();
                return isStillDamaged ? new SegmentPatch(segment, rules(segment), range).apply(batches) : Optional.of(SegmentPatch.done(range));
            });
        } catch (IOException e) {
            throw log.directory().failed("a repair of " + log.topicPartition(), e);
        }
    }

    // ---- copying again

    /** During a copy, the log is incomplete already, and must stay so. */
    public void requestCopy() {
        if (copy == Copy.NONE) {
            copy = Copy.REQUESTED;
        } else if (copy == Copy.RUNNING) {
            copy = Copy.REQUIRED;
        }
    }

    public void cancelRequestedCopy() {
        if (copy == Copy.REQUESTED) {
            copy = Copy.NONE;
        }
    }

    /**
     * Gives up the records from the first damaged segment on. The replica must not be electable. A compacted log gives up all: replicas remove
     * tombstones at different times, so parts of two of them do not make a whole.
     */
    public void beginCopy() {
        log.exclusively(() -> {
            long first = log.segments().iterator().next().baseOffset();
            boolean keepsBeginning = copy != Copy.REQUIRED && !isSuspect() && !mayBeCompacted();
            long from = log.segments().stream().filter(segment -> keepsBeginning && !segment.damage().isEmpty())
                    .mapToLong(LogSegment::baseOffset).findFirst().orElse(first);
            copy = Copy.RUNNING;
            keptSearchedAt = -1;
            uncomparedFrom = from <= uncomparedFrom ? ALL_COMPARED : uncomparedFrom;
            log.giveUpFrom(from);
            if (isSuspect()) {
                log.restartAt(0); // Its start offset may be wrong too.
                clearSuspicion();
            }
            return null;
        });
        LOG.log(Level.WARNING, "Replica {0} is copied again from offset {1,number,#}, because it cannot be repaired in place",
                log.topicPartition(), log.logEndOffset());
    }

    /**
     * Returns the batches with which the old files continue a copy, for a leader that cannot read its own. Empty if there are none, or they were
     * already looked for. A compacted log takes none, for the reason in {@link #beginCopy}.
     */
    public ByteBuffer keptBatches(int leaderEpoch) {
        boolean mayHaveAny = copy == Copy.RUNNING && !mayBeCompacted();
        if (!mayHaveAny || keptSearchedAt == log.logEndOffset()) {
            return ByteBuffer.allocate(0);
        }
        keptSearchedAt = log.logEndOffset();
        try {
            return new KeptBatches(log, leaderEpoch).read();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The old files of " + log.topicPartition() + " cannot be read", e);
            return ByteBuffer.allocate(0);
        }
    }

    /** The replica has caught up with its leader. */
    public void finishCopy() {
        log.flush();
        try {
            log.maintain(() -> {
                deleteKeptFiles(log.directory().disk(), log.path());
                return null;
            });
        } catch (IOException e) {
            throw log.directory().failed("deleting the damaged files of " + log.topicPartition(), e);
        }
        copy = Copy.NONE;
        log.directory().damage().onRepair();
        LOG.log(Level.INFO, "Repaired {0}: it was copied again from its leader", log.topicPartition());
    }

    /** Renames a file so that it stays until the copy has finished. A file that an earlier attempt has kept has more of the original. */
    static void keep(Disk disk, Path file) throws IOException {
        Path kept = file.resolveSibling(file.getFileName() + KEPT);
        if (disk.exists(file) && !disk.exists(kept)) {
            disk.rename(file, kept);
        } else if (!disk.exists(kept)) {
            disk.open(kept, Disk.Mode.CREATE).close();
        }
    }

    private static void deleteKeptFiles(Disk disk, Path directory) throws IOException {
        for (Path file : disk.list(directory)) {
            if (file.getFileName().toString().endsWith(KEPT)) {
                disk.delete(file);
            }
        }
        disk.syncDirectory(directory);
    }
}
