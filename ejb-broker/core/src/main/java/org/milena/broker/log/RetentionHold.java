package org.milena.broker.log;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.milena.common.LogThrottle;

/**
 * What the {@link RetentionGroups} hold in one log (decision 82). The periodic retention of such a log only requests a deletion. The partition's
 * leader looks up the groups' offsets and then calls {@link #enforceRetention}; followers adopt its log start offset. The leader also
 * {@linkplain #measure measures} the held bytes, so that an append can be checked against the limit by arithmetic alone.
 *
 * <p>Thread-safe. Nothing is stored: after a restart, all offsets are unknown, which holds everything.
 */
public final class RetentionHold {

    private static final Logger LOG = System.getLogger(RetentionHold.class.getName());

    /** What is known about a group's offset. Only a committed one lets retention delete records. */
    public enum OffsetState {
        COMMITTED,
        /** The group has no offset in this log, or one beyond its end. */
        NONE,
        /** The group's coordinator has not responded. */
        UNKNOWN
    }

    /** @param offset meaningful only in the state {@code COMMITTED} */
    public record GroupOffset(OffsetState state, long offset) {

        public static final GroupOffset NONE = new GroupOffset(OffsetState.NONE, -1);
        public static final GroupOffset UNKNOWN = new GroupOffset(OffsetState.UNKNOWN, -1);

        public static GroupOffset committed(long offset) {
            return new GroupOffset(OffsetState.COMMITTED, offset);
        }
    }

    /**
     * What one group holds.
     *
     * @param records         the offsets from the group's up to the high watermark
     * @param oldestTimestamp of the first record that the group has to consume; -1 if there is none, or if its timestamp is unknown
     */
    public record Held(String group, OffsetState state, long records, long bytes, long oldestTimestamp) {
    }

    /**
     * Where the held records of a group begin.
     *
     * @param from     the group's offset, or the log start offset
     * @param offset   {@code from}, or a later offset if there was nothing to consume in between
     * @param position counts all bytes before {@code offset}, including those of segments that were deleted since the log was opened
     */
    private record Mark(String group, OffsetState state, long from, long offset, long position, long oldestTimestamp) {
    }

    private final SegmentedLog log;
    private final Object lock;
    private final AtomicLong refusedBatches = new AtomicLong();
    private volatile boolean isRetentionRequested;
    /** Written under {@code lock}, like the next two fields. */
    private volatile List<Mark> marks = List.of();
    private volatile int measuredEpoch = -1;
    private final AtomicLong removedBytes = new AtomicLong();
    private final LogThrottle warnings = new LogThrottle(Duration.ofMinutes(5));

    RetentionHold(SegmentedLog log, Object lock) {
        this.log = log;
        this.lock = lock;
    }

    /** Empty for a log that is not on a disk. */
    public static Optional<RetentionHold> of(PartitionLog log) {
        return log instanceof SegmentedLog segmented ? Optional.of(segmented.removals().hold()) : Optional.empty();
    }

    // ---- retention

    void requestRetention() {
        isRetentionRequested = true;
    }

    /** Whether the periodic retention has run since the last call. */
    public boolean takeRetentionRequest() {
        boolean requested = isRetentionRequested;
        if (requested) {
            isRetentionRequested = false;
        }
        return requested;
    }

    /**
     * Deletes the segments that were due at {@code nowMs} and that all groups have consumed. If an offset is unknown or the config has changed, the
     * request is kept for the next attempt. Blocks on the disk.
     *
     * @param config  the log's config before the offsets were requested
     * @param nowMs   the time before the offsets were requested
     * @param offsets by group id
     */
    public void enforceRetention(LogConfig config, long nowMs, Map<String, GroupOffset> offsets) {
        List<GroupOffset> named = config.retentionGroups().ids().stream().map(group -> offsetOf(group, offsets)).toList();
        if (named.contains(GroupOffset.UNKNOWN) || !config.equals(log.config())) {
            requestRetention();
        } else if (!named.contains(GroupOffset.NONE)) {
            long consumed = named.stream().mapToLong(GroupOffset::offset).min().orElse(0);
            log.removals().enforceRetention(config, nowMs, consumed);
            log.tier().permitRetention(new RemoteHistory.RetentionPermit(config, nowMs, consumed));
        }
    }

    private GroupOffset offsetOf(String group, Map<String, GroupOffset> offsets) {
        GroupOffset offset = offsets.getOrDefault(group, GroupOffset.UNKNOWN);
        return offset.offset() > log.logEndOffset() ? GroupOffset.NONE : offset;
    }

    /** Holds {@code lock}. */
    void removed(long bytes) {
        removedBytes.addAndGet(bytes);
    }

    // ---- held bytes

    /**
     * Finds where the records of each group begin. A group whose offset is unknown keeps its last offset of the same leader epoch. Blocks on the
     * disk, but reads nothing for a group that waits at the same record as before. While remote storage cannot be read, a group whose records begin
     * there keeps its last measurement.
     */
    public void measure(int leaderEpoch, Map<String, GroupOffset> offsets) throws IOException {
        List<Mark> next = new ArrayList<>();
        for (String group : log.config().retentionGroups().ids()) {
            Mark before = mark(group, leaderEpoch);
            GroupOffset now = offsetOf(group, offsets);
            long from = Math.max(log.logStartOffset(), now.state() == OffsetState.UNKNOWN && before != null ? before.from() : now.offset());
            try {
                if (before == null || before.from() != from) {
                    next.add(locate(group, now.state(), from, from));
                } else if (before.oldestTimestamp() < 0) {
                    next.add(locate(group, now.state(), from, before.offset()));
                } else {
                    next.add(new Mark(group, now.state(), from, before.offset(), before.position(), before.oldestTimestamp()));
                }
            } catch (RemoteReadException e) {
                Optional.ofNullable(before).ifPresent(next::add);
            }
        }
        synchronized (lock) {
            if (leaderEpoch >= measuredEpoch) {
                marks = List.copyOf(next);
                measuredEpoch = leaderEpoch;
            }
        }
    }

    /**
     * Markers and aborted records at the end of the log do not count: a consumer may never commit an offset after them, and the producers would then
     * be refused for good.
     */
    private Mark locate(String group, OffsetState state, long from, long searchFrom) throws IOException {
        long stable = log.stableOffset();
        OptionalLong oldest;
        try {
            oldest = log.timestampFrom(searchFrom, stable);
        } catch (RemoteReadException e) { // The bytes need only an index. A group that is catching up would never wait for the download.
            oldest = OptionalLong.of(-1);
        }
        long offset = oldest.isPresent() ? searchFrom : Math.max(searchFrom, stable);
        return new Mark(group, state, from, offset, position(offset), oldest.orElse(-1));
    }

    private long position(long offset) throws IOException {
        long localStart = log.localStartOffset();
        if (offset < localStart && log.tier().hasRemoteOnlyRecords()) {
            RemoteHistory.Remainder remote = log.tier().history().remainder(offset, localStart);
            return position(remote.endOffset()) - remote.bytes();
        }
        LogSegment segment;
        long base;
        int size;
        synchronized (lock) {
            base = removedBytes.get() + log.size();
            segment = log.segmentBefore(offset + 1);
            if (offset >= log.logEndOffset() || segment == null) {
                return segment == null ? removedBytes.get() : base;
            }
            for (LogSegment later : log.segmentsFrom(segment.baseOffset())) {
                base -= later.size();
            }
            size = segment.size();
        }
        BatchPosition batch = segment.walkTo(segment.floorPosition(offset), offset, size);
        return base + (batch == null ? size : batch.position());
    }

    /** Null if the group has not been measured in this leader epoch. */
    private Mark mark(String group, int leaderEpoch) {
        if (leaderEpoch == measuredEpoch) {
            for (Mark mark : marks) {
                if (mark.group().equals(group)) {
                    return mark;
                }
            }
        }
        return null;
    }

    private long heldBytes(Mark mark) {
        long before = mark == null ? 0 : mark.position() - removedBytes.get(); // negative if the group holds remote records
        return Math.max(0, log.size() - (log.tier().hasRemoteOnlyRecords() ? before : Math.max(0, before)));
    }

    /** What each named group holds now, by its last measured offset. Never blocks. */
    public List<Held> held(int leaderEpoch) {
        return log.config().retentionGroups().ids().stream().map(group -> {
            Mark mark = mark(group, leaderEpoch);
            long records = Math.max(0, log.highWatermark() - Math.max(log.logStartOffset(), mark == null ? 0 : mark.offset()));
            return new Held(group, mark == null ? OffsetState.UNKNOWN : mark.state(), records, heldBytes(mark),
                    mark == null ? -1 : mark.oldestTimestamp());
        }).toList();
    }

    // ---- the limit

    /**
     * Checks a client's batch that is not a duplicate. A transaction that is open in this log may go on, because it keeps
     * {@code read_committed} consumers from advancing until it ends. Holds {@code lock}.
     *
     * @throws PolicyViolationException   a group holds the limit or more
     * @throws NotEnoughReplicasException a group whose offset is unknown may hold that much, so the producer is to retry
     */
    void admit(ByteBuffer batches, AppendOrigin origin, int leaderEpoch, ProducerStates producers) {
        RetentionGroups groups = log.config().retentionGroups();
        if (!groups.hasLimit() || origin != AppendOrigin.CLIENT || producers.continuesTransaction(batches)) {
            return;
        }
        String unknown = null;
        for (String group : groups.ids()) {
            Mark mark = mark(group, leaderEpoch);
            long bytes = heldBytes(mark);
            if (bytes >= groups.maxHeldBytes()) {
                if (mark != null && mark.state() != OffsetState.UNKNOWN) {
                    throw refuse(mark, bytes, groups.maxHeldBytes());
                }
                unknown = group;
            }
        }
        if (unknown != null) {
            throw new NotEnoughReplicasException("The offset of group " + unknown + " in " + log.topicPartition() + " is not known yet, so it may "
                    + "hold more than milena.retention.max.held.bytes=" + groups.maxHeldBytes() + ". Nothing was appended; try again");
        }
    }

    private PolicyViolationException refuse(Mark mark, long bytes, long limit) {
        String message = "Partition " + log.topicPartition() + " refuses new records: group " + mark.group()
                + (mark.state() == OffsetState.NONE ? " has no offset there and" : "") + " holds " + bytes
                + " bytes from offset " + mark.from() + " on, and milena.retention.max.held.bytes is " + limit
                + ". The group must finish the record at that offset, which may be waiting for its delivery time. Otherwise raise the limit";
        refusedBatches.incrementAndGet();
        if (warnings.tryAcquire(log.nowMs())) {
            LOG.log(Level.WARNING, message);
        }
        return new PolicyViolationException(message);
    }

    /** The batches that were refused at the limit since the log was opened. */
    public long refusedBatches() {
        return refusedBatches.get();
    }
}
